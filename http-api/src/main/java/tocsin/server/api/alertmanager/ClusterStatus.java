package tocsin.server.api.alertmanager;

import java.util.List;

/// The mesh as the status page shows it.
///
/// @param name this member's; empty when there is no mesh
/// @param status `ready`, `settling` or `disabled`
/// @param peers by name, this member included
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
