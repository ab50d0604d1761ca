package tocsin.storage.replication;

import tocsin.storage.head.SampleOrigin;
import tocsin.storage.replication.Protocol.Changes;
import tocsin.storage.replication.Protocol.Poll;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// This member's stream: the changes that some peer has not yet acknowledged, in memory.
/// Thread-safe.
final class ReplicationLog {
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition appended = lock.newCondition();
    private final Condition acknowledged = lock.newCondition();
    private final long streamId;
    private final ArrivalIndex arrivals;
    private final ReplicationSettings settings;
    private final ReplicationMetrics metrics;
    private final TreeMap<Long, Entry> entries = new TreeMap<>();
    private final Map<String, Follower> followers = new HashMap<>();
    private boolean closed;
    private long end;
    private long bytes;

    /// The position after the last change that a client waits for. Other changes wait for the next
    /// poll.
    private long urgentEnd;

    /// The largest position that any peer has acknowledged.
    private long replicatedEnd;

    private record Entry(Change change, boolean urgent, long nanos) {}

    /// A peer's position, and when it last made progress or had nothing to fetch.
    private record Follower(long position, long progressNanos) {}

    ReplicationLog(
            long streamId,
            ArrivalIndex arrivals,
            ReplicationSettings settings,
            ReplicationMetrics metrics) {
        this.streamId = streamId;
        this.arrivals = arrivals;
        this.settings = settings;
        this.metrics = metrics;
    }

    long streamId() {
        return streamId;
    }

    /// Keeps changes for these peers from now on.
    void retainFor(Set<String> peers) {
        lock.lock();
        try {
            followers.keySet().retainAll(peers);
            peers.forEach(
                    peer -> followers.putIfAbsent(peer, new Follower(end, System.nanoTime())));
            trim();
            acknowledged.signalAll();
        } finally {
            lock.unlock();
        }
    }

    void append(List<? extends Change> changes, boolean urgent) {
        lock.lock();
        try {
            for (Change change : changes) {
                entries.put(end++, new Entry(change, urgent, System.nanoTime()));
                bytes += change.bytes();
            }
            urgentEnd = urgent ? end : urgentEnd;
            trim();
            if (urgent || bytes > Protocol.PAGE_BYTES) {
                appended.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    private long start() {
        return end - entries.size();
    }

    private void trim() {
        long needed = end;
        for (Follower follower : followers.values()) {
            needed = Math.min(needed, follower.position());
        }
        while (start() < needed || bytes > settings.logBytes()) {
            bytes -= entries.pollFirstEntry().getValue().change().bytes();
        }
    }

    /// Waits until one peer has every urgent change, for as long as any peer is making progress.
    void awaitReplication() throws InterruptedException {
        lock.lock();
        try {
            long position = urgentEnd;
            while (replicatedEnd < position && !followers.isEmpty()) {
                long now = System.nanoTime();
                long idle =
                        followers.values().stream()
                                .mapToLong(follower -> now - follower.progressNanos())
                                .min()
                                .orElseThrow();
                long remaining = settings.peerTimeout().toNanos() - idle;
                if (remaining <= 0 || position <= start()) {
                    metrics.unreplicatedWrites.inc();
                    return;
                }
                acknowledged.awaitNanos(remaining);
            }
        } finally {
            lock.unlock();
        }
    }

    /// Answers a poll, after waiting up to the poll interval for an urgent change.
    Changes poll(Poll poll) throws IOException, InterruptedException {
        lock.lock();
        try {
            Follower follower = followers.get(poll.follower());
            if (follower == null) {
                throw new IOException(poll.follower() + " is not yet known as a member");
            }
            if (isAvailable(poll)) {
                acknowledge(poll, follower);
                long remaining = settings.pollInterval().toNanos();
                while (!closed && remaining > 0 && !hasNews(poll)) {
                    remaining = appended.awaitNanos(remaining);
                }
            }
            if (isAvailable(poll)) {
                return read(poll);
            }
            long position = Math.max(start(), replicatedEnd);
            followers.replace(poll.follower(), new Follower(position, System.nanoTime()));
            return new Changes(streamId, true, position, 0, arrivals.cursor(), List.of());
        } finally {
            lock.unlock();
        }
    }

    private boolean isAvailable(Poll poll) {
        return poll.streamId() == streamId && poll.position() >= start() && poll.position() <= end;
    }

    private boolean hasNews(Poll poll) {
        return poll.position() < (bytes > Protocol.PAGE_BYTES ? end : urgentEnd);
    }

    private void acknowledge(Poll poll, Follower before) {
        long now = System.nanoTime();
        if (poll.position() > before.position()) {
            for (Entry entry : entries.subMap(before.position(), poll.position()).values()) {
                if (entry.urgent()) {
                    metrics.lag.observe((now - entry.nanos()) / 1e9);
                }
            }
            replicatedEnd = Math.max(replicatedEnd, poll.position());
            acknowledged.signalAll();
        } else if (poll.position() < end) {
            return;
        }
        followers.put(poll.follower(), new Follower(poll.position(), now));
        trim();
    }

    private Changes read(Poll poll) {
        var changes = new ArrayList<Change>();
        long next = poll.position();
        long backlogMillis = 0;
        int size = 0;
        for (Entry entry : entries.tailMap(next).values()) {
            if (size >= Protocol.PAGE_BYTES) {
                backlogMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - entry.nanos());
                break;
            }
            next++;
            boolean recorded =
                    entry.change() instanceof Change.Samples samples
                            && samples.origin() == SampleOrigin.RECORDING_RULE;
            if (!recorded || poll.withRecorded()) {
                changes.add(entry.change());
                size += entry.change().bytes();
            }
        }
        return new Changes(streamId, false, next, backlogMillis, arrivals.cursor(), changes);
    }

    /// Ends all waiting.
    void close() {
        lock.lock();
        try {
            closed = true;
            retainFor(Set.of());
            appended.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
