package tocsin.server.explain;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.labels.Fingerprint;
import tocsin.labels.Matcher;
import tocsin.server.replay.Night;
import tocsin.server.replay.TimeInput;
import tocsin.template.TimeZones;

/// The query parameters that explain, history and the noise report share. Methods throw
/// [IllegalArgumentException] with the parameter's name.
///
/// @param parser parses one value of `filter`
/// @param titles what errors call a parameter, if not by its name
public record Parameters(
    Map<String, List<String>> values,
    Function<String, List<Matcher>> parser,
    Instant now,
    Map<String, String> titles) {
  public Parameters(
      Map<String, List<String>> values, Function<String, List<Matcher>> parser, Instant now) {
    this(values, parser, now, Map.of());
  }

  private String title(String name) {
    return titles.getOrDefault(name, name);
  }

  /// The first value, or the empty string.
  public String text(String name) {
    return all(name).stream().findFirst().orElse("");
  }

  List<String> all(String name) {
    return values.getOrDefault(name, List.of()).stream()
        .map(String::strip)
        .filter(value -> !value.isEmpty())
        .toList();
  }

  <T> Optional<T> parsed(String name, Function<String, T> parse) {
    return each(name, parse).stream().findFirst();
  }

  <T> List<T> each(String name, Function<String, T> parse) {
    try {
      return all(name).stream().map(parse).toList();
    } catch (IllegalArgumentException | com.google.re2j.PatternSyntaxException e) {
      throw new IllegalArgumentException(title(name) + ": " + e.getMessage(), e);
    }
  }

  public List<Matcher> matchers() {
    return each("filter", parser).stream().flatMap(List::stream).toList();
  }

  public Optional<Fingerprint> fingerprint() {
    return parsed(
        "fingerprint",
        text -> {
          if (!text.matches("[0-9a-fA-F]{16}")) {
            throw new IllegalArgumentException(
                "expected 16 hexadecimal digits, got \"" + text + "\"");
          }
          return Fingerprint.parse(text);
        });
  }

  /// A time in any form that [TimeInput] accepts. Local times are in the zone `timeZone`.
  public Optional<Instant> time(String name) {
    ZoneId zone = zone();
    return parsed(name, text -> TimeInput.parse(text, now, zone))
        .map(time -> name.equals("until") ? afterStart(time, zone) : time);
  }

  /// From 22:00 to 06:00 is the night that has begun, also while it is not yet morning.
  private Instant afterStart(Instant until, ZoneId zone) {
    boolean areTimesOfDay =
        Stream.of("since", "until")
            .allMatch(name -> text(name).matches("\\d{1,2}:\\d\\d(:\\d\\d)?"));
    return areTimesOfDay && time("since").filter(until::isBefore).isPresent()
        ? until.atZone(zone).plusDays(1).toInstant()
        : until;
  }

  private ZoneId zone() {
    try {
      return TimeZones.of(text("timeZone"));
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(
          title("timeZone")
              + ": expected a time zone such as Europe/Berlin, got \""
              + text("timeZone")
              + "\"",
          e);
    }
  }

  Night night() {
    return Night.parse(parsed("night", text -> text).orElse("22:00-06:00"), text("timeZone"));
  }

  /// The first value of each parameter, for filling in a form.
  public Map<String, String> asTyped() {
    return values.keySet().stream().collect(Collectors.toMap(name -> name, this::text));
  }

  public void requireOrderedRange() {
    if (!time("since").orElse(Instant.MIN).isBefore(time("until").orElse(Instant.MAX))) {
      throw new IllegalArgumentException(title("since") + ": must be before " + title("until"));
    }
  }
}
