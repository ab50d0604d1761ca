package tocsin.storage.ha;

import java.time.Instant;
import java.util.Comparator;

/// The replica of a pair whose samples are stored. Of two elections, the greater one holds.
///
/// @param epoch increases with each failover
/// @param lastSeen the newest timestamp that a member has received from the replica. It increases
///   with each heartbeat, by at least a millisecond
public record Election(long epoch, String replica, Instant lastSeen)
    implements Comparable<Election> {
  private static final Comparator<Election> ORDER =
      Comparator.comparingLong(Election::epoch)
          .thenComparing(Election::replica, Comparator.reverseOrder())
          .thenComparing(Election::lastSeen);

  @Override
  public int compareTo(Election other) {
    return ORDER.compare(this, other);
  }
}
