package tocsin.storage.chunk;

import java.util.List;
import tocsin.labels.Labels;
import tocsin.storage.codec.CorruptDataException;

/// A series that can return its encoded chunks.
public interface ChunkedSeries {
  /// The labels of the series.
  Labels labels();

  /// Returns the whole chunks that overlap `(fromExclusive, toInclusive]`, sorted by their first
  /// sample. Chunks from different blocks may overlap each other.
  List<Chunk> chunks(long fromExclusive, long toInclusive) throws CorruptDataException;
}
