package tocsin.server.cli.alert;

import com.fasterxml.jackson.databind.JsonNode;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import tocsin.duration.DurationText;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.QueryString;
import tocsin.server.cli.output.Output;
import tocsin.server.cli.output.Table;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;

/// `noise`: prints the noise report.
@Command(
        name = "noise",
        description = "Report the noisiest rules and receivers, and flapping alerts.")
public final class NoiseCommand implements Callable<Integer> {
    private final Globals globals;

    @Option(
            names = "--since",
            description = "Start time, or a duration such as 30d (default: 7 days before the end).")
    Optional<String> since = Optional.empty();

    @Option(names = "--until", description = "End time (default: now).")
    Optional<String> until = Optional.empty();

    @Option(
            names = "--night",
            defaultValue = "22:00-06:00",
            description = "Hours that count as night.")
    String night = "22:00-06:00";

    @Option(
            names = "--time-zone",
            defaultValue = "Local",
            description = "Time zone of the other flags.")
    String zone = "Local";

    @Option(
            names = {"-n", "--limit"},
            defaultValue = "20",
            description = "Maximum number of rows in each table; 0 for all.")
    int limit = 20;

    public NoiseCommand(Globals globals) {
        this.globals = globals;
    }

    @Override
    public Integer call() {
        if (limit < 0) {
            throw new CommandException("--limit: expected 0 or more, got " + limit);
        }
        var out = new ReportPrinter(globals, zone);
        var query =
                new ArrayList<>(
                        List.of(Map.entry("night", night), Map.entry("timeZone", out.zone())));
        since.ifPresent(time -> query.add(out.parameter("since", time)));
        until.ifPresent(time -> query.add(out.parameter("until", time)));
        JsonNode report = globals.own().get("/noise" + QueryString.of(query));
        if (globals.wantsJson()) {
            globals.format().json(report);
            return 0;
        }
        out.line(report.path("summary").asText());
        out.warnings(report);
        out.line(
                "Median time to acknowledge: %s, to resolve: %s"
                        .formatted(
                                median(report, "timeToAcknowledge"),
                                median(report, "timeToResolve")));
        print(
                out,
                report.path("rules"),
                new Table(
                        "Rule",
                        "Notifications",
                        "At night",
                        "Fired",
                        "Flaps",
                        "To acknowledge",
                        "To resolve"),
                (table, rule) ->
                        table.line(
                                text(rule, "name"),
                                text(rule, "notifications"),
                                text(rule, "atNight"),
                                text(rule, "fired"),
                                text(rule, "flaps"),
                                median(rule, "timeToAcknowledge"),
                                median(rule, "timeToResolve")));
        printCounts(out, report.path("receivers"), "Receiver");
        printCounts(out, report.path("people"), "Person");
        print(
                out,
                report.path("flapping"),
                new Table("Flaps", "Flapping alert"),
                (table, alert) ->
                        table.line(text(alert, "flaps"), Output.labels(alert.path("labels"))));
        String withoutCredentials =
                globals.address()
                        .orElseThrow()
                        .replaceFirst("(^|//)[^/]*@", "$1")
                        .replaceFirst("/*([?#].*)?$", "");
        print(
                out,
                report.path("rules"),
                new Table("Rule", "Replay a change"),
                (table, rule) ->
                        table.line(text(rule, "name"), withoutCredentials + text(rule, "replay")));
        return 0;
    }

    private void printCounts(ReportPrinter out, JsonNode rows, String heading) {
        print(
                out,
                rows,
                new Table(heading, "Notifications", "At night"),
                (table, each) ->
                        table.line(
                                text(each, "name"),
                                text(each, "notifications"),
                                text(each, "atNight")));
    }

    private void print(
            ReportPrinter out, JsonNode rows, Table table, BiConsumer<Table, JsonNode> addRow) {
        int shown = limit == 0 ? rows.size() : Math.min(limit, rows.size());
        if (shown > 0) {
            Output.list(rows).subList(0, shown).forEach(row -> addRow.accept(table, row));
            out.table(table);
        }
        if (shown < rows.size()) {
            out.line("and " + (rows.size() - shown) + " more");
        }
    }

    private static String text(JsonNode row, String field) {
        return row.path(field).asText();
    }

    private static String median(JsonNode row, String field) {
        return row.has(field)
                ? DurationText.format(
                        Duration.ofSeconds(row.path(field).path("medianSeconds").asLong()))
                : "-";
    }
}
