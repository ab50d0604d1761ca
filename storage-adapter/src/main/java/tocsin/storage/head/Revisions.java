package tocsin.storage.head;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;

/// Remembers how far back the samples of a store have changed, so that rules can keep what they
/// read earlier. It does not distinguish series: a late sample makes every rule read from its time
/// again, which costs only time. Thread-safe.
///
/// A writer reports a change once it is readable, and a reader takes the revision before it reads.
final class Revisions {
  /// Timestamps are rounded down to this, so that most revisions replace the previous entry.
  private static final long GRAIN_MILLIS = 5_000;

  /// Enough for a rule that runs once a day. An older revision gets an earlier timestamp.
  private static final int MAX_ENTRIES = 20_000;

  private final ReentrantLock lock = new ReentrantLock();

  /// The oldest change that has no revision yet.
  private final AtomicLong pending = new AtomicLong(Long.MAX_VALUE);

  /// For a revision, the oldest change in it and all later ones. The values ascend.
  private final NavigableMap<Long, Long> oldest = new TreeMap<>();

  private final AtomicLong moves = new AtomicLong();
  private long current;
  private long expiredIn = Long.MIN_VALUE;
  private long expiredBefore = Long.MIN_VALUE;

  /// Reports that samples at or after a timestamp were added, replaced or deleted.
  void changed(long timestamp) {
    if (timestamp < pending.get()) {
      pending.accumulateAndGet(timestamp, Math::min);
    }
  }

  /// Reports that samples before a timestamp were removed.
  void expired(long timestamp) {
    lock.lock();
    try {
      expiredIn = ++current;
      expiredBefore = Math.max(expiredBefore, timestamp);
    } finally {
      lock.unlock();
    }
  }

  /// Reports that the head is about to drop samples which new blocks hold. They do not change, but
  /// a selection without those blocks will miss them.
  void moving() {
    moves.incrementAndGet();
  }

  /// How often samples have moved.
  long moves() {
    return moves.get();
  }

  /// See [tocsin.promql.source.SeriesSource#revision].
  long current() {
    lock.lock();
    try {
      long changed = pending.getAndSet(Long.MAX_VALUE);
      if (changed != Long.MAX_VALUE) {
        long rounded = changed - Math.floorMod(changed, GRAIN_MILLIS);
        add(rounded > changed ? Long.MIN_VALUE : rounded);
      }
      return current;
    } finally {
      lock.unlock();
    }
  }

  private void add(long timestamp) {
    while (!oldest.isEmpty() && oldest.lastEntry().getValue() >= timestamp) {
      oldest.pollLastEntry();
    }
    oldest.put(++current, timestamp);
    if (oldest.size() > MAX_ENTRIES) {
      long first = oldest.pollFirstEntry().getValue();
      oldest.put(oldest.firstKey(), first);
    }
  }

  /// See [tocsin.promql.source.SeriesSource#oldestChange].
  long oldestChange(long revision, long fromExclusive) {
    lock.lock();
    try {
      if (revision < expiredIn && fromExclusive < expiredBefore) {
        return Long.MIN_VALUE;
      }
      Map.Entry<Long, Long> next = oldest.higherEntry(revision);
      return Math.min(pending.get(), next == null ? Long.MAX_VALUE : next.getValue());
    } finally {
      lock.unlock();
    }
  }
}
