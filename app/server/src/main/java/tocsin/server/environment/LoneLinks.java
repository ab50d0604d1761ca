package tocsin.server.environment;

import java.util.List;
import tocsin.mesh.Links;

/// The links of a member whose clustering is off.
record LoneLinks(String self) implements Links {
  @Override
  public List<Peer> peers() {
    return List.of();
  }

  @Override
  public void watch(Runnable listener) {
    // The membership never changes.
  }

  @Override
  public void send(String to, byte[] frame) {
    // There are no peers.
  }

  @Override
  public void receive(Receiver receiver) {
    // There are no peers.
  }
}
