package tocsin.server.cli.silence;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tocsin.duration.GoDuration;
import tocsin.labels.Matcher;
import tocsin.labels.MatcherText;
import tocsin.server.cli.command.Arguments;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.output.Output;

/// `silence query`: lists matching silences. As in amtool, most filtering happens in the client.
@Command(name = "query", description = "Query silences.")
public final class SilenceQuery implements Callable<Integer> {
  private final Globals globals;

  @Option(names = "--expired", description = "Show expired silences instead of active ones.")
  boolean expired;

  @Option(
      names = {"-q", "--quiet"},
      description = "Only show ids.")
  boolean quiet;

  @Option(names = "--created-by", description = "Show silences by this author.")
  @Nullable String createdBy;

  @Option(names = "--id", description = "Show the silence with this id.")
  @Nullable String id;

  @Option(
      names = "--within",
      description = "Show silences that expire, or expired, within this duration.")
  String within = "0s";

  @Parameters(arity = "0..*", description = "Matchers that the silence must contain.")
  List<String> matchers = List.of();

  public SilenceQuery(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    var query = new ArrayList<Entry<String, String>>();
    for (Matcher matcher : Arguments.matchers(matchers, globals)) {
      query.add(Map.entry("filter", MatcherText.of(matcher)));
    }
    Output output = globals.format();
    Duration span = span();
    Instant now = Instant.now();
    List<JsonNode> found =
        Output.list(globals.api().silences(query)).stream()
            .filter(silence -> inTime(silence, now, span))
            .filter(silence -> is(silence, "createdBy", createdBy))
            .filter(silence -> is(silence, "id", id))
            .toList();
    if (quiet) {
      found.forEach(each -> globals.streams().out().print(each.path("id").asText() + "\n"));
    } else {
      output.silences(found);
    }
    return 0;
  }

  private Duration span() {
    try {
      return GoDuration.parse(within);
    } catch (IllegalArgumentException e) {
      throw new CommandException(String.valueOf(e.getMessage()));
    }
  }

  private boolean inTime(JsonNode silence, Instant now, Duration span) {
    Instant end = OffsetDateTime.parse(silence.path("endsAt").asText()).toInstant();
    if (expired) {
      return !end.isAfter(now) && (span.isZero() || !end.isBefore(now.minus(span)));
    }
    return !end.isBefore(now) && (span.isZero() || !end.isAfter(now.plus(span)));
  }

  private static boolean is(JsonNode silence, String field, @Nullable String wanted) {
    return wanted == null || silence.path(field).asText().equals(wanted);
  }
}
