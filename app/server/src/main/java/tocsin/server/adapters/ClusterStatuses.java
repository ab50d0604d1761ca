package tocsin.server.adapters;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.function.Supplier;
import tocsin.server.api.alertmanager.ClusterStatus;
import tocsin.server.member.cluster.MeshPart;

/// The cluster as the API shows it.
public record ClusterStatuses(MeshPart mesh) implements Supplier<ClusterStatus> {
  @Override
  public ClusterStatus get() {
    if (mesh.address().isEmpty()) {
      return ClusterStatus.DISABLED;
    }
    var peers = new ArrayList<ClusterStatus.Peer>();
    peers.add(new ClusterStatus.Peer(mesh.self(), mesh.address().get()));
    mesh.peers().forEach(peer -> peers.add(new ClusterStatus.Peer(peer.name(), peer.address())));
    peers.sort(Comparator.comparing(ClusterStatus.Peer::name));
    return new ClusterStatus(mesh.self(), mesh.isSettled() ? "ready" : "settling", peers);
  }
}
