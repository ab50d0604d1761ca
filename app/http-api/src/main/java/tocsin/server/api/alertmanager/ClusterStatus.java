package tocsin.server.api.alertmanager;

import java.util.List;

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
}
