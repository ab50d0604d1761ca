package tocsin.server.cli.alert;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.QueryString;
import tocsin.server.cli.command.TocsinApi;
import tocsin.server.cli.output.Json;
import tocsin.server.cli.output.Output;
import tocsin.server.cli.output.TerminalStream;
import tocsin.server.responses.ErrorResponse;
import tocsin.server.responses.ExplainResponse;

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
      names = "--full",
      description = "Show the whole path of every alert and rule, and not only one screen.")
  boolean full;

  @Spec @Nullable CommandSpec spec;

  @Option(
      names = "--at",
      description = "A past time: 03:10, 2026-01-31 03:10, RFC 3339, or 2h (ago).")
  Optional<String> at = Optional.empty();

  @Option(
      names = "--time-zone",
      defaultValue = "Local",
      description = "Time zone of --at and of the output.")
  String zone = "Local";

  @Option(
      names = "--receiver",
      description = "Explain what this receiver got in 24 hours. Matchers select among its alerts.")
  Optional<String> receiver = Optional.empty();

  @Parameters(arity = "0..*", description = "An alert name and matchers, or a fingerprint.")
  List<String> alerts = List.of();

  public Explain(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    if (alerts.isEmpty() && receiver.isEmpty()) {
      throw new CommandException(
          "expected an alert name, matchers or a fingerprint, or --receiver");
    }
    var out = new ReportPrinter(globals, zone);
    var query = new ArrayList<>(AlertSelection.parameters(alerts, globals));
    at.ifPresent(time -> query.add(out.parameter("at", time)));
    receiver.ifPresent(name -> query.add(Map.entry("receiver", name)));
    JsonNode response = globals.own().search("/explain" + QueryString.of(query));
    String error = TocsinApi.read(response, ErrorResponse.class).error();
    if (!error.isEmpty()) {
      return nothingFound(error, out);
    }
    ExplainResponse report = TocsinApi.read(response, ExplainResponse.class);
    ExplainResponse.Alert single = TocsinApi.read(response, ExplainResponse.Alert.class);
    boolean isSingle = !single.fingerprint().isEmpty();
    if (globals.wantsJson()) {
      globals
          .format()
          .json(
              asArray(
                  response, isSingle ? List.of(response) : Output.list(response.path("alerts"))));
      return 0;
    }
    boolean wantsEvents =
        spec != null && spec.commandLine().getParseResult().hasMatchedOption("--events");
    new ExplainText(report, out, full, events, full || wantsEvents)
        .lines(isSingle ? List.of(single) : report.alerts())
        .forEach(line -> globals.streams().out().print(line + "\n"));
    return 0;
  }

  /// That nothing matches is an answer too. Scripts still get a failure, and nothing on standard
  /// output.
  private int nothingFound(String error, ReportPrinter out) {
    if (globals.wantsJson()) {
      throw new CommandException(error);
    }
    globals.streams().err().print(TerminalStream.oneLine(out.local(error)) + "\n");
    return 1;
  }

  /// One element for each alert, with the rules and warnings. Without alerts, the report itself. It
  /// works on the tree, to keep the fields of later releases.
  private static JsonNode asArray(JsonNode report, List<JsonNode> found) {
    ArrayNode array = Json.MAPPER.createArrayNode();
    for (JsonNode alert : found) {
      ObjectNode element = alert.deepCopy();
      Stream.of(ExplainResponse.Context.class.getRecordComponents())
          .map(RecordComponent::getName)
          .filter(report::has)
          .forEach(field -> element.set(field, report.get(field)));
      array.add(element);
    }
    return found.isEmpty() ? array.add(report) : array;
  }
}
