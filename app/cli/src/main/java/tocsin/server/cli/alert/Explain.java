package tocsin.server.cli.alert;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.QueryString;
import tocsin.server.cli.output.Json;
import tocsin.server.cli.output.Output;
import tocsin.server.cli.output.Table;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/// `explain`: a verdict, and the rules, deliveries and events behind it.
@Command(name = "explain", description = "Explain why an alert was or was not notified.")
public final class Explain implements Callable<Integer> {
    private final Globals globals;

    @Option(
            names = {"-n", "--events"},
            defaultValue = "20",
            description = "Number of recent events to show for each alert.")
    int events = 20;

    @Option(
            names = "--at",
            description = "A past time: 03:10, 2026-01-31 03:10, RFC 3339, or 2h (ago).")
    Optional<String> at = Optional.empty();

    @Option(
            names = "--time-zone",
            defaultValue = "Local",
            description = "Time zone of --at and of the output.")
    String zone = "Local";

    @Parameters(arity = "0..*", description = "An alert name and matchers, or a fingerprint.")
    List<String> alerts = List.of();

    public Explain(Globals globals) {
        this.globals = globals;
    }

    @Override
    public Integer call() {
        if (alerts.isEmpty()) {
            throw new CommandException("expected an alert name, matchers or a fingerprint");
        }
        var out = new ReportPrinter(globals, zone);
        var query = new ArrayList<>(AlertSelection.parameters(alerts, globals));
        at.ifPresent(time -> query.add(out.parameter("at", time)));
        JsonNode report = globals.own().get("/explain" + QueryString.of(query));
        List<JsonNode> found =
                report.has("alerts") ? Output.list(report.path("alerts")) : List.of(report);
        if (globals.wantsJson()) {
            globals.format().json(asArray(report, found));
            return 0;
        }
        String verdict = report.path("verdict").asText();
        out.line(verdict);
        report.path("notes").forEach(note -> out.line("Note: " + note.path("text").asText()));
        out.warnings(report);
        report.path("rules").forEach(rule -> printRule(rule, verdict, out));
        found.forEach(alert -> printAlert(alert, verdict, out));
        if (report.path("more").asBoolean()) {
            out.line("More alerts or rules match; add matchers to see them");
        }
        return 0;
    }

    /// One element for each alert, with the rules and warnings. Without alerts, the report itself.
    private static JsonNode asArray(JsonNode report, List<JsonNode> found) {
        ArrayNode array = Json.MAPPER.createArrayNode();
        for (JsonNode alert : found) {
            ObjectNode element = alert.deepCopy();
            Stream.of("at", "rules", "complete", "warnings", "notes")
                    .filter(report::has)
                    .forEach(field -> element.set(field, report.get(field)));
            array.add(element);
        }
        return found.isEmpty() ? array.add(report) : array;
    }

    private static void printRule(JsonNode rule, String verdict, ReportPrinter out) {
        out.line("");
        if (rule.path("group").asText().isEmpty()) {
            out.line(
                    "Rule %s (in %s, not loaded)"
                            .formatted(rule.path("name").asText(), rule.path("file").asText()));
            printIfDifferent(rule, verdict, out);
            return;
        }
        out.line(
                "Rule %s (group %s in %s%s)"
                        .formatted(
                                rule.path("name").asText(),
                                rule.path("group").asText(),
                                rule.path("file").asText(),
                                rule.has("owner")
                                        ? ", evaluated on " + rule.path("owner").asText()
                                        : ""));
        out.line("  " + rule.path("expression").asText());
        printIfDifferent(rule, verdict, out);
        printPath(rule, out);
    }

    private static void printPath(JsonNode part, ReportPrinter out) {
        part.path("path")
                .forEach(each ->
                        out.line(
                                "  %-10s  %s"
                                        .formatted(
                                                each.path("title").asText(),
                                                each.path("text").asText())));
    }

    private static void printIfDifferent(JsonNode part, String verdict, ReportPrinter out) {
        if (!part.path("verdict").asText().equals(verdict)) {
            out.line("  " + part.path("verdict").asText());
        }
    }

    private void printAlert(JsonNode alert, String verdict, ReportPrinter out) {
        String state = alert.path("state").asText();
        String since =
                alert.has("startsAt")
                        ? " since "
                                + alert.path(state.equals("firing") ? "startsAt" : "endsAt")
                                        .asText()
                        : "";
        out.line("");
        out.line(
                "Alert "
                        + alert.path("name").asText()
                        + ": "
                        + (state.equals("forgotten") ? "ended" : state)
                        + since);
        globals.streams().out().print("  " + Output.labels(alert.path("labels")) + "\n");
        printIfDifferent(alert, verdict, out);
        printPath(alert, out);
        for (JsonNode route : alert.path("routes")) {
            if (route.path("integrations").isEmpty()) {
                out.line("  " + route.path("receiver").asText() + ": no integrations");
            }
            route.path("integrations")
                    .forEach(each ->
                            out.line(
                                    "  "
                                            + each.path("integration").asText()
                                            + ": "
                                            + each.path("reason").asText()));
        }
        printTimeline(alert, out);
    }

    private void printTimeline(JsonNode alert, ReportPrinter out) {
        List<JsonNode> timeline = Output.list(alert.path("timeline"));
        if (events <= 0 || timeline.isEmpty()) {
            return;
        }
        var table = new Table("At", "Event", "Receiver", "Member", "Detail");
        for (JsonNode line :
                timeline.subList(Math.max(0, timeline.size() - events), timeline.size())) {
            int count = line.path("count").asInt();
            String repeats =
                    count > 1
                            ? " (%d times, last at %s)"
                                    .formatted(count, line.path("lastAt").asText())
                            : "";
            table.line(
                    out.date(line),
                    line.path("type").asText(),
                    line.path("receiver").asText(),
                    line.path("host").asText(),
                    out.local(line.path("summary").asText() + repeats));
        }
        out.table(table);
        if (timeline.size() > events || alert.path("truncated").asBoolean()) {
            out.line("For older events, run: tocsin history " + alert.path("fingerprint").asText());
        }
    }
}
