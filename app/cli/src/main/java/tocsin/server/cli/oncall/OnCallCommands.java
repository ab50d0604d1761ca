package tocsin.server.cli.oncall;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tocsin.server.cli.command.CommandGroup;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.QueryString;
import tocsin.server.cli.command.TimeArgument;
import tocsin.server.cli.command.TocsinApi;
import tocsin.server.cli.output.Json;
import tocsin.server.cli.output.Table;
import tocsin.server.responses.HeartbeatResponse;
import tocsin.server.responses.OpenGroupResponse;
import tocsin.server.responses.OverrideResponse;
import tocsin.server.responses.ScheduleResponse;
import tocsin.server.responses.ShiftChangesResponse;
import tocsin.server.responses.ShiftResponse;

/// `on-call`: shows schedules and heartbeats, and manages overrides.
public final class OnCallCommands {
  private static final String TIME =
      "An RFC 3339 time, a time in this machine's zone such as '2027-03-22 09:00', or a"
          + " duration from now (default: now).";
  private static final String SCHEDULE = "The schedule's name.";

  private final Globals globals;
  private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);

  private OnCallCommands(Globals globals) {
    this.globals = globals;
  }

  public static CommandLine all(Globals globals) {
    var commands = new OnCallCommands(globals);
    return new CommandLine(new CommandGroup())
        .addSubcommand(commands.new Show())
        .addSubcommand(commands.new Shifts())
        .addSubcommand(commands.new Open())
        .addSubcommand(commands.new Overrides())
        .addSubcommand(commands.new AddOverride())
        .addSubcommand(commands.new Away())
        .addSubcommand(commands.new EndOverride())
        .addSubcommand(commands.new ListHeartbeats());
  }

  @Command(name = "show", description = "List who is on call.")
  final class Show implements Runnable {
    @Option(names = "--at", paramLabel = "<time>", description = TIME)
    private @Nullable String at;

    @Override
    public void run() {
      list(
          "/schedules" + QueryString.of(time("at", at, null).toList()),
          new Table("Schedule", "On Call", "Until", "Next"),
          ScheduleResponse.class,
          each ->
              List.of(
                  each.name(),
                  String.join(", ", each.onCall()),
                  text(each.until()),
                  String.join(", ", each.next())));
    }
  }

  @Command(name = "shifts", description = "List the shifts of a schedule.")
  final class Shifts implements Runnable {
    @Parameters(index = "0", paramLabel = "<schedule>", description = SCHEDULE)
    private String schedule = "";

    @Option(names = "--since", paramLabel = "<time>", description = TIME)
    private @Nullable String since;

    @Option(
        names = "--until",
        paramLabel = "<time>",
        description = "A time, or a duration after --since (default: 4w).")
    private @Nullable String until;

    @Override
    public void run() {
      list(
          path(schedule)
              + "/shifts"
              + QueryString.of(
                  Stream.concat(time("since", since, null), time("until", until, since)).toList()),
          new Table("Person", "Starts At", "Ends At", "Source"),
          ShiftResponse.class,
          each -> List.of(each.person(), each.startsAt(), each.endsAt(), each.source()));
    }
  }

  @Command(name = "open", description = "List the groups that a handoff would pass on.")
  final class Open implements Runnable {
    @Parameters(index = "0", paramLabel = "<schedule>", description = SCHEDULE)
    private String schedule = "";

    @Override
    public void run() {
      list(
          path(schedule) + "/open",
          new Table("Group", "Responders", "Note"),
          OpenGroupResponse.class,
          each -> List.of(each.title(), each.responders(), each.note()));
    }
  }

  @Command(name = "overrides", description = "List the current and future overrides of a schedule.")
  final class Overrides implements Runnable {
    @Parameters(index = "0", paramLabel = "<schedule>", description = SCHEDULE)
    private String schedule = "";

    @Override
    public void run() {
      list(
          path(schedule) + "/overrides",
          new Table("ID", "Add", "Remove", "Starts At", "Ends At", "Created By", "Comment"),
          OverrideResponse.class,
          each ->
              List.of(
                  each.id(),
                  text(each.add()),
                  text(each.remove()),
                  each.startsAt(),
                  each.endsAt(),
                  each.createdBy(),
                  each.comment()));
    }
  }

  @Command(name = "override", description = "Add, remove or replace a person for a time.")
  final class AddOverride implements Runnable {
    @Parameters(index = "0", paramLabel = "<schedule>", description = SCHEDULE)
    private String schedule = "";

    @Option(names = "--add", paramLabel = "<person>", description = "Who comes on call.")
    private @Nullable String add;

    @Option(
        names = "--remove",
        paramLabel = "<person>",
        description = "Who goes off call, or is replaced.")
    private @Nullable String remove;

    @Mixin private Period period = new Period();

    @Override
    public void run() {
      JsonNode created =
          globals
              .own()
              .post(
                  path(schedule) + "/overrides",
                  period.body().put("add", add).put("remove", remove));
      report(created, List.of(TocsinApi.read(created, ShiftChangesResponse.class)));
    }
  }

  @Command(name = "away", description = "Remove or replace a person in all their schedules.")
  final class Away implements Runnable {
    @Parameters(index = "0", paramLabel = "<person>", description = "Who is away.")
    private String person = "";

    @Option(names = "--cover", paramLabel = "<person>", description = "Who takes their shifts.")
    private @Nullable String cover;

    @Mixin private Period period = new Period();

    @Override
    public void run() {
      JsonNode created =
          globals
              .own()
              .post("/schedules/away", period.body().put("person", person).put("cover", cover));
      report(created, TocsinApi.readAll(created, ShiftChangesResponse.class));
    }
  }

  /// The options of a new override.
  final class Period {
    @Option(names = "--start", paramLabel = "<time>", description = TIME)
    private @Nullable String start;

    @Option(
        names = "--end",
        paramLabel = "<time>",
        required = true,
        description = "A time, or a duration after the start, such as 8h.")
    private String end = "";

    @Option(
        names = {"-c", "--comment"},
        paramLabel = "<text>",
        description = "The reason.")
    private @Nullable String comment;

    ObjectNode body() {
      ObjectNode body =
          Json.MAPPER
              .createObjectNode()
              .put("comment", comment)
              .put("createdBy", System.getProperty("user.name"));
      Stream.concat(time("startsAt", start, null), time("endsAt", end, start))
          .forEach(each -> body.put(each.getKey(), each.getValue()));
      return body;
    }
  }

  /// The standard output has only the IDs, for scripts.
  private void report(JsonNode response, List<ShiftChangesResponse> created) {
    if (globals.wantsJson()) {
      globals.streams().out().print(response + "\n");
      return;
    }
    for (ShiftChangesResponse each : created) {
      globals.streams().out().print(each.id() + "\n");
      each.changes()
          .forEach(change ->
              globals
                  .streams()
                  .err()
                  .printf(
                      "%s: %s from %s to %s\n",
                      each.schedule(), change.words(), change.startsAt(), change.endsAt()));
      globals.streams().warn(each.warnings());
    }
  }

  @Command(name = "end-override", description = "End an override.")
  final class EndOverride implements Runnable {
    @Parameters(index = "0", paramLabel = "<schedule>", description = SCHEDULE)
    private String schedule = "";

    @Parameters(index = "1", paramLabel = "<id>", description = "The override's ID.")
    private String id = "";

    @Override
    public void run() {
      globals.own().delete(path(schedule) + "/overrides/" + QueryString.encode(id));
    }
  }

  @Command(name = "heartbeats", description = "List heartbeats.")
  final class ListHeartbeats implements Runnable {
    @Override
    public void run() {
      list(
          "/heartbeats",
          new Table("Name", "State", "Last Ping", "Due"),
          HeartbeatResponse.class,
          each -> List.of(each.name(), each.state(), text(each.lastPingAt()), each.dueAt()));
    }
  }

  private static String path(String schedule) {
    return "/schedules/" + QueryString.encode(schedule).replace("+", "%20").replace("%2F", "/");
  }

  /// @param origin the argument from which a duration counts; now if there is none
  private Stream<Map.Entry<String, String>> time(
      String key, @Nullable String text, @Nullable String origin) {
    ZoneId zone = ZoneId.systemDefault();
    Instant from = origin == null ? now : TimeArgument.parse(origin, now, zone);
    return text == null
        ? Stream.empty()
        : Stream.of(Map.entry(key, TimeArgument.parse(text, from, zone).toString()));
  }

  private static String text(Optional<?> value) {
    return value.map(Object::toString).orElse("");
  }

  private <T> void list(String path, Table table, Class<T> type, Function<T, List<?>> cells) {
    JsonNode rows = globals.own().get(path);
    if (globals.wantsJson()) {
      globals.streams().out().print(rows + "\n");
      return;
    }
    TocsinApi.readAll(rows, type).forEach(row -> table.values(cells.apply(row).toArray()));
    table.print(globals.streams().out());
  }
}
