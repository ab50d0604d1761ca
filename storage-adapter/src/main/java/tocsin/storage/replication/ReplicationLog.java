package tocsin.storage.replication;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import tocsin.loop.BlockingScheduler;
import tocsin.storage.head.SampleOrigin;
import tocsin.storage.replication.Protocol.Changes;
import tocsin.storage.replication.Protocol.Poll;

/// This member's stream: the changes that some peer has not yet acknowledged, in memory.
/// Thread-safe.
final class ReplicationLog {
  /// The first position of a write that added no change.
  static final long NO_CHANGES = Long.MAX_VALUE;

  private final ReentrantLock lock = new ReentrantLock();
  private final Signal appended = new Signal();
  private final Signal acknowledged = new Signal();
  private final long streamId;
  private final ArrivalIndex arrivals;
  private final BlockingScheduler scheduler;
  private final ReplicationSettings settings;
  private final ReplicationMetrics metrics;
  private final TreeMap<Long, Entry> entries = new TreeMap<>();
  private final Map<String, Follower> followers = new HashMap<>();
  private final Set<String> polledBy = new HashSet<>();
  private final RecentCorrections corrections = new RecentCorrections();
  private boolean closed;
  private long end;
  private long bytes;

  /// Whether this member should have a peer, or has had one. If not, nobody expects a second copy.
  private boolean clustered;

  /// The position after the last change that a client waits for. Other changes wait for the next
  /// poll.
  private long urgentEnd;

  /// The largest position that any peer has acknowledged.
  private long replicatedEnd;

  private record Entry(Change change, boolean urgent, long nanos) {}

  /// A peer that has stored the changes in `[storedFrom, position)`.
  ///
  /// @param progressNanos when it last made progress or had nothing to fetch
  private record Follower(long storedFrom, long position, long progressNanos) {}

  /// A condition of the lock that waits in the scheduler's time.
  private final class Signal {
    private CompletableFuture<Boolean> next = new CompletableFuture<>();

    void signalAll() {
      next.complete(true);
      next = new CompletableFuture<>();
    }

    void await(long nanos) throws InterruptedException {
      CompletableFuture<Boolean> event = next;
      lock.unlock();
      try {
        scheduler.await(event, Duration.ofNanos(nanos));
      } finally {
        lock.lock();
      }
    }
  }

  ReplicationLog(
      long streamId,
      LocalReplica local,
      boolean peersExpected,
      ReplicationSettings settings,
      ReplicationMetrics metrics) {
    this.streamId = streamId;
    this.arrivals = local.arrivals();
    this.scheduler = local.scheduler();
    this.settings = settings;
    this.metrics = metrics;
    clustered = peersExpected || local.progress().hadPeers();
  }

  long streamId() {
    return streamId;
  }

  /// Keeps changes for these peers from now on.
  void retainFor(Set<String> peers) {
    lock.lock();
    try {
      clustered |= !peers.isEmpty();
      followers.keySet().retainAll(peers);
      polledBy.retainAll(peers);
      peers.forEach(
          peer -> followers.putIfAbsent(peer, new Follower(end, end, scheduler.monotonicNanos())));
      trim();
      acknowledged.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /// Whether this many live peers have begun to fetch the changes.
  boolean isFollowedBy(int peers) {
    lock.lock();
    try {
      return polledBy.size() >= peers;
    } finally {
      lock.unlock();
    }
  }

  /// Returns the position of the first of these changes.
  long append(List<? extends Change> changes, boolean urgent) {
    lock.lock();
    try {
      long first = end;
      for (Change change : changes) {
        // Alone, this member may lack samples, and its results must not replace others.
        if (!followers.isEmpty()) {
          corrections.observe(end, change);
        }
        entries.put(end++, new Entry(change, urgent, scheduler.monotonicNanos()));
        bytes += change.bytes();
      }
      urgentEnd = urgent ? end : urgentEnd;
      trim();
      if (urgent || bytes > Protocol.PAGE_BYTES) {
        appended.signalAll();
      }
      return first;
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

  /// Waits until one peer has stored every urgent change from `first` on, for as long as a peer
  /// that still can is making progress. Otherwise it counts the write as unreplicated.
  ///
  /// @param first where the write begins. A write with [#NO_CHANGES] waits too, because its samples
  ///   may be those of a write that is still waiting
  void awaitReplication(long first) throws InterruptedException {
    lock.lock();
    try {
      long position = urgentEnd;
      while (true) {
        long now = scheduler.monotonicNanos();
        long remaining = 0;
        for (Follower follower : followers.values()) {
          if (follower.storedFrom() > first) {
            continue;
          }
          if (follower.position() >= position) {
            return;
          }
          long idle = now - follower.progressNanos();
          remaining = Math.max(remaining, settings.peerTimeout().toNanos() - idle);
        }
        if (remaining == 0 || position <= start()) {
          if (clustered) {
            metrics.unreplicatedWrites.inc();
          }
          return;
        }
        acknowledged.await(remaining);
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
      polledBy.add(poll.follower());
      if (isAvailable(poll)) {
        acknowledge(poll, follower);
        awaitNews(poll);
      }
      if (isAvailable(poll)) {
        return read(poll);
      }
      long position = Math.max(start(), replicatedEnd);
      followers.replace(
          poll.follower(), new Follower(position, position, scheduler.monotonicNanos()));
      acknowledged.signalAll();
      return new Changes(
          streamId,
          true,
          position,
          0,
          arrivals.cursor(),
          corrections.missedBy(poll.follower(), position),
          arrivals.sources());
    } finally {
      lock.unlock();
    }
  }

  private void awaitNews(Poll poll) throws InterruptedException {
    long remaining = settings.pollInterval().toNanos();
    long deadline = scheduler.monotonicNanos() + remaining;
    while (!closed && remaining > 0 && !hasNews(poll)) {
      appended.await(remaining);
      remaining = deadline - scheduler.monotonicNanos();
    }
  }

  private boolean isAvailable(Poll poll) {
    return poll.streamId() == streamId && poll.position() >= start() && poll.position() <= end;
  }

  private boolean hasNews(Poll poll) {
    return poll.position() < (bytes > Protocol.PAGE_BYTES ? end : urgentEnd);
  }

  private void acknowledge(Poll poll, Follower before) {
    long now = scheduler.monotonicNanos();
    corrections.acknowledge(poll.follower(), poll.position());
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
    long storedFrom = Math.max(before.storedFrom(), poll.storedFrom());
    followers.put(poll.follower(), new Follower(storedFrom, poll.position(), now));
    trim();
  }

  private Changes read(Poll poll) {
    var changes = new ArrayList<Change>();
    long next = poll.position();
    long backlogMillis = 0;
    int size = 0;
    for (Entry entry : entries.tailMap(next).values()) {
      if (size >= Protocol.PAGE_BYTES) {
        backlogMillis = TimeUnit.NANOSECONDS.toMillis(scheduler.monotonicNanos() - entry.nanos());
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
    return new Changes(
        streamId, false, next, backlogMillis, arrivals.cursor(), changes, arrivals.sources());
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
