package tocsin.storage.head;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.promql.Merging;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.FloatHistogram;
import tocsin.promql.value.SampleBuffer;
import tocsin.promql.value.StaleMarker;
import tocsin.storage.chunk.Chunk;
import tocsin.storage.chunk.IntHistogram;
import tocsin.storage.chunk.OpenChunk;
import tocsin.storage.chunk.Recode;
import tocsin.storage.codec.CorruptDataException;

/// An immutable view of a head series.
///
/// @param chunks in order of time
record SeriesContents(List<Chunk> chunks, @Nullable LateSamples late) {
  /// Captures a whole series, sealing a copy of its open chunk.
  static SeriesContents of(Chunk[] sealed, @Nullable OpenChunk open, @Nullable LateSamples late) {
    var chunks = new ArrayList<Chunk>(sealed.length + 1);
    chunks.addAll(Arrays.asList(sealed));
    if (open != null) {
      chunks.add(open.seal());
    }
    return new SeriesContents(chunks, late == null ? null : late.copy());
  }

  /// Captures the chunks that overlap a range.
  static SeriesContents of(
      Chunk[] sealed,
      @Nullable OpenChunk open,
      @Nullable LateSamples late,
      long fromExclusive,
      long toInclusive) {
    var chunks = new ArrayList<Chunk>(2);
    ChunkRun.overlapping(sealed, fromExclusive, toInclusive, chunks);
    if (open != null && open.maxTime() > fromExclusive && open.minTime() <= toInclusive) {
      chunks.add(open.view());
    }
    return new SeriesContents(chunks, late == null ? null : late.copy(fromExclusive, toInclusive));
  }

  /// Whether any chunk or out-of-order sample overlaps a range.
  static boolean any(
      Chunk[] sealed,
      @Nullable OpenChunk open,
      @Nullable LateSamples late,
      long fromExclusive,
      long toInclusive) {
    if (open != null && open.maxTime() > fromExclusive && open.minTime() <= toInclusive) {
      return true;
    }
    for (Chunk chunk : sealed) {
      if (chunk.overlaps(fromExclusive, toInclusive)) {
        return true;
      }
    }
    return late != null && late.any(fromExclusive, toInclusive);
  }

  void read(Labels labels, long fromExclusive, long toInclusive, SampleBuffer into)
      throws SourceException {
    try {
      if (late == null) {
        inOrder(fromExclusive, toInclusive, into);
        return;
      }
      var inOrder = new SampleBuffer();
      inOrder(fromExclusive, toInclusive, inOrder);
      var outOfOrder = new SampleBuffer();
      late.read(fromExclusive, toInclusive, outOfOrder);
      Merging.merge(outOfOrder, inOrder, into);
    } catch (CorruptDataException e) {
      throw new SourceException("a chunk of " + labels + " does not decode", e);
    }
  }

  /// The starts of the aligned ranges in which the series has samples, oldest first.
  Collection<Long> ranges(long rangeMillis) {
    var starts = new TreeSet<Long>();
    for (Chunk chunk : chunks) {
      starts.add(Math.floorDiv(chunk.minTime(), rangeMillis) * rangeMillis);
    }
    for (int i = 0; late != null && i < late.size(); i++) {
      starts.add(Math.floorDiv(late.timestamp(i), rangeMillis) * rangeMillis);
    }
    return starts;
  }

  /// Returns chunks with exactly the samples in `[from, to)`, re-encoded only if necessary.
  List<Chunk> between(Labels labels, long from, long to) throws SourceException {
    var within = new ArrayList<Chunk>();
    boolean plain = late == null || late.before(to).from(from) == null;
    for (Chunk chunk : chunks) {
      if (chunk.overlaps(from - 1, to - 1)) {
        within.add(chunk);
        plain &= chunk.minTime() >= from && chunk.maxTime() < to;
      }
    }
    if (plain) {
      return within;
    }
    var all = new SampleBuffer();
    read(labels, from - 1, to - 1, all);
    return Recode.chunks(all);
  }

  /// Returns disjoint chunks that cover a range.
  List<Chunk> within(long fromExclusive, long toInclusive) {
    if (late == null || !late.any(fromExclusive, toInclusive)) {
      return chunks.stream().filter(chunk -> chunk.overlaps(fromExclusive, toInclusive)).toList();
    }
    return Recode.chunks(samples(fromExclusive, toInclusive));
  }

  SeriesContents without(Deletion deleted) {
    return new SeriesContents(
        List.of(deleted.from(chunks)), late == null ? null : late.without(deleted));
  }

  /// Compares a sample with the one that the series has at its timestamp.
  ///
  /// @param histogram an integer or float histogram; null for a float
  /// @return `SAME`, `DUPLICATE` for another value, or `STORED_LATE` if there is none
  AppendResult compare(long timestamp, long bits, @Nullable Object histogram) {
    SampleBuffer found = samples(timestamp - 1, timestamp);
    if (found.size() == 0) {
      return AppendResult.STORED_LATE;
    }
    switch (histogram) {
      case IntHistogram integers -> found.add(timestamp, integers.toFloat());
      case FloatHistogram floats -> found.add(timestamp, floats);
      case null, default -> found.add(timestamp, Double.longBitsToDouble(bits));
    }
    return same(found, 0, found, 1) ? AppendResult.SAME : AppendResult.DUPLICATE;
  }

  /// The first and last timestamp at which a peer's chunks have a sample that this series lacks, or
  /// another value.
  LongSummaryStatistics differences(List<Chunk> incoming) throws CorruptDataException {
    var differing = new LongSummaryStatistics();
    for (Chunk chunk : incoming) {
      if (hasUnchanged(chunk)) {
        continue;
      }
      SampleBuffer ours = samples(chunk.minTime() - 1, chunk.maxTime());
      if (ours.size() == 0) {
        differing.accept(chunk.minTime());
        differing.accept(chunk.maxTime());
        continue;
      }
      var theirs = new SampleBuffer();
      chunk.read(Long.MIN_VALUE, Long.MAX_VALUE, theirs);
      int at = 0;
      for (int i = 0; i < theirs.size(); i++) {
        long timestamp = theirs.timestamp(i);
        while (at < ours.size() && ours.timestamp(at) < timestamp) {
          at++;
        }
        boolean present = at < ours.size() && ours.timestamp(at) == timestamp;
        if (!present || !same(ours, at, theirs, i)) {
          differing.accept(timestamp);
        }
      }
    }
    return differing;
  }

  private boolean hasUnchanged(Chunk other) throws CorruptDataException {
    if (late != null && late.any(other.minTime() - 1, other.maxTime())) {
      return false;
    }
    for (Chunk chunk : chunks) {
      if (chunk.minTime() == other.minTime()) {
        return Arrays.equals(chunk.data(), other.data());
      }
    }
    return false;
  }

  /// A stale marker is the same as a float and as a histogram.
  private static boolean same(SampleBuffer first, int i, SampleBuffer second, int j) {
    FloatHistogram left = first.histogram(i);
    FloatHistogram right = second.histogram(j);
    if (left != null && right != null) {
      return Histograms.same(left, right);
    }
    long bits = Double.doubleToRawLongBits(left == null ? first.value(i) : left.sum());
    return bits == Double.doubleToRawLongBits(right == null ? second.value(j) : right.sum())
        && (bits == StaleMarker.BITS || (left == null && right == null));
  }

  private SampleBuffer samples(long fromExclusive, long toInclusive) {
    var found = new SampleBuffer();
    try {
      read(Labels.EMPTY, fromExclusive, toInclusive, found);
    } catch (SourceException e) {
      throw new IllegalStateException("a chunk in memory does not decode", e);
    }
    return found;
  }

  private void inOrder(long fromExclusive, long toInclusive, SampleBuffer into)
      throws CorruptDataException {
    for (Chunk chunk : chunks) {
      if (chunk.overlaps(fromExclusive, toInclusive)) {
        chunk.read(fromExclusive, toInclusive, into);
      }
    }
  }

  void last(Labels labels, long fromExclusive, long toInclusive, SampleBuffer into)
      throws SourceException {
    var all = new SampleBuffer();
    if (late != null) {
      read(labels, fromExclusive, toInclusive, all);
    }
    try {
      for (int i = chunks.size() - 1; i >= 0 && all.size() == 0; i--) {
        Chunk chunk = chunks.get(i);
        if (chunk.maxTime() <= fromExclusive) {
          break;
        }
        if (chunk.minTime() <= toInclusive) {
          chunk.read(fromExclusive, toInclusive, all);
        }
      }
    } catch (CorruptDataException e) {
      throw new SourceException("a chunk of " + labels + " does not decode", e);
    }
    if (all.size() > 0) {
      Merging.copy(all, all.size() - 1, into);
    }
  }
}
