package tocsin.server.cli.alert;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tocsin.labels.Matcher;
import tocsin.labels.MatcherText;
import tocsin.server.cli.command.Arguments;
import tocsin.server.cli.command.AuthorOption;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.CommandGroup;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.QueryString;
import tocsin.server.cli.command.TocsinApi;
import tocsin.server.cli.output.Json;
import tocsin.server.cli.output.Table;
import tocsin.server.responses.AckResponse;

/// `ack`: manages acknowledgements.
public final class AckCommands {
  private static final String PATH = "/acks";
  private static final String FINGERPRINT = "[0-9a-f]{16}";

  private AckCommands() {}

  public static CommandLine all(Globals globals) {
    return new CommandLine(new CommandGroup())
        .addSubcommand(new Add(globals))
        .addSubcommand(new Query(globals))
        .addSubcommand(new Remove(globals));
  }

  /// `ack add`.
  @Command(name = "add", description = "Acknowledge alerts, which stops repeats and escalation.")
  static final class Add implements Callable<Integer> {
    private final Globals globals;

    @Mixin AuthorOption author = new AuthorOption();

    @Option(
        names = {"-c", "--comment"},
        description = "Comment for other responders.")
    String comment = "";

    @Option(
        names = {"-d", "--duration"},
        defaultValue = "1d",
        description = "How long the acknowledgement lasts.")
    String duration = "1d";

    @Option(
        names = "--group",
        description = "Take their whole groups, and for 30 minutes the alerts like them that join.")
    boolean group;

    @Parameters(arity = "0..*", description = "A fingerprint, or matchers; all must match.")
    List<String> alerts = List.of();

    Add(Globals globals) {
      this.globals = globals;
    }

    @Override
    public Integer call() {
      ObjectNode asked = about(alerts, globals);
      if (group) {
        asked.put("group", true);
      }
      asked.put("createdBy", author.name()).put("comment", comment).put("duration", duration);
      print(globals, globals.own().post(PATH, asked));
      return 0;
    }
  }

  /// `ack query`.
  @Command(name = "query", description = "List acknowledged alerts.")
  static final class Query implements Callable<Integer> {
    private final Globals globals;

    Query(Globals globals) {
      this.globals = globals;
    }

    @Override
    public Integer call() {
      print(globals, globals.own().get(PATH));
      return 0;
    }
  }

  /// `ack remove`.
  @Command(name = "remove", description = "Remove acknowledgements.")
  static final class Remove implements Callable<Integer> {
    private final Globals globals;

    @Mixin AuthorOption author = new AuthorOption();

    @Parameters(arity = "1..*", description = "Fingerprints.")
    List<String> alerts = List.of();

    Remove(Globals globals) {
      this.globals = globals;
    }

    @Override
    public Integer call() {
      String by = QueryString.of(List.of(Map.entry("by", author.name())));
      alerts.forEach(each -> globals.own().delete(PATH + "/" + QueryString.encode(each) + by));
      return 0;
    }
  }

  /// The fields of a request that name alerts.
  static ObjectNode about(List<String> alerts, Globals globals) {
    if (alerts.isEmpty()) {
      throw new CommandException("expected a fingerprint, or matchers");
    }
    ObjectNode asked = Json.MAPPER.createObjectNode();
    if (alerts.size() == 1 && alerts.getFirst().matches(FINGERPRINT)) {
      return asked.put("fingerprint", alerts.getFirst());
    }
    var matchers = asked.putArray("matchers");
    for (Matcher each : Arguments.matchers(alerts, globals)) {
      matchers.add(MatcherText.of(each));
    }
    return asked;
  }

  private static void print(Globals globals, JsonNode acks) {
    if (globals.wantsJson()) {
      globals.streams().out().print(acks + "\n");
      return;
    }
    var table = new Table("Fingerprint", "By", "Since", "Until", "Comment", "Labels");
    for (AckResponse ack : TocsinApi.readAll(acks, AckResponse.class)) {
      table.values(
          ack.fingerprint(),
          ack.createdBy(),
          ack.createdAt(),
          ack.endsAt(),
          ack.comment(),
          new TreeMap<>(ack.labels()));
    }
    table.print(globals.streams().out());
  }
}
