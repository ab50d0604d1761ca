package tocsin.oncall;

import static tocsin.duration.Instants.earlier;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import tocsin.timeinterval.TimeInterval;

/// People who take turns. Shift `k` begins `k` lengths after `start` on the wall clock of `zone`. A
/// skipped local time moves forward by the gap, and a repeated one is its first occurrence.
///
/// @param intervals the times at which it applies; empty for always
public record Rotation(
    List<String> people,
    ZoneId zone,
    LocalDateTime start,
    Duration length,
    Optional<LocalDateTime> end,
    int level,
    List<TimeInterval> intervals) {

  public Rotation {
    people = List.copyOf(people);
    intervals = List.copyOf(intervals);
  }

  /// Whose shift it is; empty while the rotation does not apply.
  public Optional<String> personAt(Instant at) {
    if (at.isBefore(begin(0))
        || hasEnded(at)
        || (!intervals.isEmpty() && intervals.stream().noneMatch(each -> each.contains(at)))) {
      return Optional.empty();
    }
    return Optional.of(people.get(Math.floorMod(shift(at), people.size())));
  }

  /// The first instant after `at` at which [#personAt] can change.
  Optional<Instant> nextBoundary(Instant at) {
    if (hasEnded(at)) {
      return Optional.empty();
    }
    if (at.isBefore(begin(0))) {
      return Optional.of(begin(0));
    }
    Instant next = begin(shift(at) + 1);
    if (end.isPresent()) {
      next = earlier(next, instant(end.get()));
    }
    for (TimeInterval interval : intervals) {
      next = earlier(next, interval.nextBoundary(at));
    }
    return Optional.of(next);
  }

  private long shift(Instant at) {
    long shift =
        Duration.between(start, LocalDateTime.ofInstant(at, zone)).toMillis() / length.toMillis();
    while (begin(shift).isAfter(at)) {
      shift--;
    }
    while (!begin(shift + 1).isAfter(at)) {
      shift++;
    }
    return shift;
  }

  private Instant begin(long shift) {
    return instant(start.plus(Duration.ofMillis(length.toMillis() * shift)));
  }

  private boolean hasEnded(Instant at) {
    return end.isPresent() && !at.isBefore(instant(end.get()));
  }

  private Instant instant(LocalDateTime wall) {
    return wall.atZone(zone).toInstant();
  }
}
