package tocsin.storage.replication;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import tocsin.storage.codec.ByteIn;
import tocsin.storage.local.LocalStore;

/// What this member has copied from its peers, and which of their blocks it still needs.
/// Thread-safe.
final class CopyProgress {
  private static final int MAX_CURSORS = 256;
  private final ReentrantLock saving = new ReentrantLock();
  private final StateFile file;
  private final LocalStore store;
  private final Map<String, Cursor> cursors = new ConcurrentHashMap<>();

  /// Like [#cursors], but only for the series that fit into this member. Neither saved nor shared.
  private final Map<String, Cursor> admitted = new ConcurrentHashMap<>();

  private final Set<String> neededSources = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean needsSnapshot = new AtomicBoolean();
  private final boolean hadPeers;

  CopyProgress(StateFile file, LocalStore store) throws IOException {
    this.file = file;
    this.store = store;
    ByteIn in = file.read().orElse(null);
    hadPeers = in != null;
    if (in == null) {
      return;
    }
    neededSources.addAll(Lists.read(in, ByteIn::text));
    if (store.replica().startedFromSnapshot()) {
      cursors.putAll(Cursor.readAll(in));
      admitted.putAll(cursors);
    } else {
      // The cursors may count copied chunks that were lost with the snapshot.
      Files.delete(file.path());
    }
  }

  /// Whether an earlier process of this member copied from a peer.
  boolean hadPeers() {
    return hadPeers;
  }

  /// This member has everything that the peer had received by the returned point, except rejected
  /// series.
  Cursor cursor(String peer) {
    return admitted.getOrDefault(peer, Cursor.NONE);
  }

  /// Up to these points, it has every series.
  Map<String, Cursor> cursors() {
    return new HashMap<>(cursors);
  }

  /// @param hasAllSeries false while series are rejected
  void advance(Map<String, Cursor> reached, boolean hasAllSeries) {
    reached.forEach((peer, cursor) -> advance(admitted, peer, cursor));
    if (hasAllSeries) {
      reached.forEach((peer, cursor) -> advance(cursors, peer, cursor));
    }
  }

  /// Makes the next copies start from before the first rejection.
  void includeRejected() {
    admitted.putAll(cursors);
    admitted.keySet().retainAll(cursors.keySet());
  }

  private static void advance(Map<String, Cursor> cursors, String peer, Cursor cursor) {
    cursors.merge(
        peer,
        cursor,
        (known, _) ->
            known.storeId() == cursor.storeId() && known.time() > cursor.time() ? known : cursor);
    if (cursors.size() > MAX_CURSORS) {
      cursors
          .values()
          .remove(Collections.min(cursors.values(), Comparator.comparingLong(Cursor::time)));
    }
  }

  /// The modifiable set of block sources that may hold samples which this member missed.
  Set<String> neededSources() {
    return neededSources;
  }

  /// Notes that the head has chunks that are not in the WAL.
  void headChanged() {
    needsSnapshot.set(true);
  }

  /// Persists the samples, and then the cursors that count them.
  void save() throws IOException {
    saving.lock();
    try {
      Map<String, Cursor> reached = cursors();
      if (reached.isEmpty()) {
        return;
      }
      if (needsSnapshot.getAndSet(false) && !store.replica().snapshotHead()) {
        needsSnapshot.set(true);
        return;
      }
      store.sync();
      file.write(out -> {
        Lists.writeTexts(out, List.copyOf(neededSources));
        Cursor.writeAll(reached, out);
      });
    } finally {
      saving.unlock();
    }
  }
}
