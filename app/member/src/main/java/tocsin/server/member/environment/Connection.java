package tocsin.server.member.environment;

import java.util.Optional;
import tocsin.cluster.PeerChannel;
import tocsin.mesh.Links;
import tocsin.mesh.wire.Lane;

/// A member's connection to its peers. Thread-safe.
public interface Connection {
  /// Membership, and the messages of the replicated maps.
  Links links();

  /// The advertised `host:port`; empty if clustering is off.
  Optional<String> address();

  /// Opens a channel to the peers that announce a capability. Empty if clustering is off.
  Optional<PeerChannel> channel(String capability, Lane lane);

  /// Whether a peer has announced its capabilities on a connection that is still open.
  boolean isConnected(String peer);
}
