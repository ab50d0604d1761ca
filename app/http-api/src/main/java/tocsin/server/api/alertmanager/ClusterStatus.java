package tocsin.server.api.alertmanager;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import tocsin.server.member.cluster.MeshPart;

/// The cluster's status, for the API and the console.
///
/// @param name this member's name; empty if clustering is off
/// @param status `ready`, `settling` or `disabled`
/// @param peers sorted by name, including this member
public record ClusterStatus(String name, String status, List<Peer> peers) {
  /// Clustering is off.
  public static final ClusterStatus DISABLED = new ClusterStatus("", "disabled", List.of());

  /// Copies the peers.
  public ClusterStatus {
    peers = List.copyOf(peers);
  }

  /// A member.
  public record Peer(String name, String address) {}

  public static ClusterStatus of(MeshPart mesh) {
    if (mesh.address().isEmpty()) {
      return DISABLED;
    }
    var peers = new ArrayList<Peer>();
    peers.add(new Peer(mesh.self(), mesh.address().get()));
    mesh.peers().forEach(peer -> peers.add(new Peer(peer.name(), peer.address())));
    peers.sort(Comparator.comparing(Peer::name));
    return new ClusterStatus(mesh.self(), mesh.isSettled() ? "ready" : "settling", peers);
  }
}
