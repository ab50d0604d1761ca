package tocsin.mesh;

import java.util.List;

/// The peers that run but cannot be reached. Thread-safe.
@FunctionalInterface
public interface Reachability {
  /// The peers, sorted by address. One that is down or behind a partition is not among them.
  List<UnreachablePeer> unreachable();

  /// How many of the live peers are unreachable. Indirect probes can keep such a peer live, and
  /// `Links.failed` then leaves it out.
  default int among(List<String> live) {
    return (int)
        unreachable().stream().flatMap(peer -> peer.name().stream()).filter(live::contains).count();
  }
}
