package tocsin.rules.group;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/// A pause of a rule whose whole result did not fit into memory twice in a row. Computing it again
/// at once would take CPU time from paging. The pause grows with the time that was wasted, so a
/// cheap rule misses no evaluation.
///
/// @param until the first evaluation time at which the rule runs again
public record MemoryBackoff(Instant since, Instant until) {
  /// The length of the pause, as a multiple of the failed evaluation's duration.
  private static final int FACTOR = 100;

  /// Below the default interval, so that a rule with that interval is never skipped. Higher delays
  /// a rule's pages once it fits again; lower wastes more CPU time until then.
  private static final Duration MAX = Duration.ofSeconds(45);

  /// A first failure causes no pause, because other work may have held the memory for a moment.
  static MemoryBackoff first(Instant slot) {
    return new MemoryBackoff(slot, slot);
  }

  static MemoryBackoff repeated(Instant slot, Duration took) {
    return new MemoryBackoff(
        slot, slot.plus(Collections.min(List.of(took.multipliedBy(FACTOR), MAX))));
  }

  /// Whether the failure has happened twice in a row.
  public boolean isRepeated() {
    return until.isAfter(since);
  }

  /// Whether the evaluation for this time is skipped.
  public boolean covers(Instant slot) {
    return slot.isAfter(since) && slot.isBefore(until);
  }
}
