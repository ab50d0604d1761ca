package tocsin.server.cli.alert;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tocsin.duration.DurationText;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.QueryString;
import tocsin.server.cli.command.TocsinApi;
import tocsin.server.cli.output.Output;
import tocsin.server.cli.output.Table;
import tocsin.server.explain.NoiseReport.Count;
import tocsin.server.responses.NoiseResponse;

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
        new ArrayList<>(List.of(Map.entry("night", night), Map.entry("timeZone", out.zone())));
    since.ifPresent(time -> query.add(out.parameter("since", time)));
    until.ifPresent(time -> query.add(out.parameter("until", time)));
    JsonNode response = globals.own().get("/noise" + QueryString.of(query));
    if (globals.wantsJson()) {
      globals.format().json(response);
      return 0;
    }
    NoiseResponse report = TocsinApi.read(response, NoiseResponse.class);
    out.line(report.summary());
    report.warnings().forEach(warning -> out.line("Incomplete: " + warning));
    out.line(
        "Median time to acknowledge: %s, to resolve: %s. Never acknowledged: %d"
            .formatted(
                median(report.timeToAcknowledge()),
                median(report.timeToResolve()),
                report.unacknowledged()));
    print(
        out,
        report.rules(),
        new Table(
            "Rule", "Notifications", "At night", "Fired", "Flaps", "To acknowledge", "To resolve"),
        (table, rule) ->
            table.values(
                rule.name(),
                rule.notifications(),
                rule.atNight(),
                rule.fired(),
                rule.flaps(),
                median(rule.timeToAcknowledge()),
                median(rule.timeToResolve())));
    printCounts(out, report.receivers(), "Receiver");
    printCounts(out, report.people(), "Person");
    print(
        out,
        report.flapping(),
        new Table("Flaps", "Flapping alert"),
        (table, alert) -> table.values(alert.flaps(), Output.labels(alert.labels())));
    String withoutCredentials =
        globals
            .address()
            .orElseThrow()
            .replaceFirst("(^|//)[^/]*@", "$1")
            .replaceFirst("/*([?#].*)?$", "");
    print(
        out,
        report.rules(),
        new Table("Rule", "Replay a change"),
        (table, rule) -> table.values(rule.name(), withoutCredentials + rule.replay()));
    return 0;
  }

  private void printCounts(ReportPrinter out, List<Count> rows, String heading) {
    print(
        out,
        rows,
        new Table(heading, "Notifications", "At night"),
        (table, each) -> table.values(each.name(), each.notifications(), each.atNight()));
  }

  private <T> void print(
      ReportPrinter out, List<T> rows, Table table, BiConsumer<Table, T> addRow) {
    int shown = limit == 0 ? rows.size() : Math.min(limit, rows.size());
    if (shown > 0) {
      rows.subList(0, shown).forEach(row -> addRow.accept(table, row));
      out.table(table);
    }
    if (shown < rows.size()) {
      out.line("and " + (rows.size() - shown) + " more");
    }
  }

  private static String median(Optional<NoiseResponse.Timing> timing) {
    return timing
        .map(each -> DurationText.format(Duration.ofSeconds(each.medianSeconds())))
        .orElse("-");
  }
}
