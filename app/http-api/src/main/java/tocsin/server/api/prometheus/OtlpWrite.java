package tocsin.server.api.prometheus;

import java.util.function.LongConsumer;

/// Stores OTLP requests. Blocks until the samples are committed.
public interface OtlpWrite {
  /// Stores a decompressed `ExportMetricsServiceRequest`.
  ///
  /// @param memory reserves more bytes for the request
  Outcome write(Encoding encoding, byte[] message, LongConsumer memory);

  /// The result of a request that could not be decompressed.
  Outcome unreadable(Encoding encoding, String reason);

  /// The encoding of a request, and of its response.
  enum Encoding {
    /// Binary protobuf.
    PROTOBUF,
    /// OTLP's variant of protobuf's JSON mapping.
    JSON
  }

  /// The result of a request.
  sealed interface Outcome {
    /// The response body, as an OTLP message.
    byte[] body();

    /// The request was parsed; the body lists any rejected points.
    record Read(byte[] body) implements Outcome {}

    /// The request is malformed and must not be retried.
    record Unreadable(byte[] body) implements Outcome {}

    /// The storage failed; the sender may retry.
    record Failed(byte[] body) implements Outcome {}
  }
}
