package tocsin.storage.replication;

import java.io.IOException;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.Stream;
import tocsin.storage.block.BlockMeta;
import tocsin.storage.codec.ByteIn;
import tocsin.storage.local.LocalStore;

/// The deletions that this store has applied, kept for absent peers until their range leaves the
/// retention period. Thread-safe.
final class DeletionLog {
  private static final int MAX_ENTRIES = 50_000;
  private final ReadWriteLock lock = new ReentrantReadWriteLock();
  private final StateFile file;
  private final LocalStore store;
  private final InstantSource clock;
  private volatile List<DeleteRequest> applied;

  /// Adds copied samples to the store.
  interface Write {
    void run() throws IOException;
  }

  DeletionLog(StateFile file, LocalStore store, InstantSource clock) throws IOException {
    this.file = file;
    this.store = store;
    this.clock = clock;
    Optional<ByteIn> saved = file.read();
    applied = saved.isPresent() ? Lists.read(saved.get(), DeleteRequest::read) : List.of();
  }

  List<DeleteRequest> all() {
    // Retention removes whole blocks, so samples can outlive it.
    long oldest =
        store.blocks().stream()
            .mapToLong(BlockMeta::minTime)
            .reduce(clock.millis() - store.retention().time().toMillis(), Math::min);
    return applied.stream().filter(request -> request.to() >= oldest).toList();
  }

  void checkCapacity() throws IOException {
    if (all().size() >= MAX_ENTRIES) {
      throw new IOException(
          "the limit of " + MAX_ENTRIES + " deletions within the retention period is reached");
    }
  }

  /// Applies and records deletions, and returns the number of series affected.
  int apply(List<DeleteRequest> requests) throws IOException {
    if (requests.isEmpty()) {
      return 0;
    }
    lock.writeLock().lock();
    try {
      int series = 0;
      for (DeleteRequest request : requests) {
        series += store.delete(request.matchers(), request.from(), request.to());
      }
      applied = Stream.concat(all().stream(), requests.stream()).distinct().toList();
      file.write(out -> Lists.write(out, applied, DeleteRequest::write));
      return series;
    } finally {
      lock.writeLock().unlock();
    }
  }

  /// Applies those of a peer's deletions that are new here.
  void merge(List<DeleteRequest> requests) throws IOException {
    var known = new HashSet<>(applied);
    apply(requests.stream().filter(request -> !known.contains(request)).toList());
  }

  /// Runs a write if `known` has every deletion, and returns whether it did. New deletions wait for
  /// it.
  boolean writeIfCoveredBy(Set<DeleteRequest> known, Write write) throws IOException {
    lock.readLock().lock();
    try {
      if (!known.containsAll(all())) {
        return false;
      }
      write.run();
      return true;
    } finally {
      lock.readLock().unlock();
    }
  }
}
