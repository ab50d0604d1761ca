package tocsin.mesh;

import java.time.Duration;
import java.util.List;

/// The cluster as one member sees it.
///
/// @param self this member's name
/// @param members its live peers
/// @param maps the replicated maps
public record MeshView(String self, List<Member> members, List<MapView> maps) {
  /// Copies the lists.
  public MeshView {
    members = List.copyOf(members);
    maps = List.copyOf(maps);
  }

  /// Another member.
  ///
  /// @param skew how far its wall clock is ahead of ours
  public record Member(String name, String address, Duration skew) {}

  /// The state of a map.
  ///
  /// @param digest a hexadecimal hash of its unexpired entries
  /// @param trouble the current disk error, or the empty string
  public record MapView(String name, int entries, String digest, String trouble, List<Peer> peers) {
    /// Copies the peers.
    public MapView {
      peers = List.copyOf(peers);
    }
  }

  /// A peer's progress on a map.
  ///
  /// @param lag the age of its oldest unacknowledged change
  /// @param waiting the number of unacknowledged entries
  /// @param inSync whether it has been in sync since it joined
  public record Peer(String name, Duration lag, int waiting, boolean inSync) {}
}
