package tocsin.storage.chunk;

import tocsin.labels.Labels;
import tocsin.storage.codec.CorruptDataException;

import java.util.List;

/// A series that can return its encoded chunks.
public interface ChunkedSeries {
    /// The labels of the series.
    Labels labels();

    /// Returns the whole chunks that overlap `(fromExclusive, toInclusive]`, sorted by their first
    /// sample. Chunks from different blocks may overlap each other.
    List<Chunk> chunks(long fromExclusive, long toInclusive) throws CorruptDataException;
}
