package example;

import tocsin.labels.Labels;
import tocsin.loop.VirtualLoop;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineOptions;
import tocsin.promql.parse.Parser;
import tocsin.promql.parse.ParserOptions;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSettings;
import tocsin.rules.TemplateExpander;
import tocsin.rules.memory.MemorySeries;
import tocsin.rules.replay.RuleReplay;
import tocsin.rules.unittest.Failure;
import tocsin.rules.unittest.RuleTestFile;
import tocsin.rules.unittest.RuleTestRun;
import tocsin.rules.unittest.TestFileReader;
import tocsin.yaml.Problems;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;

/// Parses a selector, tests a rule and replays it, with the API of Tocsin 0.1.0.
public final class RuleCheck {
    private static final String RULES =
            """
            groups:
              - name: example
                rules:
                  - {alert: Down, expr: absent(up == 1), for: 2m}
            """;
    private static final String TESTS =
            """
            tests:
              - name: right
                input_series: [{series: up, values: 0x10}]
                alert_rule_test: [{eval_time: 5m, alertname: Down, exp_alerts: [{}]}]
              - name: wrong
                input_series: [{series: up, values: 1x10}]
                alert_rule_test: [{eval_time: 5m, alertname: Down, exp_alerts: [{}]}]
            """;

    private RuleCheck() {}

    public static void main(String[] arguments) {
        System.out.println("selector: " + Parser.selector("{job=~'db.*'}"));

        var problems = new Problems();
        List<RuleGroupSpec> groups =
                RuleFile.read(
                        "rules.yml",
                        RULES,
                        text -> Parser.parse(text, ParserOptions.SERVER),
                        problems);
        RuleTestFile tests = TestFileReader.read(Path.of("tests.yml"), TESTS, problems);
        System.out.println("problems: " + problems.all());
        test(tests, groups);
        replay(groups);
    }

    private static void test(RuleTestFile tests, List<RuleGroupSpec> groups) {
        var surroundings =
                new RuleTestRun.Surroundings(
                        EngineOptions.SERVER,
                        RuleCheck::templates,
                        (_, _) -> RuleTestRun.Onward.NOWHERE);
        for (RuleTestFile.Test test : tests.tests()) {
            List<Failure> failures = RuleTestRun.run(tests, test, groups, surroundings);
            System.out.println("failures of " + test.name() + ": " + failures.size());
        }
    }

    private static void replay(List<RuleGroupSpec> groups) {
        var parts =
                new RuleReplay.Parts(
                        new MemorySeries(),
                        groups,
                        RuleSettings.defaults("http://tocsin.example"),
                        EngineOptions.SERVER,
                        Engine.Limits.SERVER,
                        RuleCheck::templates);
        Instant start = Instant.parse("2026-01-01T00:00:00Z");
        Instant end = start.plusSeconds(600);
        var fired = new TreeSet<String>();
        new RuleReplay(
                        new VirtualLoop(start),
                        parts,
                        end,
                        alerts ->
                                alerts.forEach(alert -> fired.add(alert.labels().get("alertname"))))
                .advanceTo(end);
        System.out.println("replay fired: " + fired);
    }

    private static TemplateExpander templates(Engine engine, String url, Labels external) {
        return (text, _) -> text;
    }
}
