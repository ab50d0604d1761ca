package tocsin.storage.chunk;

/// Whether a histogram can be appended to a chunk.
public enum Fit {
  /// It can be added.
  FITS,
  /// It can be added once the chunk has the buckets of both.
  WIDENS,
  /// A counter reset, which needs a new chunk.
  RESET,
  /// An incompatible histogram, which needs a new chunk.
  OTHER
}
