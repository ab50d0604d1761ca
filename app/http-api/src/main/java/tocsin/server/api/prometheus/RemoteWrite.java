package tocsin.server.api.prometheus;

import java.util.List;

/// Stores remote write requests. Blocks until the samples are committed.
@FunctionalInterface
public interface RemoteWrite {
  /// Stores a decompressed request.
  Outcome write(Protocol protocol, byte[] message);

  /// The two versions of the message.
  enum Protocol {
    /// `prometheus.WriteRequest`.
    V1,
    /// `io.prometheus.write.v2.Request`.
    V2
  }

  /// The result of a request.
  sealed interface Outcome {
    /// The request was stored.
    record Written(long samples, long histograms, long exemplars) implements Outcome {}

    /// Part of the request was rejected, and it must not be retried. The counts are of what was
    /// stored.
    record Refused(List<String> reasons, long samples, long histograms, long exemplars)
        implements Outcome {
      /// Copies the reasons.
      public Refused {
        reasons = List.copyOf(reasons);
      }
    }

    /// The storage failed; the sender may retry.
    record Failed(String reason) implements Outcome {}
  }
}
