package tocsin.storage.head;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tocsin.promql.Merging;
import tocsin.promql.value.SampleBuffer;
import tocsin.storage.chunk.Chunk;
import tocsin.storage.chunk.Encoding;
import tocsin.storage.chunk.OpenXor;
import tocsin.storage.chunk.Recode;
import tocsin.storage.codec.CorruptDataException;

/// The result of merging a chunk into the ordered chunks of a series: `replacement` takes the place
/// of the chunks at the indexes `[from, to)`.
record ChunkMerge(int from, int to, List<Chunk> replacement) {
  /// Two adjacent chunks with no more samples than this are joined, to avoid fragmentation.
  private static final int JOIN_SAMPLES = 120;

  /// Returns null if nothing changes. No chunk may span two block ranges.
  ///
  /// @param overwrites whether `incoming` wins where both have a timestamp
  static @Nullable ChunkMerge of(
      List<Chunk> stored, Chunk incoming, boolean overwrites, Window window)
      throws CorruptDataException {
    int from = 0;
    while (from < stored.size() && stored.get(from).maxTime() < incoming.minTime()) {
      from++;
    }
    int to = from;
    while (to < stored.size() && stored.get(to).minTime() <= incoming.maxTime()) {
      to++;
    }
    if (from == to) {
      if (from == 0 || !joins(stored.get(from - 1), incoming, window)) {
        return new ChunkMerge(from, to, List.of(incoming));
      }
      from--;
    }
    if (Arrays.equals(stored.get(from).data(), incoming.data())) {
      return null;
    }
    SampleBuffer existing = decode(stored.subList(from, to));
    var merged = new SampleBuffer();
    SampleBuffer added = decode(List.of(incoming));
    Merging.merge(overwrites ? added : existing, overwrites ? existing : added, merged);
    return !overwrites && merged.size() == existing.size()
        ? null
        : new ChunkMerge(from, to, Recode.chunks(merged));
  }

  private static boolean joins(Chunk before, Chunk after, Window window) {
    return before.encoding() == after.encoding()
        && before.encoding() != Encoding.HISTOGRAM
        && before.count() + after.count() <= JOIN_SAMPLES
        && after.maxTime() < window.rangeEnd(before.minTime());
  }

  /// Returns a float chunk in the form that accepts further samples.
  static OpenXor reopen(Chunk chunk) throws CorruptDataException {
    SampleBuffer samples = decode(List.of(chunk));
    var open = new OpenXor();
    for (int i = 0; i < samples.size(); i++) {
      open.append(samples.timestamp(i), Double.doubleToRawLongBits(samples.value(i)));
    }
    return open;
  }

  private static SampleBuffer decode(List<Chunk> chunks) throws CorruptDataException {
    var samples = new SampleBuffer();
    for (Chunk chunk : chunks) {
      chunk.read(Long.MIN_VALUE, Long.MAX_VALUE, samples);
    }
    return samples;
  }
}
