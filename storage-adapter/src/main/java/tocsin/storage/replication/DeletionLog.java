package tocsin.storage.replication;

import tocsin.storage.block.BlockMeta;
import tocsin.storage.codec.ByteIn;
import tocsin.storage.local.LocalStore;

import java.io.IOException;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/// The deletions that this store has applied, kept for absent peers until their range leaves the
/// retention period. Members exchange them before each copy, so no copy restores deleted samples.
final class DeletionLog {
    private static final int MAX_ENTRIES = 50_000;
    private final ReentrantLock lock = new ReentrantLock();
    private final StateFile file;
    private final LocalStore store;
    private final InstantSource clock;
    private volatile List<DeleteRequest> applied;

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
                        .reduce(
                                clock.millis() - store.replica().settings().retention().toMillis(),
                                Math::min);
        return applied.stream().filter(request -> request.to() >= oldest).toList();
    }

    void checkCapacity() throws IOException {
        if (all().size() >= MAX_ENTRIES) {
            throw new IOException(
                    "the limit of "
                            + MAX_ENTRIES
                            + " deletions within the retention period is reached");
        }
    }

    /// Applies and records deletions, and returns the number of series affected.
    int apply(List<DeleteRequest> requests) throws IOException {
        if (requests.isEmpty()) {
            return 0;
        }
        lock.lock();
        try {
            int series = 0;
            for (DeleteRequest request : requests) {
                series += store.delete(request.matchers(), request.from(), request.to());
            }
            applied = Stream.concat(all().stream(), requests.stream()).distinct().toList();
            file.write(out -> Lists.write(out, applied, DeleteRequest::write));
            return series;
        } finally {
            lock.unlock();
        }
    }

    /// Applies those of a peer's deletions that are new here.
    void merge(List<DeleteRequest> requests) throws IOException {
        apply(without(requests, applied));
    }

    /// Repeats the deletions made after `before` was read, for samples that were in transit.
    void repeatSince(List<DeleteRequest> before) throws IOException {
        apply(without(all(), before));
    }

    private static List<DeleteRequest> without(
            List<DeleteRequest> requests, List<DeleteRequest> known) {
        var excluded = new HashSet<>(known);
        return requests.stream().filter(request -> !excluded.contains(request)).toList();
    }
}
