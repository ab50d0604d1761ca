package tocsin.notify.lease;

import tocsin.replica.WriteResult;

/// The answer to a request for a send lease.
public sealed interface LeaseResult {
  /// The lease is on this member's disk and, if there are live peers, on one of theirs.
  record Granted() implements LeaseResult {}

  /// A live peer requested the lease at the same time and won.
  record HeldByPeer(String holder) implements LeaseResult {}

  /// No peer confirmed the lease, so a peer may send the same notification.
  record Unconfirmed(WriteResult.Reason reason) implements LeaseResult {}

  /// The lease is not on this member's disk, so a crash may lose the record of the send.
  record DiskError(String error) implements LeaseResult {}

  /// The result as history shows it.
  default String text() {
    return switch (this) {
      case Granted _ -> "lease granted";
      case HeldByPeer held -> "lease held by member " + held.holder();
      case Unconfirmed(var reason) ->
          reason == WriteResult.Reason.TIMEOUT
              ? "no peer confirmed the lease in time"
              : "no peer could store the lease";
      case DiskError(var error) -> "the lease is not durable: " + error;
    };
  }
}
