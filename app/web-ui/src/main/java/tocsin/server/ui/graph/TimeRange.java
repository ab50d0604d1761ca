package tocsin.server.ui.graph;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import tocsin.duration.DurationText;

/// The time range of a graph or notebook.
///
/// @param end empty for now
public record TimeRange(Duration length, Optional<Instant> end) {
  private static final Duration MIN_DURATION = Duration.ofSeconds(1);
  private static final Duration MAX_DURATION = Duration.ofDays(3_650);
  private static final Instant MIN_TIME = Instant.parse("0001-01-01T00:00:00Z");
  private static final Instant MAX_TIME = Instant.parse("9999-12-31T23:59:59Z");
  private static final int DEFAULT_POINTS = 250;
  private static final int MAX_POINTS = 2_000;

  /// Accepts the formats of Prometheus's links. The default is the last hour.
  ///
  /// @throws IllegalArgumentException naming the invalid field
  public static TimeRange parse(String length, String end) {
    return new TimeRange(
        parseDuration("range", length).orElse(Duration.ofHours(1)), parseTime(end));
  }

  /// The requested step in whole seconds, raised if it gives too many points to draw.
  Duration step(String requested) {
    Duration step = parseDuration("step", requested).orElse(length.dividedBy(DEFAULT_POINTS));
    return Duration.ofSeconds(
        Math.max(step.toSeconds(), Math.ceilDiv(length.toSeconds(), MAX_POINTS)));
  }

  private static Optional<Duration> parseDuration(String field, String text) {
    if (text.isEmpty()) {
      return Optional.empty();
    }
    Duration duration;
    try {
      duration = DurationText.parse(text.matches("\\d+") ? text + "s" : text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          field + ": expected a duration such as 1h30m, got \"" + text + "\"", e);
    }
    if (duration.compareTo(MIN_DURATION) < 0 || duration.compareTo(MAX_DURATION) > 0) {
      throw new IllegalArgumentException(field + ": expected between 1s and 10y, got " + text);
    }
    return Optional.of(duration);
  }

  /// Reads Unix seconds, or a date and time that is in UTC unless it has an offset.
  static Optional<Instant> parseTime(String text) {
    if (text.isEmpty()) {
      return Optional.empty();
    }
    if (text.matches("\\d{1,11}(\\.\\d+)?")) {
      return Optional.of(Instant.ofEpochMilli(Math.round(Double.parseDouble(text) * 1e3)));
    }
    try {
      Instant time =
          DateTimeFormatter.ISO_DATE_TIME
              .withZone(ZoneOffset.UTC)
              .parse(text.replace(' ', 'T'), Instant::from);
      if (time.isBefore(MIN_TIME) || time.isAfter(MAX_TIME)) {
        throw new DateTimeException("the year must have four digits");
      }
      return Optional.of(time);
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(
          "time: expected a UTC time such as 2026-01-31 13:45, got \"" + text + "\"", e);
    }
  }
}
