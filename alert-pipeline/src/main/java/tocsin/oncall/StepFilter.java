package tocsin.oncall;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.labels.Matcher;
import tocsin.timeinterval.TimeInterval;

/// For which alerts, and at which times, a step applies. The fields mean what they do in a route.
///
/// @param active names of time intervals; none if the step is always active
/// @param muted names of time intervals
public record StepFilter(List<Matcher> matchers, List<String> active, List<String> muted) {
  /// Every alert, at any time.
  public static final StepFilter NONE = new StepFilter(List.of(), List.of(), List.of());

  public StepFilter {
    matchers = List.copyOf(matchers);
    active = List.copyOf(active);
    muted = List.copyOf(muted);
  }

  /// The names of all its time intervals.
  public Stream<String> intervals() {
    return Stream.concat(active.stream(), muted.stream());
  }

  boolean isOpen(Map<String, List<TimeInterval>> defined, Instant at) {
    return (active.isEmpty() || parts(active.stream(), defined).anyMatch(each -> each.contains(at)))
        && parts(muted.stream(), defined).noneMatch(each -> each.contains(at));
  }

  /// The first instant from `from` on at which it is open; empty if not within a year.
  Optional<Instant> opens(Map<String, List<TimeInterval>> defined, Instant from) {
    Optional<Instant> at = Optional.of(from);
    while (at.isPresent() && !isOpen(defined, at.get())) {
      at = nextBoundary(defined, at.get()).filter(from.plus(Roster.HORIZON)::isAfter);
    }
    return at;
  }

  /// The first instant after `at` at which it can open or close.
  Optional<Instant> nextBoundary(Map<String, List<TimeInterval>> defined, Instant at) {
    return parts(intervals(), defined)
        .map(each -> each.nextBoundary(at))
        .min(Comparator.naturalOrder());
  }

  private static Stream<TimeInterval> parts(
      Stream<String> names, Map<String, List<TimeInterval>> defined) {
    return names.flatMap(name -> defined.getOrDefault(name, List.of()).stream());
  }

  /// Such as ` for [severity="critical"] during [day]`; empty for [#NONE].
  public String words() {
    return (matchers.isEmpty() ? "" : " for " + matchers)
        + (active.isEmpty() ? "" : " during " + active)
        + (muted.isEmpty() ? "" : " outside " + muted);
  }
}
