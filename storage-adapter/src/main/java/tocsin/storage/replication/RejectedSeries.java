package tocsin.storage.replication;

import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.storage.head.HeadReplica;

/// Remembers that this member rejected series which a peer has. Its saved cursors then stand still,
/// so that a later copy fetches everything since. Thread-safe.
final class RejectedSeries {
  private final HeadReplica head;
  private volatile @Nullable Labels last;

  RejectedSeries(HeadReplica head) {
    this.head = head;
  }

  void add(Labels labels) {
    last = labels;
  }

  /// Whether series are missing for lack of capacity, including stored ones.
  boolean exist() {
    return last != null || head.isPartial();
  }

  /// Once there is room again, calls `requestCopy` and forgets the rejections. Must not overlap a
  /// copy.
  void retryIfRoom(Runnable requestCopy) {
    Labels labels = last;
    if (labels != null && !head.isPartial() && head.hasRoomFor(labels)) {
      requestCopy.run();
      last = null;
    }
  }
}
