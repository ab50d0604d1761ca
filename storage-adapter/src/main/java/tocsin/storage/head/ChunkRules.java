package tocsin.storage.head;

import tocsin.storage.chunk.OpenChunk;
import tocsin.storage.chunk.OpenFloatHistogram;
import tocsin.storage.chunk.OpenHistogram;
import tocsin.storage.chunk.OpenXor;

/// Decides where head chunks are cut, as Prometheus does.
final class ChunkRules {
  private static final int PREDICT_AT = 30;
  private static final int MAX_SAMPLES = 240;
  private static final int MAX_BYTES = 1024 - 19;
  private static final int HISTOGRAM_BYTES = 1024;
  private static final int MIN_HISTOGRAMS = 10;

  private ChunkRules() {}

  /// Whether the next sample needs a new chunk.
  ///
  /// @param endsAt the latest end of this chunk
  static boolean isFull(OpenChunk chunk, long timestamp, long endsAt) {
    return timestamp >= endsAt
        || switch (chunk) {
          case OpenXor xor -> xor.count() >= MAX_SAMPLES || xor.bytes() > MAX_BYTES;
          case OpenHistogram _, OpenFloatHistogram _ ->
              chunk.bytes() >= HISTOGRAM_BYTES && chunk.count() >= MIN_HISTOGRAMS;
        };
  }

  /// Returns the chunk's end time, which is re-estimated when it is a quarter full.
  static long end(OpenXor chunk, long endsAt) {
    return chunk.count() == PREDICT_AT
        ? predicted(chunk.minTime(), chunk.maxTime(), endsAt)
        : endsAt;
  }

  /// Estimates an end time that gives chunks of equal size up to `end`.
  static long predicted(long start, long current, long end) {
    long chunks = (end - start) / ((current - start + 1) * 4);
    return chunks <= 1 ? end : start + (end - start) / chunks;
  }
}
