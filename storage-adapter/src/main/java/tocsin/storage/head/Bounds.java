package tocsin.storage.head;

import java.util.concurrent.atomic.AtomicLong;

/// The time range that the head holds and accepts. Each batch uses a [Window] of it.
///
/// Prometheus rejects samples more than half a block range behind its newest sample. Here only
/// clients' samples move that bound. A member's own metrics and rule results are always current,
/// and would cause the backlog of a disconnected sender to be rejected. The head waits for senders
/// for up to `MAX_LAG_RANGES` block ranges.
public final class Bounds {
  private static final int MAX_LAG_RANGES = 6;

  private final long chunkRangeMillis;
  private final long lateWindowMillis;
  private final AtomicLong newest = new AtomicLong(Long.MIN_VALUE);
  private final AtomicLong newestFed = new AtomicLong(Long.MIN_VALUE);
  private final AtomicLong oldest = new AtomicLong(Long.MAX_VALUE);
  private final Revisions revisions = new Revisions();
  private volatile long notBefore = Long.MIN_VALUE;

  /// Creates bounds that initially accept any timestamp.
  ///
  /// @param chunkRangeMillis chunks end at multiples of it
  /// @param lateWindowMillis the out-of-order window; 0 for none
  public Bounds(long chunkRangeMillis, long lateWindowMillis) {
    this.chunkRangeMillis = chunkRangeMillis;
    this.lateWindowMillis = lateWindowMillis;
  }

  /// Chunks end at multiples of this.
  public long chunkRangeMillis() {
    return chunkRangeMillis;
  }

  /// The newest timestamp; `Long.MIN_VALUE` if the head is empty.
  public long newest() {
    return newest.get();
  }

  /// The head's current time. Ranges that ended half a range before it are complete.
  ///
  /// @param now later samples come from a clock that was ahead, and are ignored
  public long front(long now) {
    long all = Math.min(newest.get(), now);
    long maxLag = MAX_LAG_RANGES * chunkRangeMillis;
    return all == Long.MIN_VALUE ? all : Math.max(newestFed.get(), all - maxLag);
  }

  /// The oldest timestamp; `Long.MAX_VALUE` if the head is empty.
  public long oldest() {
    return oldest.get();
  }

  /// Whether it may hold samples in a range.
  public boolean overlap(long fromExclusive, long toInclusive) {
    return newest.get() > fromExclusive && oldest.get() <= toInclusive;
  }

  /// The oldest timestamp accepted in order. Older samples are in blocks or expired.
  public long notBefore() {
    return notBefore;
  }

  /// Stops accepting in-order samples before a time, without dropping any.
  public void refuseBefore(long timestamp) {
    notBefore = Math.max(notBefore, timestamp);
  }

  /// Records that the samples before a time were dropped.
  public void forgetBefore(long timestamp) {
    notBefore = Math.max(notBefore, timestamp);
    oldest.accumulateAndGet(timestamp, Math::max);
  }

  Revisions revisions() {
    return revisions;
  }

  /// Extends the bounds; `fed` is true for clients' samples.
  void took(long first, long last, boolean fed) {
    newest.accumulateAndGet(last, Math::max);
    if (fed) {
      newestFed.accumulateAndGet(last, Math::max);
    }
    oldest.accumulateAndGet(first, Math::min);
  }

  /// Returns the window for a client's batch.
  public Window window() {
    return Window.fed(this, newestFed.get(), notBefore, lateWindowMillis);
  }

  /// Returns the window for this member's own samples, which do not move the clients' bound.
  public Window own(long now) {
    return Window.own(this, newest.get(), notBefore, lateWindowMillis, now);
  }

  /// Returns the window for WAL replay. It accepts any order, but nothing that is already in
  /// blocks.
  public Window replay() {
    return Window.replay(this, notBefore, notBefore);
  }

  /// Returns the window for replaying the out-of-order WAL.
  public Window replayLate() {
    return Window.replay(this, Long.MAX_VALUE, Long.MIN_VALUE);
  }
}
