package tocsin.server.api.tocsin;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import tocsin.mesh.MeshView;

/// How well a peer follows this member, over all replicated maps.
///
/// @param skew how far its clock is ahead of this member's
/// @param lag the age of the oldest change that it has not confirmed
/// @param waiting the number of entries that it has not confirmed
/// @param notInSync the maps that have not been in sync since it joined
public record PeerProgress(
    String name, Duration skew, Duration lag, long waiting, List<String> notInSync) {
  /// The progress of each live peer.
  public static List<PeerProgress> of(MeshView view) {
    return view.members().stream().map(member -> of(member, view.maps())).toList();
  }

  private static PeerProgress of(MeshView.Member member, List<MeshView.MapView> maps) {
    Duration lag = Duration.ZERO;
    long waiting = 0;
    var notInSync = new ArrayList<String>();
    for (MeshView.MapView map : maps) {
      for (MeshView.Peer peer : map.peers()) {
        if (peer.name().equals(member.name())) {
          lag = peer.lag().compareTo(lag) > 0 ? peer.lag() : lag;
          waiting += peer.waiting();
          if (!peer.inSync()) {
            notInSync.add(map.name());
          }
        }
      }
    }
    return new PeerProgress(member.name(), member.skew(), lag, waiting, List.copyOf(notInSync));
  }
}
