package tocsin.silence;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.timeinterval.Range;
import tocsin.timeinterval.TimeInterval;

/// Turns time intervals into windows: the maximal periods in which at least one of them matches.
public record SilenceWindows(List<TimeInterval> intervals) {
  /// A window is cut off once it is longer than this, because it may never end.
  static final Duration MAX_WINDOW = Duration.ofDays(366);

  private static final int MINUTES_PER_DAY = 24 * 60;

  /// Copies the list.
  public SilenceWindows {
    intervals = List.copyOf(intervals);
  }

  /// A period whose end is exclusive.
  public record Window(Instant start, Instant end) {
    Duration length() {
      return Duration.between(start, end);
    }
  }

  /// The windows that start within `horizon`, lazily. One that is in progress starts at `from`.
  public Stream<Window> windows(Instant from, Duration horizon) {
    Instant limit = from.plus(horizon);
    return Stream.iterate(
            next(from, limit), Optional::isPresent, last -> next(last.orElseThrow().end(), limit))
        .map(Optional::orElseThrow);
  }

  private Optional<Window> next(Instant from, Instant limit) {
    Instant start = seek(true, from, limit);
    return start.isAfter(limit)
        ? Optional.empty()
        : Optional.of(new Window(start, seek(false, start, start.plus(MAX_WINDOW))));
  }

  /// The first instant that is inside or outside the schedule, or else one after `limit`.
  private Instant seek(boolean inside, Instant from, Instant limit) {
    Instant at = from;
    while (!at.isAfter(limit) && contains(at) != inside) {
      at = nextBoundary(at);
    }
    return at;
  }

  private boolean contains(Instant at) {
    return intervals.stream().anyMatch(interval -> interval.contains(at));
  }

  private Instant nextBoundary(Instant after) {
    return intervals.stream()
        .map(interval -> nextBoundary(interval, after))
        .min(Comparator.naturalOrder())
        .orElse(Instant.MAX);
  }

  /// An interval can start or end only at one of its times, at midnight, or when the clocks change.
  private static Instant nextBoundary(TimeInterval interval, Instant after) {
    LocalTime time = LocalTime.ofInstant(after, interval.location());
    int minute = time.toSecondOfDay() / 60;
    int next = MINUTES_PER_DAY;
    for (Range range : interval.times().orElse(List.of())) {
      if (range.end() > minute) {
        next = Math.min(next, range.begin() > minute ? range.begin() : range.end());
      }
    }
    Instant boundary = after.minusNanos(time.toNanoOfDay()).plusSeconds(60L * next);
    ZoneOffsetTransition change = interval.location().getRules().nextTransition(after);
    return change != null && change.getInstant().isBefore(boundary)
        ? change.getInstant()
        : boundary;
  }
}
