package tocsin.server.cli.alert;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.QueryString;
import tocsin.server.cli.command.TocsinApi;
import tocsin.server.cli.output.Json;
import tocsin.server.cli.output.Table;
import tocsin.server.responses.EventPageResponse;
import tocsin.server.responses.EventResponse;
import tocsin.server.responses.TimelineResponse;

/// `history`: lists or exports the cluster's events, fetching them page by page.
@Command(name = "history", description = "List or export the alert history, newest first.")
public final class HistoryCommand implements Callable<Integer> {
  private static final int PAGE = 2_000;

  private final Globals globals;

  @Option(
      names = "--since",
      description = "Start time: 03:10, 2026-01-31 03:10, RFC 3339, or 2h (ago).")
  Optional<String> since = Optional.empty();

  @Option(names = "--until", description = "End time (default: now).")
  Optional<String> until = Optional.empty();

  @Option(
      names = "--time-zone",
      defaultValue = "Local",
      description = "Time zone of the flags and of the output.")
  String zone = "Local";

  @Option(
      names = {"-r", "--receiver"},
      description = "Receiver name or regular expression.")
  Optional<String> receiver = Optional.empty();

  @Option(names = "--event", split = ",", description = "Event types, such as delivered,failed.")
  List<String> types = List.of();

  @Option(
      names = {"-n", "--limit"},
      defaultValue = "100",
      description = "Maximum number of events; 0 for all.")
  long limit = 100;

  @Option(names = "--cursor", description = "Continue an earlier listing.")
  Optional<String> cursor = Optional.empty();

  @Option(
      names = "--timeline",
      description = "Print the last incident of these alerts as Markdown, or all since --since.")
  boolean timeline;

  @Parameters(arity = "0..*", description = "An alert name and matchers, or a fingerprint.")
  List<String> alerts = List.of();

  private long printed;

  public HistoryCommand(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    if (limit < 0) {
      throw new CommandException("--limit: expected 0 or more, got " + limit);
    }
    var out = new ReportPrinter(globals, zone);
    if (timeline) {
      return printTimeline(out);
    }
    var notes = new LinkedHashSet<String>();
    long wanted = limit == 0 ? Long.MAX_VALUE : limit;
    String next = cursor.orElse("");
    do {
      JsonNode response = fetch(out, next, Math.min(PAGE, wanted - printed));
      EventPageResponse page = TocsinApi.read(response, EventPageResponse.class);
      page.warnings().forEach(warning -> notes.add("Incomplete: " + out.local(warning)));
      if (globals.wantsJson()) {
        // From the tree, to keep the fields of later releases.
        response
            .path("events")
            .forEach(event ->
                globals.streams().out().print((printed++ == 0 ? "[\n" : ",\n") + Json.text(event)));
      } else {
        printTable(page.events(), out);
      }
      next = page.next();
    } while (!next.isEmpty() && printed < wanted);
    if (globals.wantsJson()) {
      globals.streams().out().print(printed == 0 ? "[]\n" : "\n]\n");
    }
    if (!next.isEmpty()) {
      notes.add("For older events, add --cursor=" + next + " or --limit=0");
    }
    globals.streams().out().flush();
    notes.forEach(note -> globals.streams().err().print(note + "\n"));
    return 0;
  }

  private int printTimeline(ReportPrinter times) {
    if (!types.isEmpty() || cursor.isPresent()) {
      throw new CommandException("--timeline cannot be combined with --event or --cursor");
    }
    JsonNode response = globals.own().get("/history/timeline" + QueryString.of(search(times)));
    if (globals.wantsJson()) {
      globals.format().json(response);
    } else {
      globals.streams().out().print(TocsinApi.read(response, TimelineResponse.class).markdown());
    }
    return 0;
  }

  private List<Map.Entry<String, String>> search(ReportPrinter times) {
    var query = new ArrayList<>(AlertSelection.parameters(alerts, globals));
    since.ifPresent(time -> query.add(times.parameter("since", time)));
    until.ifPresent(time -> query.add(times.parameter("until", time)));
    receiver.ifPresent(name -> query.add(Map.entry("receiver", name)));
    return query;
  }

  private JsonNode fetch(ReportPrinter times, String position, long count) {
    List<Map.Entry<String, String>> query = search(times);
    types.forEach(type -> query.add(Map.entry("event", type)));
    query.add(Map.entry("cursor", position));
    query.add(Map.entry("limit", Long.toString(count)));
    return globals.own().get("/history/events" + QueryString.of(query));
  }

  private static String status(EventResponse event) {
    String firing = event.firing().isEmpty() ? "" : event.firing().size() + " firing; ";
    return firing + (event.resolved().isEmpty() ? "" : event.resolved().size() + " resolved; ");
  }

  private void printTable(Iterable<EventResponse> events, ReportPrinter out) {
    var table = new Table("At", "Event", "Alert", "Receiver", "Member", "Detail");
    for (EventResponse event : events) {
      int others = event.alerts().size() - 1;
      String alert =
          (event.alertName() + " " + (event.place().isEmpty() ? event.instance() : event.place()))
                  .strip()
              + (others > 0 ? " and " + others + " more" : "");
      table.line(
          out.date(event.at()),
          event.type(),
          alert,
          event.receiver(),
          event.host(),
          status(event) + out.local(event.summary()));
      printed++;
    }
    table.print(globals.streams().out());
  }
}
