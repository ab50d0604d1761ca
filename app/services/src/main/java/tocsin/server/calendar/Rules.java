package tocsin.server.calendar;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.fortuna.ical4j.model.Recur;

/// Expands the `RRULE`s of one file on the wall clock, and bounds the work for all of them.
final class Rules {
  private static final int MAX_STEPS = 500_000;

  /// A rule that never matches is searched for a long time, without an occurrence to count.
  private static final int STEPS_PER_RULE = 200;

  private static final Pattern TOO_FREQUENT =
      Pattern.compile("FREQ=(SECONDLY|MINUTELY)|BY(SECOND|MINUTE)=[^;]*,");

  /// The calendar's zone may be this far from the schedule's.
  private static final Duration NEARBY_ZONE = Duration.ofHours(3);

  private final ZoneId location;
  private int steps;

  /// Fails the whole file, because which events would be missing is a matter of chance.
  static final class TooLargeException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    TooLargeException(String message) {
      super(message);
    }
  }

  Rules(ZoneId location) {
    this.location = location;
  }

  /// The occurrences from `start`, for at least the period from `from` to `until`.
  List<LocalDateTime> expand(String text, Time start, Instant from, Instant until) {
    String rule = text.toUpperCase(Locale.ROOT);
    if (TOO_FREQUENT.matcher(rule).find()) {
      throw new IllegalArgumentException("it repeats more than once an hour");
    }
    // Exports give UNTIL as a date or a time, whichever the start is.
    Map<Boolean, List<String>> parts =
        Stream.of(rule.split(";", -1))
            .filter(part -> !part.isEmpty())
            .collect(Collectors.partitioningBy(part -> part.startsWith("UNTIL=")));
    Instant end =
        parts.getOrDefault(true, List.of()).stream()
            .findFirst()
            .map(part -> last(start, Time.parse(part.substring("UNTIL=".length()), start.zone())))
            .filter(until::isAfter)
            .orElse(until);
    if (end.isBefore(from)) {
      return List.of();
    }
    spend(STEPS_PER_RULE);
    LocalDateTime limit = LocalDateTime.ofInstant(end, ZoneOffset.UTC).plusDays(1);
    var found = new ArrayList<LocalDateTime>();
    new Recur<LocalDateTime>(String.join(";", parts.getOrDefault(false, List.of())))
        .getDatesAsStream(start.wall(), start.wall(), limit, -1)
        .forEach(wall -> {
          spend(1);
          if (wall.isBefore(limit.minusDays(2)) || !start.zone().instant(wall).isAfter(end)) {
            found.add(wall);
          }
        });
    return found;
  }

  private Instant last(Time start, Time until) {
    if (start.isDate()) {
      // Outlook writes the last day's midnight in UTC, which east of UTC is on the day
      // before. Any other time never leads past the date as it is written.
      LocalDate day = until.day(location);
      Duration fromMidnight =
          Duration.between(day.atStartOfDay(location).toInstant(), until.instant());
      boolean isMeant =
          !day.isAfter(until.wall().toLocalDate())
              || fromMidnight.abs().compareTo(NEARBY_ZONE) <= 0;
      return start.at(isMeant ? day.atStartOfDay() : until.wall()).instant();
    }
    return until.isDate() ? start.at(until.wall().with(LocalTime.MAX)).instant() : until.instant();
  }

  private void spend(int more) {
    steps += more;
    if (steps > MAX_STEPS) {
      throw new TooLargeException("its events repeat too often");
    }
  }
}
