package tocsin.config.lint;

import static tocsin.labels.Quoting.quote;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.routing.RouteSpec;
import tocsin.timeinterval.Range;
import tocsin.timeinterval.TimeInterval;
import tocsin.yaml.Diagnostic;

/// Recognises time intervals that keep a route from ever notifying.
///
/// @param intervals the definitions, by name
/// @param year the current one
public record IntervalLint(Map<String, List<TimeInterval>> intervals, int year) {
  private static final int MINUTES_OF_A_DAY = 24 * 60;

  /// The mistake in a route's intervals, with its consequence and correction.
  Optional<Diagnostic> check(RouteSpec route) {
    List<String> active = route.activeTimeIntervals();
    if (!active.isEmpty() && route.muteTimeIntervals().containsAll(active)) {
      return Optional.of(
          new Diagnostic(
              "the route is muted whenever it is active, so it never notifies",
              "list an interval in only one of mute_time_intervals and active_time_intervals"));
    }
    if (!active.isEmpty()
        && active.stream().flatMap(name -> periods(name).stream()).allMatch(this::isOver)) {
      return Optional.of(
          new Diagnostic(
              "its active_time_intervals have no period in this year or later, so the route never"
                  + " notifies",
              "correct their periods or years"));
    }
    return route.muteTimeIntervals().stream()
        .filter(name -> overlapsToWholeDay(periods(name)))
        .findFirst()
        .map(name ->
            new Diagnostic(
                "the times of %s overlap and cover the whole day, so the route is always muted"
                    .formatted(quote(name)),
                "for a night, write 22:00 to 24:00 and 00:00 to 06:00"));
  }

  private List<TimeInterval> periods(String name) {
    return intervals.getOrDefault(name, List.of());
  }

  private boolean isOver(TimeInterval period) {
    return period.years().isPresent()
        && period.years().get().stream().allMatch(years -> years.end() < year);
  }

  /// One range from 00:00 to 24:00 is a deliberate way to turn a route off.
  private static boolean overlapsToWholeDay(List<TimeInterval> periods) {
    var minutes = new BitSet(MINUTES_OF_A_DAY);
    int written = 0;
    for (TimeInterval period : periods) {
      boolean isDaily =
          Stream.of(period.weekdays(), period.daysOfMonth(), period.months(), period.years())
              .allMatch(Optional::isEmpty);
      if (isDaily && period.location().equals(periods.getFirst().location())) {
        for (Range range : period.times().orElse(List.of())) {
          minutes.set(range.begin(), range.end());
          written += range.end() - range.begin();
        }
      }
    }
    return minutes.cardinality() == MINUTES_OF_A_DAY && written > MINUTES_OF_A_DAY;
  }
}
