package tocsin.server.api.alertmanager;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Parses and formats the API's timestamps.
final class Timestamps {
  private static final Pattern TIME =
      Pattern.compile(
          "(?<year>\\d{4}|\\+\\d{5,9}|-\\d{4,9})-(?<month>\\d\\d)-(?<day>\\d\\d)(?:(?:T|"
              + " +)(?<hour>\\d\\d?):(?<minute>\\d\\d)"
              + "(?::(?<second>\\d\\d)(?:[.,](?<fraction>\\d*))?)?"
              + "(?:Z|(?<sign>[+-])(?<offsetHour>[01]\\d|2[0-4])"
              + "(?::?(?<offsetMinute>[0-5]\\d|60)(?::(?<offsetSecond>[0-5]\\d))?)?)?)?",
          Pattern.CASE_INSENSITIVE);

  /// A matcher would copy this table to look up its first name.
  private static final Map<String, Integer> GROUPS = TIME.namedGroups();

  static final Instant UNSET = Instant.parse("0001-01-01T00:00:00Z");

  private Timestamps() {}

  static String format(Instant instant) {
    return format(instant, ZoneOffset.UTC);
  }

  /// Avoids `DateTimeFormatter`, which would take most of the time of listing many alerts.
  static String format(Instant instant, ZoneOffset offset) {
    var time = instant.atOffset(offset);
    var text = new StringBuilder(24);
    if (time.getYear() > 9999 || time.getYear() < 0) {
      text.append(time.getYear());
    } else {
      digits(text, time.getYear(), 1000);
    }
    digits(text.append('-'), time.getMonthValue(), 10);
    digits(text.append('-'), time.getDayOfMonth(), 10);
    digits(text.append('T'), time.getHour(), 10);
    digits(text.append(':'), time.getMinute(), 10);
    digits(text.append(':'), time.getSecond(), 10);
    digits(text.append('.'), time.getNano() / 1_000_000, 100);
    return text.append(offset.getId()).toString();
  }

  private static void digits(StringBuilder text, int value, int first) {
    for (int unit = first; unit > 0; unit /= 10) {
      text.append((char) ('0' + value / unit % 10));
    }
  }

  /// Reads RFC 3339 and the ISO 8601 variants that Alertmanager accepts. A time without a zone is
  /// UTC, an empty text is the epoch, and Go's zero time means none.
  ///
  /// @throws DateTimeException if the text is not such a time
  static Optional<OffsetDateTime> parse(String text) {
    OffsetDateTime time = text.isEmpty() ? Instant.EPOCH.atOffset(ZoneOffset.UTC) : time(text);
    return time.toInstant().equals(UNSET) ? Optional.empty() : Optional.of(time);
  }

  private static OffsetDateTime time(String text) {
    Matcher parts = TIME.matcher(text);
    if (!parts.matches()) {
      throw new DateTimeException("not a time");
    }
    String nanos = Objects.requireNonNullElse(group(parts, "fraction"), "") + "000000000";
    LocalDateTime local =
        LocalDate.of(number(parts, "year"), number(parts, "month"), number(parts, "day"))
            .atTime(
                number(parts, "hour"),
                number(parts, "minute"),
                number(parts, "second"),
                Integer.parseInt(nanos, 0, 9, 10));
    int seconds =
        3600 * number(parts, "offsetHour")
            + 60 * number(parts, "offsetMinute")
            + number(parts, "offsetSecond");
    int offset = "-".equals(group(parts, "sign")) ? -seconds : seconds;
    // Java has no offsets above 18 hours, and RFC 3339 has none with seconds.
    return seconds <= ZoneOffset.MAX.getTotalSeconds() && seconds % 60 == 0
        ? local.atOffset(ZoneOffset.ofTotalSeconds(offset))
        : local.minusSeconds(offset).atOffset(ZoneOffset.UTC);
  }

  private static int number(Matcher parts, String name) {
    String digits = group(parts, name);
    return digits == null ? 0 : Integer.parseInt(digits);
  }

  private static @Nullable String group(Matcher parts, String name) {
    return parts.group(Objects.requireNonNull(GROUPS.get(name)));
  }
}
