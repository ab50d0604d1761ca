package tocsin.notify;

import java.util.List;
import tocsin.cluster.ClusterView;
import tocsin.cluster.LoneView;
import tocsin.cluster.RendezvousHash;

/// The cluster as delivery sees it: the live members, and which of them are ready to send.
public interface Peers extends ClusterView {

  /// The live members that are ready to send and have the same routing tree. This member need not
  /// be among them.
  default List<String> readySenders() {
    return live();
  }

  /// The number of ready members that precede this one for a key. One that is not fit is last.
  default int rank(String key) {
    List<String> ready = readySenders();
    return isFit() ? RendezvousHash.rank(ready, self(), key) : ready.size();
  }

  /// Whether the peers can be expected to agree with this member on [#rank].
  default boolean isRankAgreed() {
    return true;
  }

  /// Whether this member must leave every notification to its peers, as a shadow member does beside
  /// members that page, or one that lacks the routes of teams.
  default boolean isStandby() {
    return false;
  }

  /// A member without peers.
  static Peers alone(String self) {
    return new ForwardingPeers(new LoneView(self));
  }
}
