package tocsin.mesh.wire;

/// The purpose of a connection. Each has its own, so that membership never waits behind
/// replication.
public enum Lane {
  /// Probes and gossip.
  MEMBERS,
  /// Replicated maps.
  STATE,
  /// The stream of new samples.
  SAMPLES,
  /// Large transfers, such as copies of stored samples.
  BULK,
  /// The alert history.
  HISTORY
}
