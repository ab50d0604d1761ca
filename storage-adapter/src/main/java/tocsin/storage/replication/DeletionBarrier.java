package tocsin.storage.replication;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import tocsin.storage.replication.Protocol.CopyRequest;

/// Keeps one copy from restoring deleted samples. What a peer sends is stored only if that peer had
/// applied all of this member's deletions before it was asked.
///
/// Repeating a deletion after the copy would not do: it would also remove the samples that were
/// written to its range since.
final class DeletionBarrier {
  private final String peer;
  private final LocalReplica local;
  private final ReplicationClient client;
  private Set<DeleteRequest> appliedByPeer;

  DeletionBarrier(
      String peer,
      List<DeleteRequest> appliedByPeer,
      LocalReplica local,
      ReplicationClient client) {
    this.peer = peer;
    this.appliedByPeer = Set.copyOf(appliedByPeer);
    this.local = local;
    this.client = client;
  }

  /// Makes the peer apply the deletions that it may lack. Call it before each fetch.
  void updatePeer() throws IOException, InterruptedException {
    List<DeleteRequest> all = local.deletions().all();
    if (!appliedByPeer.containsAll(all)) {
      // Only the request for a plan carries deletions, and every release understands it.
      var _ =
          client.plan(peer, new CopyRequest(local.progress().cursor(peer), Long.MIN_VALUE, all));
      appliedByPeer = Set.copyOf(all);
    }
  }

  /// Stores what was fetched. Returns false instead if a deletion has arrived since [#updatePeer],
  /// so that it must be fetched again.
  boolean tryStore(DeletionLog.Write write) throws IOException {
    return local.deletions().writeIfCoveredBy(appliedByPeer, write);
  }
}
