package tocsin.server.replay;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.TextStyle;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import tocsin.duration.DurationText;

/// Parses a time as people type it.
public final class TimeInput {
  private static final Instant LATEST = Instant.parse("9999-12-31T23:59:59Z");

  private TimeInput() {}

  /// Accepts RFC 3339, a local date with or without a time, a time of day (its latest occurrence),
  /// a duration before `now`, or Unix seconds.
  ///
  /// @throws IllegalArgumentException for anything else
  public static Instant parse(String text, Instant now, ZoneId zone) {
    try {
      return Collections.min(List.of(read(text.strip(), now.atZone(zone)), LATEST));
    } catch (DateTimeException | IllegalArgumentException | ArithmeticException e) {
      throw new IllegalArgumentException(
          "expected a time such as 03:10, 2026-01-31 03:10, 2026-01-31T03:10:00Z or 2h (ago), got \"%s\""
              .formatted(text),
          e);
    }
  }

  private static Instant read(String text, ZonedDateTime now) {
    if (text.equals("now")) {
      return now.toInstant();
    }
    if (text.matches("\\d+(\\.\\d+)?")) {
      return Instant.ofEpochMilli(Math.round(Double.parseDouble(text) * 1e3));
    }
    if (text.matches("\\d?\\d:\\d\\d(:\\d\\d)?")) {
      LocalTime time = LocalTime.parse(text.indexOf(':') == 1 ? "0" + text : text);
      return (now.with(time).isAfter(now) ? now.minusDays(1) : now).with(time).toInstant();
    }
    if (text.matches("\\d{4}-\\d\\d-\\d\\d")) {
      return LocalDate.parse(text).atStartOfDay(now.getZone()).toInstant();
    }
    if (text.matches("\\d{4}-.*")) {
      String iso = text.replaceFirst("^(.{10}) ", "$1T");
      if (iso.contains(" ")) {
        return Instant.from(withZoneName(now.getZone()).parse(iso));
      }
      return iso.matches(".*T[\\d:.]+")
          ? LocalDateTime.parse(iso).atZone(now.getZone()).toInstant()
          : OffsetDateTime.parse(iso).toInstant();
    }
    return now.toInstant().minus(DurationText.parse(text.replaceFirst("^-| ago$| \\(ago\\)$", "")));
  }

  /// As the console shows a time: with `UTC`, `CET` or `GMT+9`. A name that several zones share,
  /// such as `BST`, means the user's own.
  private static DateTimeFormatter withZoneName(ZoneId own) {
    return new DateTimeFormatterBuilder()
        .append(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
        .appendLiteral(' ')
        .appendPattern("[O][")
        .appendZoneText(TextStyle.SHORT, Set.of(own))
        .toFormatter(Locale.UK);
  }
}
