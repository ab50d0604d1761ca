package tocsin.server.cli.silence;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tocsin.labels.Contradictions;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.server.cli.command.AlertmanagerApi;
import tocsin.server.cli.command.Arguments;
import tocsin.server.cli.command.AuthorOption;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.output.Json;

/// `silence add`: creates a silence.
@Command(name = "add", description = "Add a new silence.")
public final class SilenceAdd implements Callable<Integer> {
  private final Globals globals;

  @Mixin AuthorOption author = new AuthorOption();

  @Option(
      names = "--require-comment",
      hidden = true,
      negatable = true,
      defaultValue = "true",
      fallbackValue = "true")
  boolean requireComment = true;

  @Option(
      names = {"-d", "--duration"},
      defaultValue = "1h",
      description = "Duration of the silence.")
  String duration = "1h";

  @Option(names = "--start", description = "Start time, in RFC 3339.")
  @Nullable String start;

  @Option(names = "--end", description = "End time, in RFC 3339; overrides --duration.")
  @Nullable String end;

  @Option(
      names = {"-c", "--comment"},
      description = "Reason for the silence.")
  String comment = "";

  @Option(names = "--annotation", description = "An annotation, key=value; repeatable.")
  List<String> annotations = List.of();

  @Parameters(arity = "0..*", description = "Matchers; all must match.")
  List<String> matchers = List.of();

  public SilenceAdd(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    List<Matcher> read = Arguments.matchers(matchers, globals);
    if (read.isEmpty()) {
      throw new CommandException("no matchers specified");
    }
    Instant from = start == null ? Instant.now() : Arguments.time(start);
    Instant to = end == null ? from.plus(Arguments.length(duration)) : Arguments.time(end);
    if (from.isAfter(to)) {
      throw new CommandException("silence cannot start after it ends");
    }
    if (requireComment && comment.isEmpty()) {
      throw new CommandException("comment required by config");
    }
    ObjectNode silence = Json.MAPPER.createObjectNode();
    var list = silence.putArray("matchers");
    read.forEach(matcher -> write(list.addObject(), matcher));
    silence.put("startsAt", from.toString());
    silence.put("endsAt", to.toString());
    silence.put("createdBy", author.name());
    silence.put("comment", comment);
    if (!annotations.isEmpty()) {
      silence.set("annotations", Arguments.annotations(annotations, globals));
    }
    try {
      String id = globals.api().postSilence(silence);
      globals
          .streams()
          .out()
          .print(
              (globals.isGivenJson()
                      ? Json.MAPPER.createObjectNode().put("silenceID", id).toString()
                      : id)
                  + "\n");
    } catch (AlertmanagerApi.ApiError e) {
      throw new CommandException(String.valueOf(e.getMessage()));
    }
    warnOfContradictions(read, globals);
    return 0;
  }

  static void warnOfContradictions(List<Matcher> matchers, Globals globals) {
    Contradictions.warning(matchers)
        .ifPresent(warning -> globals.streams().err().print("Warning: " + warning + "\n"));
  }

  private static void write(ObjectNode into, Matcher matcher) {
    MatchType type = matcher.type();
    into.put("isEqual", type == MatchType.EQUAL || type == MatchType.MATCHES);
    into.put("isRegex", type == MatchType.MATCHES || type == MatchType.NOT_MATCHES);
    into.put("name", matcher.name());
    into.put("value", matcher.value());
  }
}
