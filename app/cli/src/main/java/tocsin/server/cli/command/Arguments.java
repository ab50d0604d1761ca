package tocsin.server.cli.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import tocsin.duration.DurationText;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.labels.MatcherParser;
import tocsin.labels.Quoting;
import tocsin.server.cli.output.Json;

/// Parses command line arguments, with amtool's error messages.
public final class Arguments {
  private Arguments() {}

  /// Parses one matcher from each argument. If the first is not a matcher, it is an alert name.
  public static List<Matcher> matchers(List<String> arguments, Globals globals) {
    for (String text : arguments) {
      MatcherParser.pastedCharacter(text)
          .ifPresent(cause -> {
            throw new CommandException(Quoting.quote(text) + ": " + cause);
          });
    }
    return parse(named(arguments, globals.matchers()), globals);
  }

  private static List<Matcher> parse(List<String> texts, Globals globals) {
    try {
      return texts.stream().map(globals::matcher).toList();
    } catch (IllegalArgumentException e) {
      throw new CommandException(String.valueOf(e.getMessage()));
    }
  }

  private static List<String> named(List<String> arguments, MatcherParser parser) {
    if (arguments.isEmpty()) {
      return arguments;
    }
    var texts = new ArrayList<>(arguments);
    try {
      parser.one(texts.getFirst());
    } catch (IllegalArgumentException e) {
      texts.set(0, "alertname=" + Quoting.quote(texts.getFirst().replaceFirst("[\\r\\n]+\\z", "")));
    }
    return texts;
  }

  /// Converts equality matchers to labels.
  public static ObjectNode labels(List<Matcher> matchers, String otherwise) {
    ObjectNode labels = Json.MAPPER.createObjectNode();
    for (Matcher matcher : matchers) {
      if (matcher.type() != MatchType.EQUAL) {
        throw new CommandException(otherwise);
      }
      labels.put(matcher.name(), matcher.value());
    }
    return labels;
  }

  public static ObjectNode annotations(List<String> texts, Globals globals) {
    return labels(parse(texts, globals), "annotations must be specified as key=value pairs");
  }

  public static Instant time(String text) {
    try {
      return OffsetDateTime.parse(text).toInstant();
    } catch (DateTimeException e) {
      throw new CommandException(
          "not a time: \"" + text + "\"; expected RFC 3339: 2026-01-31T22:00:00Z");
    }
  }

  public static Duration length(String text) {
    Duration length;
    try {
      length = DurationText.parse(text);
    } catch (IllegalArgumentException e) {
      throw new CommandException(String.valueOf(e.getMessage()));
    }
    if (length.isZero()) {
      throw new CommandException("silence duration must be greater than 0");
    }
    return length;
  }

  /// Splits a comma-separated flag value.
  public static List<String> words(String text) {
    return Arrays.stream(text.split(",", -1)).map(String::strip).filter(w -> !w.isEmpty()).toList();
  }
}
