package tocsin.server.cli.shadow;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import tocsin.rules.internal.group.SourceGroups;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.output.Table;

import java.io.PrintStream;
import java.net.URLEncoder;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// `shadow rules`: prints the comparison with the rules of Prometheus or vmalert.
@Command(
        name = "rules",
        description = "Compare rules in shadow mode with those of Prometheus or vmalert.")
public final class ShadowRulesCommand implements Callable<Integer> {
    private static final List<String> RESULTS =
            List.of("matching", "missing", "extra", "late", "different", "undecided");

    private final Globals globals;

    @Option(
            names = "--since",
            paramLabel = "DURATION",
            description = "How far back to count differences that have ended (default: 1d).")
    String since = "";

    @Option(names = "--group", paramLabel = "NAME", description = "Report only this rule group.")
    String group = "";

    @Option(
            names = "--check",
            description =
                    "Exit with status 2 on any difference, and with 3 on a warning or while the"
                            + " comparison is undecided.")
    boolean check;

    public ShadowRulesCommand(Globals globals) {
        this.globals = globals;
    }

    @Override
    public Integer call() {
        JsonNode report =
                globals.own()
                        .get(
                                "/shadow/rules?since=%s&group=%s"
                                        .formatted(
                                                URLEncoder.encode(since, UTF_8),
                                                URLEncoder.encode(group, UTF_8)));
        if (!report.path("enabled").asBoolean()) {
            throw new CommandException(
                    "no rules are in shadow mode; add shadow_rules to the server's tocsin.yml");
        }
        if (!group.isEmpty()
                && report.has("comparedAt")
                && report.path("warnings").isEmpty()
                && report.path("groups").isEmpty()) {
            throw new CommandException("no rule group named \"" + group + "\" is being compared");
        }
        if (globals.wantsJson()) {
            globals.format().json(report);
        } else {
            print(report);
        }
        String verdict = report.path("verdict").asText();
        if (!check || verdict.equals("matches")) {
            return 0;
        }
        return verdict.equals("differs") ? 2 : 3;
    }

    private void print(JsonNode report) {
        PrintStream out = globals.streams().out();
        PrintStream err = globals.streams().err();
        report.path("warnings").forEach(text -> err.print("Warning: " + text.asText() + "\n"));
        report.path("notes").forEach(text -> err.print("Note: " + text.asText() + "\n"));
        if (report.path("groups").isEmpty()) {
            out.print("No rules have been compared yet.\n");
            return;
        }
        printCauses(report.path("causes"), out);
        var rules =
                new Table(
                        "Group",
                        "Mode",
                        "Rule",
                        "Verdict",
                        "Matching",
                        "Missing",
                        "Extra",
                        "Late",
                        "Different",
                        "Undecided");
        for (JsonNode each : report.path("groups")) {
            for (JsonNode rule : each.path("rules")) {
                Stream<JsonNode> cells =
                        Stream.of(each.path("mode"), rule.path("name"), rule.path("verdict"));
                rules.line(
                        Stream.concat(
                                        Stream.of(name(each)),
                                        Stream.concat(
                                                        cells,
                                                        RESULTS.stream()
                                                                .map(rule.path("counts")::path))
                                                .map(JsonNode::asText))
                                .toArray(String[]::new));
            }
        }
        rules.print(out);
        for (JsonNode each : report.path("groups")) {
            each.path("rules").forEach(rule -> printFindings(each, rule, out));
        }
        out.print(
                RESULTS.stream()
                        .map(result -> report.path("counts").path(result).asInt() + " " + result)
                        .collect(Collectors.joining(", ", "\n", "\n")));
    }

    private static void printCauses(JsonNode causes, PrintStream out) {
        if (causes.isEmpty()) {
            return;
        }
        out.print("Causes:\n");
        for (JsonNode cause : causes) {
            int rules = cause.path("rules").asInt();
            line(
                    out,
                    "  %s: %s %s"
                            .formatted(
                                    cause.path("reason").asText(),
                                    rules == 1 ? "1 rule," : rules + " rules, such as",
                                    cause.path("rule").asText()));
            line(out, "    " + cause.path("detail").asText());
        }
        out.print("\n");
    }

    /// The copies of a group for several sources have the same name.
    private static String name(JsonNode group) {
        String source = SourceGroups.sourceIn(group.path("file").asText());
        return group.path("name").asText() + (source.isEmpty() ? "" : " (" + source + ")");
    }

    private static void printFindings(JsonNode group, JsonNode rule, PrintStream out) {
        List<JsonNode> findings =
                rule.path("findings")
                        .valueStream()
                        .filter(finding -> !finding.path("result").asText().equals("matching"))
                        .toList();
        if (findings.isEmpty()) {
            return;
        }
        out.print("\n");
        line(out, name(group) + " / " + rule.path("name").asText());
        for (JsonNode finding : findings) {
            String labels =
                    finding.path("labels")
                            .propertyStream()
                            .filter(label ->
                                    !Set.of("__name__", "alertname").contains(label.getKey()))
                            .map(label -> label.getKey() + "=" + label.getValue())
                            .collect(Collectors.joining(", ", " {", "}"));
            String subject = finding.path("subject").asText();
            String began = finding.path("since").asText();
            String time =
                    finding.has("until")
                            ? "from " + began + " to " + finding.path("until").asText()
                            : "since " + began;
            line(
                    out,
                    "  %s %s%s %s"
                            .formatted(
                                    finding.path("result").asText(),
                                    subject,
                                    subject.equals("rule") ? "" : labels,
                                    time));
            String reason = finding.path("reason").asText();
            line(
                    out,
                    "    "
                            + (reason.isEmpty() ? "" : reason + ": ")
                            + finding.path("detail").asText());
        }
    }

    /// Names and expressions may contain line breaks.
    private static void line(PrintStream out, String text) {
        out.print(text.replaceAll("\\R", " ") + "\n");
    }
}
