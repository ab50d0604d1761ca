package tocsin.storage.replication;

import tocsin.rules.SampleCoverage;

/// How far this member has caught up with its peers.
///
/// @param completeSince see [SampleCoverage#completeSince]
/// @param pendingSeries the series that remain in the running copy of a peer's head
/// @param pendingBlocks the blocks that remain to be copied
public record ReplicationStatus(long completeSince, int pendingSeries, int pendingBlocks) {
  /// Whether this member lacks nothing.
  public boolean isComplete() {
    return completeSince == SampleCoverage.ALL;
  }
}
