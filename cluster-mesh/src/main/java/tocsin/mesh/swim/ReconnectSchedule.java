package tocsin.mesh.swim;

import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;

/// Schedules reconnection attempts to dead members and unused seed addresses: frequently while this
/// member is alone, and rarely afterwards.
final class ReconnectSchedule {
  private static final Duration FIRST = Duration.ofMillis(100);
  private static final int RARER = 5;

  private final long slowestNanos;
  private Set<String> seeds = Set.of();
  private long pauseNanos = FIRST.toNanos();
  private long deadAt;
  private long seedsAt;

  ReconnectSchedule(Duration slowest, long nowNanos) {
    this.slowestNanos = slowest.toNanos();
    this.deadAt = nowNanos;
    this.seedsAt = nowNanos;
  }

  /// Updates the seed addresses.
  void seeds(Set<String> addresses, long nowNanos) {
    if (!seeds.equals(addresses)) {
      seeds = Set.copyOf(addresses);
      pauseNanos = FIRST.toNanos();
      seedsAt = nowNanos;
    }
  }

  /// When [#missing] next has to be asked.
  long seedsAt() {
    return seedsAt;
  }

  boolean isTimeForTheDead(long nowNanos) {
    if (nowNanos < deadAt) {
      return false;
    }
    deadAt = nowNanos + slowestNanos;
    return true;
  }

  /// The addresses to try now.
  Set<String> missing(Claim self, Roster roster, long nowNanos) {
    if (nowNanos < seedsAt) {
      return Set.of();
    }
    pauseNanos = Math.min(2 * pauseNanos, slowestNanos);
    seedsAt = nowNanos + (roster.members() == 1 ? pauseNanos : RARER * slowestNanos);
    Set<String> missing = new TreeSet<>(seeds);
    missing.remove(self.address());
    roster.all().forEach(other -> missing.remove(other.claim().address()));
    return missing;
  }
}
