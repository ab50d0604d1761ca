package tocsin.rules.ownership;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import tocsin.rules.replicated.GroupAssignment;

/// Tells whether the owner of a group has stopped making progress. A slow owner is no stalled one:
/// it renews its assignment while its rules finish. Confined to the rules loop.
final class StallDetector {
  /// An owner has stalled after a timeout plus this many missed evaluations. The number is lower
  /// for a group that has not run since it was loaded, because an owner on release 0.1.0 may lack
  /// it.
  private static final int MISSED = 5;

  private static final int MISSED_AT_FIRST = 1;

  /// Each new owner that has completed no evaluation gets twice the time, up to this many times.
  private static final int MAX_DOUBLINGS = 6;

  private final Duration interval;
  private final Duration timeout;
  private Optional<Instant> firstSeen = Optional.empty();
  private Instant evaluated = Instant.MIN;
  private Optional<GroupAssignment> assignment = Optional.empty();
  private Instant changed = Instant.MIN;
  private int idleOwners;

  StallDetector(Duration interval, Duration timeout) {
    this.interval = interval;
    this.timeout = timeout;
  }

  /// Notes the group's last evaluation on any member, and its assignment.
  void observe(Instant lastEvaluation, Optional<GroupAssignment> current, Instant now) {
    if (!lastEvaluation.equals(evaluated)) {
      idleOwners = 0;
    } else if (assignment.isPresent()
        && !current.map(GroupAssignment::epoch).equals(assignment.map(GroupAssignment::epoch))) {
      idleOwners = Math.min(MAX_DOUBLINGS, idleOwners + 1);
    }
    if (firstSeen.isEmpty() || !lastEvaluation.equals(evaluated) || !current.equals(assignment)) {
      changed = now;
    }
    firstSeen = firstSeen.or(() -> Optional.of(now));
    evaluated = lastEvaluation;
    assignment = current;
  }

  /// Each successor waits longer than the one before it, so that only one takes over.
  ///
  /// @param took the duration of the last evaluation
  boolean isStalled(int rank, Duration took, Instant now) {
    boolean isNew = !evaluated.isAfter(firstSeen.orElse(now));
    Duration allowed =
        interval
            .multipliedBy(isNew ? MISSED_AT_FIRST : MISSED)
            .plus(timeout)
            .plus(took.multipliedBy(2));
    Instant limit =
        now.minus(allowed.multipliedBy(1L << idleOwners)).minus(timeout.multipliedBy(rank));
    return changed.isBefore(limit) && evaluated.isBefore(limit);
  }
}
