package tocsin.storage.block;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import tocsin.labels.Labels;
import tocsin.promql.source.SeriesSource.Series;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;
import tocsin.storage.block.IndexWriter.ChunkRef;
import tocsin.storage.block.Tombstones.Interval;
import tocsin.storage.chunk.Chunk;
import tocsin.storage.chunk.ChunkedSeries;
import tocsin.storage.chunk.Recode;
import tocsin.storage.codec.CorruptDataException;

/// A series of a block.
public final class BlockSeries implements Series, ChunkedSeries {
  private final Labels labels;
  private final Block block;
  private final int id;
  private final long minTime;
  private final long maxTime;

  BlockSeries(Labels labels, Block block, int id, long minTime, long maxTime) {
    this.labels = labels;
    this.block = block;
    this.id = id;
    this.minTime = minTime;
    this.maxTime = maxTime;
  }

  @Override
  public Labels labels() {
    return labels;
  }

  long id() {
    return Integer.toUnsignedLong(id);
  }

  /// The time of the last sample, which may have been deleted.
  public long maxTime() {
    return maxTime;
  }

  private boolean overlaps(long fromExclusive, long toInclusive) {
    return maxTime > fromExclusive && minTime <= toInclusive;
  }

  private List<ChunkRef> places(long fromExclusive, long toInclusive) throws CorruptDataException {
    return overlaps(fromExclusive, toInclusive)
        ? block.chunks(id, fromExclusive, toInclusive)
        : List.of();
  }

  /// Whether a chunk that is not entirely deleted overlaps the range.
  @Override
  public boolean mayHold(long fromExclusive, long toInclusive) {
    List<Interval> deleted = block.deleted(id());
    try {
      return places(fromExclusive, toInclusive).stream()
          .anyMatch(place -> !isDeleted(place, deleted));
    } catch (CorruptDataException _) {
      // Reading the series reports the damage.
      return true;
    }
  }

  private static boolean isDeleted(ChunkRef place, List<Interval> deleted) {
    return deleted.stream()
        .anyMatch(each -> each.holds(place.minTime()) && each.holds(place.maxTime()));
  }

  @Override
  public void read(long fromExclusive, long toInclusive, SampleBuffer into) throws SourceException {
    if (!overlaps(fromExclusive, toInclusive)) {
      return;
    }
    List<Interval> deleted = block.deleted(id());
    var all = deleted.isEmpty() ? into : new SampleBuffer();
    try {
      for (ChunkRef place : places(fromExclusive, toInclusive)) {
        Chunk chunk = block.chunk(place);
        if (chunk != null) {
          chunk.read(fromExclusive, toInclusive, all);
        }
      }
    } catch (CorruptDataException e) {
      throw new SourceException("a chunk of " + labels + ": " + e.getMessage(), e);
    }
    if (!deleted.isEmpty()) {
      Tombstones.filter(all, deleted, into);
    }
  }

  /// Whether a read of the range skips a chunk.
  boolean isDamaged(long fromExclusive, long toInclusive) throws CorruptDataException {
    for (ChunkRef place : places(fromExclusive, toInclusive)) {
      if (block.chunk(place) == null) {
        return true;
      }
    }
    return false;
  }

  /// Clips an inclusive range to the time span of the series.
  Optional<Interval> interval(long from, long to) {
    long first = Math.max(from, minTime);
    long last = Math.min(to, maxTime);
    return first <= last ? Optional.of(new Interval(first, last)) : Optional.empty();
  }

  /// The ranges of consecutive samples whose timestamps pass a test.
  List<Interval> runs(LongPredicate test) throws CorruptDataException {
    var runs = new ArrayList<Interval>();
    boolean continues = false;
    for (Chunk chunk : chunks(Long.MIN_VALUE, Long.MAX_VALUE)) {
      var samples = new SampleBuffer();
      chunk.read(Long.MIN_VALUE, Long.MAX_VALUE, samples);
      for (int i = 0; i < samples.size(); i++) {
        long at = samples.timestamp(i);
        boolean passes = test.test(at);
        if (passes) {
          runs.add(new Interval(continues ? runs.removeLast().from() : at, at));
        }
        continues = passes;
      }
    }
    return runs;
  }

  /// Returns the chunks in order of time, re-encoding those that contain deleted samples.
  @Override
  public List<Chunk> chunks(long fromExclusive, long toInclusive) throws CorruptDataException {
    List<Interval> deleted = block.deleted(id());
    var all = new ArrayList<Chunk>();
    for (ChunkRef place : places(fromExclusive, toInclusive)) {
      Chunk chunk = block.chunk(place);
      if (chunk == null) {
        continue;
      }
      boolean touched =
          deleted.stream().anyMatch(each -> chunk.overlaps(each.from() - 1, each.to()));
      if (touched) {
        all.addAll(Recode.keeping(chunk, at -> Tombstones.isKept(at, deleted)));
      } else {
        all.add(chunk);
      }
    }
    return all;
  }
}
