package tocsin.storage.head;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import tocsin.storage.chunk.Chunk;

/// The timestamps that one batch accepts. They are fixed when it begins, so a sample far ahead does
/// not cause the others to be rejected. Confined to its batch.
public final class Window {
  private static final long BRIDGED_MILLIS = Duration.ofMinutes(5).toMillis();

  private final Bounds bounds;
  private final long chunkRangeMillis;
  private final long lateWindowMillis;
  private final boolean isFed;

  /// If one of the member's own series ends after this, its clock was ahead. New samples are then
  /// stored out of order, or the series would stall until that time. The lookback period covers
  /// smaller steps.
  private final long latestEnd;

  private boolean open;
  private boolean merging;
  private long oldestInOrder;
  private long oldestLate;
  private long first = Long.MAX_VALUE;
  private long last = Long.MIN_VALUE;
  private final List<Sealed> sealed = new ArrayList<>();

  /// A chunk that was sealed during the batch.
  record Sealed(MemSeries series, Chunk chunk) {}

  private Window(
      Bounds bounds, long notBefore, long lateWindowMillis, boolean isFed, long latestEnd) {
    this.bounds = bounds;
    this.chunkRangeMillis = bounds.chunkRangeMillis();
    this.lateWindowMillis = lateWindowMillis;
    this.oldestInOrder = notBefore;
    this.isFed = isFed;
    this.latestEnd = latestEnd;
  }

  /// A window for a client's samples.
  static Window fed(Bounds bounds, long newest, long notBefore, long lateWindowMillis) {
    var window = new Window(bounds, notBefore, lateWindowMillis, true, Long.MAX_VALUE);
    if (newest != Long.MIN_VALUE) {
      window.begin(newest);
    }
    return window;
  }

  /// A window for the samples that this member produces at `now`.
  static Window own(Bounds bounds, long newest, long notBefore, long lateWindowMillis, long now) {
    long latestEnd = now + BRIDGED_MILLIS;
    var window = new Window(bounds, notBefore, lateWindowMillis, false, latestEnd);
    if (newest != Long.MIN_VALUE) {
      window.begin(newest);
    }
    return window;
  }

  /// A window for replay. The WAL does not record origins, so the first client afterwards sets the
  /// bound.
  static Window replay(Bounds bounds, long notBefore, long oldestLate) {
    var window = new Window(bounds, notBefore, Long.MAX_VALUE, false, Long.MAX_VALUE);
    window.oldestLate = oldestLate;
    window.open = true;
    return window;
  }

  /// A window that accepts a peer's samples of any age and in any order.
  static Window replicated(Bounds bounds, boolean fromClient) {
    var window = new Window(bounds, bounds.notBefore(), Long.MAX_VALUE, fromClient, Long.MAX_VALUE);
    window.oldestLate = Long.MIN_VALUE;
    window.open = true;
    return window.merging();
  }

  /// Makes this window accept samples behind the end of their series, if they are within its
  /// bounds.
  Window merging() {
    merging = true;
    return this;
  }

  /// Whether a peer's chunk may be merged into the chunks. Call it with the series locked.
  boolean merges(long timestamp) {
    return merging && timestamp >= headStart();
  }

  /// The current start of the ranges whose chunks may still change.
  long headStart() {
    return bounds.notBefore();
  }

  /// Whether the out-of-order window would accept this sample for a closed range, so that it stays
  /// in [LateSamples] until the next block is written.
  boolean keepsOutsideChunks(long timestamp) {
    return timestamp < oldestInOrder
        && timestamp < headStart()
        && lateWindowMillis > 0
        && timestamp >= oldestLate;
  }

  /// The smallest timestamp stored so far; `Long.MAX_VALUE` if there is none.
  long oldest() {
    return first;
  }

  /// The first sample of an empty head sets the window.
  private void begin(long newest) {
    open = true;
    if (isFed) {
      oldestInOrder = Math.max(oldestInOrder, newest - chunkRangeMillis / 2);
    }
    oldestLate = newest - lateWindowMillis;
  }

  /// Classifies a timestamp, given the last one of its series.
  AppendResult judge(long timestamp, long lastOfSeries, boolean hasSamples) {
    expect(timestamp);
    if (timestamp >= oldestInOrder && timestamp > lastOfSeries) {
      // Since the batch began, the range may have been closed to be written to a block.
      return timestamp >= bounds.notBefore() ? AppendResult.STORED : AppendResult.STORED_LATE;
    }
    if (timestamp == lastOfSeries && hasSamples) {
      return AppendResult.DUPLICATE;
    }
    if ((merging || lastOfSeries > latestEnd) && timestamp >= oldestInOrder) {
      return AppendResult.STORED_LATE;
    }
    if (lateWindowMillis == 0) {
      return timestamp < oldestInOrder ? AppendResult.OUT_OF_BOUNDS : AppendResult.OUT_OF_ORDER;
    }
    return timestamp >= oldestLate ? AppendResult.STORED_LATE : AppendResult.TOO_OLD;
  }

  /// Announces the next sample, which sets the window if the head is empty.
  void expect(long timestamp) {
    if (!open) {
      begin(timestamp);
    }
  }

  /// Whether a time is new enough for a sample in order.
  boolean takesInOrder(long timestamp) {
    return open && timestamp >= oldestInOrder;
  }

  void took(long timestamp) {
    bounds.revisions().changed(timestamp);
    first = Math.min(first, timestamp);
    last = Math.max(last, timestamp);
  }

  /// Queues a sealed chunk to be moved off the heap.
  void sealed(MemSeries series, Chunk chunk) {
    sealed.add(new Sealed(series, chunk));
  }

  List<Sealed> sealed() {
    return sealed;
  }

  /// The end of the block range that contains a timestamp.
  long rangeEnd(long timestamp) {
    return (Math.floorDiv(timestamp, chunkRangeMillis) + 1) * chunkRangeMillis;
  }

  /// Extends the head's bounds by the samples stored.
  public void close() {
    if (last != Long.MIN_VALUE) {
      bounds.took(first, last, isFed);
      first = Long.MAX_VALUE;
      last = Long.MIN_VALUE;
    }
  }
}
