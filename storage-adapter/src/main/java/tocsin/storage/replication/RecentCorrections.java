package tocsin.storage.replication;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The newest changes of a stream that replace samples of alerts. A copy cannot fill a gap with
/// them, because it keeps the values that a member already has, and only a group's owner computes
/// these. Guarded by the lock of the [ReplicationLog].
final class RecentCorrections {
  /// They are sent in one response. This is enough for about 80,000 samples.
  private static final int MAX_BYTES = 4 * Protocol.PAGE_BYTES;

  private final TreeMap<Long, Change> byPosition = new TreeMap<>();

  /// Unlike the log's followers, it includes the peers that have left.
  private final Map<String, Long> acknowledged = new HashMap<>();

  private int bytes;

  /// Keeps a change if it is a correction.
  void observe(long position, Change change) {
    if (change instanceof Change.Samples samples && samples.isCorrection()) {
      byPosition.put(position, change);
      bytes += change.bytes();
      while (bytes > MAX_BYTES) {
        bytes -= byPosition.pollFirstEntry().getValue().bytes();
      }
    }
  }

  void acknowledge(String peer, long position) {
    acknowledged.put(peer, position);
  }

  /// Those that a peer has not stored, and skips by continuing at a position.
  List<Change> missedBy(String peer, long next) {
    long from = Math.min(next, acknowledged.getOrDefault(peer, 0L));
    return List.copyOf(byPosition.subMap(from, next).values());
  }
}
