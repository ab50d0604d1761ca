package tocsin.server.api.prometheus;

/// Stores OTLP requests. Blocks until the samples are committed.
@FunctionalInterface
public interface OtlpWrite {
    /// Stores a decompressed `ExportMetricsServiceRequest`.
    Outcome write(byte[] message);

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
