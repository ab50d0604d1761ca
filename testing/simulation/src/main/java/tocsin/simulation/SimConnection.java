package tocsin.simulation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tocsin.cluster.PeerChannel;
import tocsin.mesh.Links;
import tocsin.mesh.wire.Lane;
import tocsin.server.member.environment.Connection;

/// A member's links on the simulated network.
///
/// @param named the number of configured peers
/// @param announced the capabilities with which each member last joined
record SimConnection(SimNetwork.Port port, int named, Map<String, Set<String>> announced)
    implements Connection, Links {
  @Override
  public Links links() {
    return this;
  }

  @Override
  public Optional<String> address() {
    return Optional.of(self() + ":9094");
  }

  @Override
  public Optional<PeerChannel> channel(String capability, Lane lane) {
    return Optional.of(port.channel(capability + "/" + lane));
  }

  @Override
  public boolean isConnected(String peer) {
    return true;
  }

  @Override
  public String self() {
    return port.self();
  }

  @Override
  public List<Peer> peers() {
    return port.peers();
  }

  @Override
  public boolean isConnecting() {
    return port.isConnecting();
  }

  @Override
  public boolean supports(String peer, String capability) {
    return announced.getOrDefault(peer, Set.of()).contains(capability)
        && announced.getOrDefault(self(), Set.of()).contains(capability);
  }

  @Override
  public void watch(Runnable listener) {
    port.watch(listener);
  }

  @Override
  public void send(String to, byte[] frame) {
    port.send(to, frame);
  }

  @Override
  public void receive(Links.Receiver receiver) {
    port.receive(receiver);
  }
}
