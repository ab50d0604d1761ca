package tocsin.server.cli.shadow;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.PrintStream;
import java.net.URLEncoder;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.TocsinApi;
import tocsin.server.cli.output.Table;
import tocsin.server.responses.ShadowResponse;

/// `shadow report`: prints the comparison with Alertmanager.
@Command(name = "report", description = "Compare shadow mode's notifications with Alertmanager's.")
public final class ShadowReportCommand implements Callable<Integer> {
  private final Globals globals;

  @Option(
      names = "--since",
      paramLabel = "DURATION",
      description = "How far to look back (default: 7d).")
  String since = "";

  @Option(
      names = "--tolerance",
      paramLabel = "DURATION",
      description = "Delay after which a notification is late (default: 30s).")
  String tolerance = "";

  @Option(
      names = "--result",
      paramLabel = "RESULT",
      description =
          "List only matching, missing, extra, late, pending or deliberate" + " notifications.")
  String result = "";

  @Option(
      names = "--check",
      description =
          "Exit with status 2 on a warning or on any missing, extra or late" + " notification.")
  boolean check;

  public ShadowReportCommand(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    JsonNode response =
        globals
            .own()
            .get(
                "/shadow?since=%s&tolerance=%s&result=%s"
                    .formatted(
                        URLEncoder.encode(since, UTF_8),
                        URLEncoder.encode(tolerance, UTF_8),
                        URLEncoder.encode(result, UTF_8)));
    ShadowResponse report = TocsinApi.read(response, ShadowResponse.class);
    if (!report.enabled()) {
      throw new CommandException(
          "the server is not in shadow mode; start it with --shadow.alertmanager-url");
    }
    if (globals.wantsJson()) {
      globals.format().json(response);
    } else {
      print(report);
    }
    boolean differs =
        Stream.of("missing", "extra", "late")
            .anyMatch(each -> report.counts().getOrDefault(each, 0) > 0);
    return check && (differs || !report.warnings().isEmpty()) ? 2 : 0;
  }

  private void print(ShadowResponse report) {
    PrintStream out = globals.streams().out();
    report
        .warnings()
        .forEach(warning -> globals.streams().err().print("Warning: " + warning + "\n"));
    var table = new Table("Time", "Result", "Receiver", "Group", "Firing", "Resolved", "Reason");
    for (ShadowResponse.Notification row : report.notifications()) {
      table.values(
          row.at(),
          row.result(),
          row.receiver(),
          row.groupKey(),
          row.firing(),
          row.resolved(),
          row.reason());
    }
    table.print(out);
    out.print(
        report.counts().entrySet().stream()
            .map(count -> count.getValue() + " " + count.getKey())
            .collect(Collectors.joining(", ", "\n", "\n")));
  }
}
