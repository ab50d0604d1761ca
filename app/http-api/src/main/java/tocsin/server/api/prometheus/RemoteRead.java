package tocsin.server.api.prometheus;

import java.io.IOException;
import java.io.OutputStream;

/// Serves remote read requests from the storage.
@FunctionalInterface
public interface RemoteRead {
  /// Serves a decompressed request. Blocks.
  Outcome read(byte[] message) throws InterruptedException;

  /// The result of a request.
  sealed interface Outcome {
    /// A message, to be compressed.
    record Samples(byte[] message) implements Outcome {}

    /// Chunk frames, produced as they are written.
    record Chunks(Body frames) implements Outcome {}

    /// The request is invalid.
    record Refused(String reason) implements Outcome {}

    /// The storage failed.
    record Failed(String reason) implements Outcome {}
  }

  /// A streamed response body.
  @FunctionalInterface
  interface Body {
    /// Writes all frames.
    void writeTo(OutputStream out) throws IOException;
  }
}
