package tocsin.storage.ingest;

import java.util.List;

/// The result of a remote write request.
public sealed interface WriteOutcome {
  /// The request was stored.
  record Written(long samples, long histograms, long exemplars) implements WriteOutcome {}

  /// Part of the request is invalid, so it must not be retried. The counts are of what was stored.
  record Refused(List<String> reasons, long samples, long histograms, long exemplars)
      implements WriteOutcome {
    /// Copies the reasons.
    public Refused {
      reasons = List.copyOf(reasons);
    }
  }

  /// The storage failed; the sender may retry.
  record Failed(String reason) implements WriteOutcome {}
}
