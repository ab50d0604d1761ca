package tocsin.timeinterval;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.List;
import java.util.Optional;
import tocsin.duration.Instants;

/// A recurring time interval. An instant matches if every given field has a range that contains it.
/// An absent field always matches, and an empty list never does.
///
/// Fields use local time at `location`, so daylight saving time skips or repeats an hour.
///
/// @param times minutes since midnight; the end is exclusive
/// @param weekdays Sunday is 0
/// @param daysOfMonth negative days count from the end: -1 is the last
/// @param months January is 1
public record TimeInterval(
    Optional<List<Range>> times,
    Optional<List<Range>> weekdays,
    Optional<List<Range>> daysOfMonth,
    Optional<List<Range>> months,
    Optional<List<Range>> years,
    ZoneId location) {

  /// Contains every instant.
  public static final TimeInterval ALWAYS =
      new TimeInterval(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          ZoneOffset.UTC);

  /// Copies the lists.
  public TimeInterval {
    times = times.map(List::copyOf);
    weekdays = weekdays.map(List::copyOf);
    daysOfMonth = daysOfMonth.map(List::copyOf);
    months = months.map(List::copyOf);
    years = years.map(List::copyOf);
  }

  /// Whether the interval contains an instant.
  public boolean contains(Instant at) {
    ZonedDateTime wall = at.atZone(location);
    return within(years, wall.getYear())
        && within(months, wall.getMonthValue())
        && onDay(wall)
        && within(weekdays, wall.getDayOfWeek().getValue() % 7)
        && atTime(60 * wall.getHour() + wall.getMinute());
  }

  /// The first instant after `at` at which [#contains] can change: at midnight, at the edge of a
  /// time range, or with the clocks.
  public Instant nextBoundary(Instant at) {
    LocalTime wall = LocalTime.ofInstant(at, location);
    int minute = 60 * wall.getHour() + wall.getMinute();
    int edge = (int) Duration.ofDays(1).toMinutes();
    for (Range range : times.orElse(List.of())) {
      int candidate = range.begin() > minute ? range.begin() : range.end();
      if (candidate > minute) {
        edge = Math.min(edge, candidate);
      }
    }
    Instant next = at.plus(Duration.ofMinutes(edge)).minusNanos(wall.toNanoOfDay());
    ZoneOffsetTransition change = location.getRules().nextTransition(at);
    return change == null ? next : Instants.earlier(next, change.getInstant());
  }

  private static boolean within(Optional<List<Range>> field, int value) {
    return field.isEmpty() || field.get().stream().anyMatch(range -> range.has(value));
  }

  private boolean atTime(int minute) {
    return times.isEmpty()
        || times.get().stream().anyMatch(range -> minute >= range.begin() && minute < range.end());
  }

  private boolean onDay(ZonedDateTime wall) {
    int last = YearMonth.from(wall).lengthOfMonth();
    return daysOfMonth.isEmpty()
        || daysOfMonth.get().stream().anyMatch(range -> onDay(range, wall.getDayOfMonth(), last));
  }

  private static boolean onDay(Range range, int day, int last) {
    int begin = range.begin() < 0 ? last + range.begin() + 1 : range.begin();
    int end = range.end() < 0 ? last + range.end() + 1 : range.end();
    return begin <= last && day >= begin && day <= Math.min(end, last);
  }
}
