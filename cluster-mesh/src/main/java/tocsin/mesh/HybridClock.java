package tocsin.mesh;

import java.util.concurrent.atomic.AtomicLong;
import tocsin.duration.Instants;
import tocsin.replica.Stamp;

/// A hybrid logical clock: monotonic, close to wall time and above every timestamp observed. All
/// maps of a member share it. Thread-safe.
///
/// Timestamps far in the future are counted but not followed, so that one bad clock does not
/// spread. After its own wall time was set back that far, it starts again from there.
///
/// See Kulkarni et al., *Logical Physical Clocks and Consistent Snapshots* (2014).
final class HybridClock {
  static final long FAR_AHEAD_MILLIS = 5_000;

  private final String member;
  private final AtomicLong last = new AtomicLong();

  HybridClock(String member) {
    this.member = member;
  }

  /// Returns a timestamp above all observed ones and above `over`.
  Stamp next(long wallMillis, long over) {
    long wall = Stamp.of(wallMillis, 0, member).hlc();
    long limit = Stamp.of(wallMillis + Instants.WRONG_CLOCK.toMillis(), 0, member).hlc();
    long next = last.updateAndGet(before -> before > limit ? wall : Math.max(before + 1, wall));
    return new Stamp(Math.max(next, over + 1), member);
  }

  /// Observes a timestamp, and returns whether it was close enough to follow.
  boolean observe(Stamp stamp, long wallMillis) {
    if (stamp.millis() > wallMillis + FAR_AHEAD_MILLIS) {
      return false;
    }
    last.accumulateAndGet(stamp.hlc(), Math::max);
    return true;
  }
}
