package tocsin.storage.head;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.promql.source.SeriesSource.Series;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.FloatHistogram;
import tocsin.promql.value.SampleBuffer;
import tocsin.promql.value.StaleMarker;
import tocsin.storage.chunk.Chunk;
import tocsin.storage.chunk.ChunkedSeries;
import tocsin.storage.chunk.Encoding;
import tocsin.storage.chunk.IntHistogram;
import tocsin.storage.chunk.OpenChunk;
import tocsin.storage.chunk.OpenFloatHistogram;
import tocsin.storage.chunk.OpenHistogram;
import tocsin.storage.chunk.OpenXor;
import tocsin.storage.chunk.Recode;
import tocsin.storage.codec.CorruptDataException;

/// One series of the head: sealed chunks, an open chunk and out-of-order samples.
///
/// Out-of-order samples and replacements wait in [LateSamples] until [#foldLate] moves them into
/// the chunks, so that a reordered backlog does not rewrite a chunk for each sample.
///
/// Readers decode outside the lock: sealed chunks are immutable, and the open chunk is copied.
public final class MemSeries extends SpinLocked implements Series, ChunkedSeries {
  private static final Chunk[] NONE = {};

  private final Labels labels;
  private final long hash;
  private final int id;

  private Chunk[] sealed = NONE;
  private @Nullable OpenChunk open;
  private @Nullable LateSamples late;
  private @Nullable RecentSamples recent;
  private long endsAt;
  private boolean gone;

  /// The bytes reserved for this series, and the part of them that is for histograms. Guarded by
  /// the lock.
  int reservedBytes;

  int histogramBytes;

  /// The bytes reserved for out-of-order samples, in addition. Guarded by the lock.
  private int lateBytes;

  /// Whether the newest samples may come from a peer that evaluates the same rule.
  volatile boolean writtenByPeer;

  volatile boolean isOwn; // written by rules or the self-scrape

  /// Whether a rule has written it, and has not ended it with a stale marker.
  volatile boolean isRecorded;

  /// Whether the newest samples may come from a client.
  volatile boolean isSent;

  /// The mutable contents, valid only while the lock is held.
  record State(Chunk[] sealed, @Nullable OpenChunk open, @Nullable LateSamples late, long endsAt) {}

  MemSeries(int id, Labels labels, long hash) {
    this.id = id;
    this.labels = labels;
    this.hash = hash;
  }

  @Override
  public Labels labels() {
    return labels;
  }

  /// The id of the series in the WAL.
  public int id() {
    return id;
  }

  long hash() {
    return hash;
  }

  /// Appends a float, given as its bits. An exact duplicate of any age is accepted, because senders
  /// retry.
  public AppendResult append(long timestamp, long bits, Window window) {
    AppendResult verdict = appendFloat(timestamp, bits, window);
    return isRejected(verdict) && holds(timestamp, bits, null) ? AppendResult.SAME : verdict;
  }

  /// Whether the series has exactly this sample.
  ///
  /// @param histogram an integer or float histogram; null for a float
  boolean holds(long timestamp, long bits, @Nullable Object histogram) {
    return contents(timestamp - 1, timestamp).compare(timestamp, bits, histogram)
        == AppendResult.SAME;
  }

  private static boolean isRejected(AppendResult verdict) {
    return !verdict.isStored() && verdict != AppendResult.SERIES_GONE;
  }

  private AppendResult appendFloat(long timestamp, long bits, Window window) {
    lock();
    try {
      OpenChunk end = open;
      if (bits == StaleMarker.BITS && end instanceof OpenHistogram) {
        return appendLocked(timestamp, Histograms.STALE_INTEGERS, window);
      }
      if (bits == StaleMarker.BITS && end instanceof OpenFloatHistogram) {
        return appendLocked(timestamp, Histograms.STALE_FLOATS, window);
      }
      AppendResult verdict = judge(timestamp, window);
      return switch (verdict) {
        case STORED -> {
          appendableChunk(timestamp, window).append(timestamp, bits);
          recent = recent != null && recent.add(timestamp, bits) ? recent : null;
          window.took(timestamp);
          yield verdict;
        }
        case DUPLICATE ->
            late == null && end instanceof OpenXor xor && xor.lastBits() == bits
                ? AppendResult.SAME
                : verdict;
        case STORED_LATE -> insertLate(timestamp, bits, null, window);
        default -> verdict;
      };
    } finally {
      unlock();
    }
  }

  /// Adds a histogram with integer counts.
  public AppendResult append(long timestamp, IntHistogram histogram, Window window) {
    AppendResult verdict = readLocked(() -> appendLocked(timestamp, histogram, window));
    return isRejected(verdict) && holds(timestamp, 0, histogram) ? AppendResult.SAME : verdict;
  }

  /// Adds a histogram with float counts.
  public AppendResult append(long timestamp, FloatHistogram histogram, Window window) {
    AppendResult verdict = readLocked(() -> appendLocked(timestamp, histogram, window));
    return isRejected(verdict) && holds(timestamp, 0, histogram) ? AppendResult.SAME : verdict;
  }

  private AppendResult appendLocked(long timestamp, IntHistogram histogram, Window window) {
    AppendResult verdict = judge(timestamp, window);
    return switch (verdict) {
      case STORED -> {
        grow(Histograms.grown(open, timestamp, histogram, endsAt), timestamp, window);
        window.took(timestamp);
        yield verdict;
      }
      case STORED_LATE -> insertLate(timestamp, 0, histogram, window);
      default -> verdict;
    };
  }

  private AppendResult appendLocked(long timestamp, FloatHistogram histogram, Window window) {
    AppendResult verdict = judge(timestamp, window);
    return switch (verdict) {
      case STORED -> {
        grow(Histograms.grown(open, timestamp, histogram, endsAt), timestamp, window);
        window.took(timestamp);
        yield verdict;
      }
      case STORED_LATE -> insertLate(timestamp, 0, histogram, window);
      default -> verdict;
    };
  }

  private AppendResult judge(long timestamp, Window window) {
    if (gone) {
      return AppendResult.SERIES_GONE;
    }
    long end = end();
    AppendResult verdict = window.judge(timestamp, end, end != Long.MIN_VALUE);
    return late != null && late.has(timestamp) ? AppendResult.DUPLICATE : verdict;
  }

  private long end() {
    if (open != null) {
      return open.maxTime();
    }
    return sealed.length == 0 ? Long.MIN_VALUE : sealed[sealed.length - 1].maxTime();
  }

  /// Whether its newest sample is within some milliseconds of a time.
  boolean endsNear(long timestamp, long distance) {
    return !endsBefore(timestamp - distance) && endsBefore(timestamp + distance);
  }

  boolean endsBefore(long timestamp) {
    lock();
    try {
      return end() < timestamp;
    } finally {
      unlock();
    }
  }

  private AppendResult insertLate(
      long timestamp, long bits, @Nullable Object histogram, Window window) {
    AppendResult verdict = compareLocked(timestamp, bits, histogram);
    if (verdict == AppendResult.STORED_LATE) {
      putLate(timestamp, bits, histogram, window);
    }
    return verdict;
  }

  /// Stores a float, given as its bits, in place of any sample at its timestamp.
  public AppendResult overwrite(long timestamp, long bits, Window window) {
    return overwrite(timestamp, bits, null, window);
  }

  /// Stores a histogram in place of any sample at its timestamp.
  public AppendResult overwrite(long timestamp, FloatHistogram histogram, Window window) {
    return overwrite(timestamp, 0, histogram, window);
  }

  AppendResult overwrite(
      long timestamp, long bits, @Nullable FloatHistogram histogram, Window window) {
    lock();
    try {
      if (gone) {
        return AppendResult.SERIES_GONE;
      }
      if (compareLocked(timestamp, bits, histogram) == AppendResult.SAME) {
        return AppendResult.SAME;
      }
      putLate(timestamp, bits, histogram, window);
      return AppendResult.STORED_LATE;
    } finally {
      unlock();
    }
  }

  private AppendResult compareLocked(long timestamp, long bits, @Nullable Object histogram) {
    return SeriesContents.of(sealed, open, late, timestamp - 1, timestamp)
        .compare(timestamp, bits, histogram);
  }

  private void putLate(long timestamp, long bits, @Nullable Object histogram, Window window) {
    if (late == null) {
      late = new LateSamples();
    }
    late.put(timestamp, bits, histogram);
    recent = null;
    window.took(timestamp);
  }

  /// Moves out-of-order samples into the chunks, if there are at least `minimum`. Those of ranges
  /// that are closed stay until they are written to a block.
  ///
  /// @return the number of samples that stay outside the chunks
  int foldLate(int minimum, Window window) {
    lock();
    try {
      LateSamples waiting = late;
      if (waiting == null) {
        return 0;
      }
      long start = window.headStart();
      if (waiting.countFrom(start) < minimum) {
        return waiting.size();
      }
      int kept = waiting.size() - waiting.countFrom(start);
      for (int i = kept; i < waiting.size(); ) {
        var samples = new SampleBuffer();
        long first = waiting.timestamp(i);
        waiting.read(first - 1, window.rangeEnd(first) - 1, samples);
        for (Chunk chunk : Recode.chunks(samples)) {
          mergeLocked(chunk, true, window);
        }
        i += samples.size();
      }
      late = kept == 0 ? null : waiting.before(start);
      queueUnmapped(window);
      return kept;
    } catch (CorruptDataException e) {
      throw new IllegalStateException("a chunk in memory does not decode", e);
    } finally {
      unlock();
    }
  }

  private void queueUnmapped(Window window) {
    for (Chunk chunk : sealed) {
      if (!chunk.isMapped()) {
        window.sealed(this, chunk);
      }
    }
  }

  /// Adds the samples that the series lacks from a peer's chunks, which are in order of time.
  AppendResult merge(List<Chunk> chunks, Window window) throws CorruptDataException {
    lock();
    try {
      if (gone) {
        return AppendResult.SERIES_GONE;
      }
      if (!window.merges(chunks.getFirst().minTime())) {
        return AppendResult.OUT_OF_BOUNDS;
      }
      boolean changed = false;
      for (Chunk chunk : chunks) {
        if (mergeLocked(chunk, false, window)) {
          changed = true;
          window.took(chunk.minTime());
          window.took(chunk.maxTime());
        }
      }
      if (!changed) {
        return AppendResult.SAME;
      }
      writtenByPeer = true;
      queueUnmapped(window);
      return AppendResult.STORED;
    } finally {
      unlock();
    }
  }

  private boolean mergeLocked(Chunk incoming, boolean overwrites, Window window)
      throws CorruptDataException {
    var chunks = new ArrayList<>(SeriesContents.of(sealed, open, null).chunks());
    ChunkMerge merge = ChunkMerge.of(chunks, incoming, overwrites, window);
    if (merge == null) {
      return false;
    }
    if (merge.to() == chunks.size()) {
      Chunk last = merge.replacement().getLast();
      boolean extendsOpen = merge.from() < merge.to() && last.encoding() == Encoding.XOR;
      open = extendsOpen ? ChunkMerge.reopen(last) : null;
      endsAt = window.rangeEnd(last.minTime());
    }
    chunks.subList(merge.from(), merge.to()).clear();
    chunks.addAll(merge.from(), merge.replacement());
    if (open != null) {
      chunks.removeLast();
    }
    sealed = chunks.toArray(NONE);
    recent = null;
    return true;
  }

  /// The chunk that a float goes into.
  private OpenXor appendableChunk(long timestamp, Window window) {
    if (open instanceof OpenXor xor) {
      endsAt = ChunkRules.end(xor, endsAt);
      if (!ChunkRules.isFull(xor, timestamp, endsAt)) {
        return xor;
      }
      seal(xor, window);
      xor.clear();
      endsAt = window.rangeEnd(timestamp);
      return xor;
    }
    var fresh = new OpenXor();
    begin(fresh, timestamp, window);
    return fresh;
  }

  private void begin(OpenChunk fresh, long timestamp, Window window) {
    if (open != null) {
      seal(open, window);
    }
    open = fresh;
    endsAt = window.rangeEnd(timestamp);
  }

  private void seal(OpenChunk full, Window window) {
    Chunk chunk = full.seal();
    sealed = ChunkRun.with(sealed, chunk);
    window.sealed(this, chunk);
  }

  /// Replaces a heap chunk with its mapped copy, if it is still present.
  void replace(Chunk was, Chunk moved) {
    locked(() -> ChunkRun.replace(sealed, was, moved));
  }

  private void grow(OpenChunk grown, long timestamp, Window window) {
    recent = null;
    if (grown.count() == 1) {
      begin(grown, timestamp, window);
    } else {
      open = grown;
    }
  }

  @Override
  public boolean mayHold(long fromExclusive, long toInclusive) {
    return readLocked(() -> SeriesContents.any(sealed, open, late, fromExclusive, toInclusive));
  }

  @Override
  public void read(long fromExclusive, long toInclusive, SampleBuffer into) throws SourceException {
    contents(fromExclusive, toInclusive).read(labels, fromExclusive, toInclusive, into);
  }

  @Override
  public void readAgain(long fromExclusive, long toInclusive, SampleBuffer into)
      throws SourceException {
    RecentSamples fresh = null;
    long through = toInclusive;
    lock();
    try {
      if (recent != null && recent.read(fromExclusive, toInclusive, into)) {
        return;
      }
      if (open instanceof OpenXor end
          && isLast(end)
          && end.maxTime() - RecentSamples.MAX_LAG <= toInclusive) {
        through = Math.max(toInclusive, end.maxTime());
        fresh = RecentSamples.awaited(recent, through - fromExclusive);
        recent = fresh == null ? recent : fresh;
      }
    } finally {
      unlock();
    }
    if (fresh == null) {
      read(fromExclusive, toInclusive, into);
    } else {
      readAndCache(fresh, fromExclusive, toInclusive, through, into);
    }
  }

  /// A cache must reach to the newest sample, at `through`, although the caller's range may not.
  private void readAndCache(
      RecentSamples cache, long fromExclusive, long toInclusive, long through, SampleBuffer into)
      throws SourceException {
    int before = into.size();
    read(fromExclusive, through, into);
    locked(() -> cache.fill(fromExclusive, through - fromExclusive, into, before));
    int end = into.size();
    while (end > before && into.timestamp(end - 1) > toInclusive) {
      end--;
    }
    into.truncate(end);
  }

  @Override
  public void last(long fromExclusive, long toInclusive, SampleBuffer into) throws SourceException {
    lock();
    try {
      OpenChunk end = open;
      if (end != null && isLast(end) && end.maxTime() <= fromExclusive) {
        return;
      }
      if (end instanceof OpenXor xor
          && (late == null
              || late.newest() <= fromExclusive
              || (isLast(end) && end.maxTime() <= toInclusive))
          && xor.last(fromExclusive, toInclusive, into)) {
        return;
      }
    } finally {
      unlock();
    }
    contents(fromExclusive, toInclusive).last(labels, fromExclusive, toInclusive, into);
  }

  /// Whether the open chunk ends with the newest sample of the series.
  private boolean isLast(OpenChunk end) {
    return late == null || late.newest() < end.maxTime();
  }

  /// Updates the reservation for out-of-order samples, and returns by how much it changed.
  int resizeLate() {
    return readLocked(() -> {
      int before = lateBytes;
      lateBytes =
          late == null || reservedBytes == 0
              ? 0
              : Math.clamp(late.bytes(histogramBytes / 4), 0, Integer.MAX_VALUE);
      return lateBytes - before;
    });
  }

  /// Drops out-of-order samples that were written to blocks.
  void forget(LateSamples written) {
    locked(() -> late = late == null ? null : late.without(written));
  }

  @Override
  public List<Chunk> chunks(long fromExclusive, long toInclusive) {
    return settled().within(fromExclusive, toInclusive);
  }

  /// Deletes an inclusive range.
  ///
  /// @return the part of the range that the series spanned
  public Optional<Deletion> delete(Deletion range) {
    lock();
    try {
      SeriesContents all = SeriesContents.of(sealed, open, late);
      Deletion own = range.within(all);
      if (own.isEmpty()) {
        return Optional.empty();
      }
      boolean inOpen = open != null && own.touches(open.minTime(), open.maxTime());
      sealed = inOpen ? own.from(all.chunks()) : own.from(Arrays.asList(sealed));
      open = inOpen ? null : open;
      late = late == null ? null : late.without(own);
      recent = null;
      return Optional.of(own);
    } finally {
      unlock();
    }
  }

  /// Deletes only out-of-order samples.
  public void deleteLate(Deletion range) {
    locked(() -> late = late == null ? null : late.without(range));
  }

  /// Adds the series to a snapshot, unless it was dropped.
  void show(SnapshotWriter to) {
    lock();
    try {
      if (!gone) {
        to.add(this, new State(sealed, open, late, endsAt));
      }
    } finally {
      unlock();
    }
  }

  /// Restores the series from a snapshot.
  void resume(State from) {
    sealed = from.sealed();
    open = from.open();
    late = from.late();
    endsAt = from.endsAt();
  }

  /// Returns an immutable view in which the open chunk is sealed.
  SeriesContents settled() {
    return readLocked(() -> SeriesContents.of(sealed, open, late));
  }

  /// Returns an immutable view of the chunks that overlap a range.
  private SeriesContents contents(long fromExclusive, long toInclusive) {
    lock();
    try {
      return SeriesContents.of(sealed, open, late, fromExclusive, toInclusive);
    } finally {
      unlock();
    }
  }

  /// Drops the chunks that end before a time.
  ///
  /// @return the number of chunks left; at 0, the series accepts no more samples
  int forgetBefore(long timestamp) {
    lock();
    try {
      sealed = ChunkRun.from(sealed, timestamp);
      recent = null;
      if (open != null && open.maxTime() < timestamp) {
        open = null;
      }
      int left = sealed.length + (open == null ? 0 : 1) + (late == null ? 0 : 1);
      gone = left == 0;
      return left;
    } finally {
      unlock();
    }
  }

  /// Whether it was dropped from the head.
  boolean isGone() {
    lock();
    try {
      return gone;
    } finally {
      unlock();
    }
  }
}
