package tocsin.storage.local;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.promql.Merging;
import tocsin.promql.source.SeriesSource.Series;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;
import tocsin.storage.block.BlockSeries;
import tocsin.storage.chunk.Chunk;
import tocsin.storage.chunk.ChunkedSeries;
import tocsin.storage.chunk.Recode;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.head.MemSeries;

/// A series whose samples are spread over blocks, oldest first, and the head. The head wins over a
/// block, because it may have a replacement.
final class MergedSeries implements Series, ChunkedSeries {
  private final Labels labels;
  private volatile Parts parts = new Parts(List.of(), Long.MIN_VALUE, null);

  /// @param all the blocks' series, then the head's
  /// @param blocksEnd the time of the last sample in a block
  private record Parts(List<Series> all, long blocksEnd, @Nullable MemSeries head) {}

  MergedSeries(Labels labels) {
    this.labels = labels;
  }

  void parts(List<BlockSeries> blocks, @Nullable MemSeries head) {
    var all = new ArrayList<Series>(blocks.size() + 1);
    long end = Long.MIN_VALUE;
    for (BlockSeries each : blocks) {
      all.add(each);
      end = Math.max(end, each.maxTime());
    }
    if (head != null) {
      all.add(head);
    }
    parts = new Parts(all, end, head);
  }

  @Override
  public Labels labels() {
    return labels;
  }

  @Override
  public boolean mayHold(long fromExclusive, long toInclusive) {
    for (Series part : parts.all()) {
      if (part.mayHold(fromExclusive, toInclusive)) {
        return true;
      }
    }
    return false;
  }

  @Override
  public void read(long fromExclusive, long toInclusive, SampleBuffer into) throws SourceException {
    List<Series> all = parts.all();
    int start = into.size();
    for (int i = 0; i < all.size(); i++) {
      int next = into.size();
      all.get(i).read(fromExclusive, toInclusive, into);
      if (next > start && into.size() > next) {
        if (into.timestamp(next) <= into.timestamp(next - 1)) {
          into.truncate(start);
          readOverlapping(all, fromExclusive, toInclusive, into);
          return;
        }
        Merging.detach(into, next);
      }
    }
  }

  @Override
  public void readAgain(long fromExclusive, long toInclusive, SampleBuffer into)
      throws SourceException {
    Parts current = parts;
    if (fromExclusive < current.blocksEnd()) {
      read(fromExclusive, toInclusive, into);
    } else if (current.head() != null) {
      current.head().readAgain(fromExclusive, toInclusive, into);
    }
  }

  private static void readOverlapping(
      List<Series> all, long fromExclusive, long toInclusive, SampleBuffer into)
      throws SourceException {
    var merged = new SampleBuffer();
    for (Series part : all) {
      var own = new SampleBuffer();
      part.read(fromExclusive, toInclusive, own);
      if (own.size() > 0) {
        var both = new SampleBuffer();
        boolean wins = part instanceof MemSeries;
        Merging.merge(wins ? own : merged, wins ? merged : own, both);
        merged = both;
      }
    }
    for (int i = 0; i < merged.size(); i++) {
      Merging.copy(merged, i, into);
    }
  }

  @Override
  public List<Chunk> chunks(long fromExclusive, long toInclusive) throws CorruptDataException {
    var chunks = new ArrayList<Chunk>();
    for (Series part : parts.all()) {
      if (part instanceof ChunkedSeries chunked) {
        chunks.addAll(chunked.chunks(fromExclusive, toInclusive));
      }
    }
    chunks.sort(Comparator.comparingLong(Chunk::minTime));
    for (int i = 1; i < chunks.size(); i++) {
      if (chunks.get(i).minTime() <= chunks.get(i - 1).maxTime()) {
        return recoded(fromExclusive, toInclusive);
      }
    }
    return chunks;
  }

  /// A client cannot know which of two overlapping chunks wins.
  private List<Chunk> recoded(long fromExclusive, long toInclusive) throws CorruptDataException {
    var samples = new SampleBuffer();
    try {
      read(fromExclusive, toInclusive, samples);
    } catch (SourceException e) {
      throw new CorruptDataException(String.valueOf(e.getMessage()), e);
    }
    return Recode.chunks(samples);
  }

  @Override
  public void last(long fromExclusive, long toInclusive, SampleBuffer into) throws SourceException {
    var best = new SampleBuffer();
    for (Series part : parts.all().reversed()) {
      var own = new SampleBuffer();
      long after = best.size() == 0 ? fromExclusive : best.timestamp(0);
      part.last(after, toInclusive, own);
      best = own.size() > 0 ? own : best;
    }
    if (best.size() > 0) {
      Merging.copy(best, 0, into);
    }
  }
}
