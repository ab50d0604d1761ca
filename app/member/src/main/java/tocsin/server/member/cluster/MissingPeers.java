package tocsin.server.member.cluster;

import tocsin.mesh.Links;
import tocsin.mesh.Reachability;

/// Counts the peers that a member lacks, so that its banner and its metrics agree.
public record MissingPeers(Links links) {
  /// The peers with which this member exchanges no state, also if others keep them live.
  public int unreachable() {
    return absent() + reachability().among(links.peers().stream().map(Links.Peer::name).toList());
  }

  /// Members that failed, or that were configured and never joined.
  int absent() {
    return Math.max(links.failed(), links.named() - links.peers().size());
  }

  Reachability reachability() {
    return links::unreachable;
  }
}
