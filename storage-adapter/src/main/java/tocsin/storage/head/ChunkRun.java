package tocsin.storage.head;

import java.util.Arrays;
import java.util.List;
import tocsin.storage.chunk.Chunk;

/// Operations on the sorted array of a series' sealed chunks. A list would cost another object for
/// each series.
final class ChunkRun {
  private ChunkRun() {}

  static Chunk[] with(Chunk[] run, Chunk next) {
    Chunk[] longer = Arrays.copyOf(run, run.length + 1);
    longer[run.length] = next;
    return longer;
  }

  /// Replaces a chunk if it is still present.
  static void replace(Chunk[] run, Chunk was, Chunk by) {
    for (int i = run.length - 1; i >= 0; i--) {
      if (run[i] == was) {
        run[i] = by;
        return;
      }
    }
  }

  static void overlapping(Chunk[] run, long fromExclusive, long toInclusive, List<Chunk> into) {
    for (Chunk chunk : run) {
      if (chunk.overlaps(fromExclusive, toInclusive)) {
        into.add(chunk);
      }
    }
  }

  /// Drops the chunks that end before a time.
  static Chunk[] from(Chunk[] run, long timestamp) {
    int first = 0;
    while (first < run.length && run[first].maxTime() < timestamp) {
      first++;
    }
    return first == 0 ? run : Arrays.copyOfRange(run, first, run.length);
  }
}
