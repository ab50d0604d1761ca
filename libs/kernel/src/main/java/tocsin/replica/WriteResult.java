package tocsin.replica;

/// How far a write to a [ReplicatedMap] got. The value is visible on this member in every case,
/// unless the schema refuses writes without a disk.
public sealed interface WriteResult {
  /// The write is on this member's disk and on at least one peer's.
  record Replicated() implements WriteResult {}

  /// The write is on this member's disk, and no peer has confirmed it.
  record LocalOnly(Reason reason) implements WriteResult {}

  /// This member's disk refused the write or did not complete it in time.
  record Failed(String error) implements WriteResult {}

  /// Why no peer confirmed a write.
  enum Reason {
    /// No peer was live.
    NO_PEERS,
    /// Every peer that was asked left the cluster or could not store the write.
    PEERS_FAILED,
    /// No peer confirmed within the acknowledgement timeout.
    TIMEOUT
  }
}
