package tocsin.config.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.alert.Alert;
import tocsin.loop.VirtualLoop;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineOptions;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSettings;
import tocsin.rules.memory.MemorySeries;
import tocsin.rules.replay.RuleReplay;
import tocsin.yaml.Problems;

/// The expected texts are those of vmalert.
class VmalertTemplatesTest {
  private static final Instant START = Instant.parse("2026-01-01T00:00:30Z");

  /// The alerts that a rule with this annotation sends in ten minutes.
  private static List<Alert> alerts(String template) {
    String rules =
        """
        groups:
        - name: g
          eval_offset: 0s
          rules:
          - alert: A
            expr: vector(1)  > 0
            for: 1.5m
            labels: {since: '{{ $activeAt }}'}
            annotations: {text: '%s'}
        """
            .formatted(template.replace("'", "''"));
    var problems = new Problems();
    List<RuleGroupSpec> groups =
        RuleFile.read("r.yml", rules, RuleTemplates.checking(_ -> {}), problems);
    assertThat(problems.report()).isEmpty();
    var dependencies =
        new RuleReplay.Dependencies(
            new MemorySeries(),
            groups,
            RuleSettings.defaults("http://tocsin"),
            EngineOptions.SERVER,
            Engine.Limits.SERVER,
            RuleTemplates::new);
    var alerts = new ArrayList<Alert>();
    Instant end = START.plusSeconds(600);
    new RuleReplay(
            new VirtualLoop(START), dependencies, _ -> dependencies.history(), end, alerts::addAll)
        .advanceTo(end);
    return alerts;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      textBlock =
          """
          $for                                                         | 1m30s
          .For.Seconds                                                 | 90
          $interval                                                    | 1m0s
          parseDurationTime (printf "-%s" .Interval)                   | -1m0s
          formatTime "2006-01-02T15:04:05Z07:00" 1767225630            | 2026-01-01T00:00:30Z
          $expr                                                        | vector(1)  > 0
          $activeAt                                                    | 2026-01-01 00:01:00 +0000 UTC
          ($activeAt.Add (parseDurationTime "-1.5h")).Format "15:04"   | 22:31
          parseDurationTime "90"                                       | 1m30s
          queryEscape "a b/c=~*é"                                      | a+b%2Fc%3D~%2A%C3%A9
          pathEscape "a b/c?d=e&f+g:@$,;~*"                            | a%20b%2Fc%3Fd=e&f+g:@$%2C%3B~%2A
          jsonEscape "<>'é\\n\\x01"                                    | "\\u003c>\\u0027é\\n\\u0001"
          quotesEscape `a"\\`                                          | a\\"\\\\
          crlfEscape "a\\r\\n"                                         | a\\r\\n
          htmlEscape `&"<>'`                                           | &amp;&quot;&lt;&gt;&#39;
          """)
  void everyEvaluationGivesTheSameText(String action, String expected) {
    assertThat(alerts("{{ " + action + " }}"))
        .hasSizeGreaterThan(1)
        .extracting(alert -> alert.annotations().get("text"))
        .containsOnly(expected);
  }
}
