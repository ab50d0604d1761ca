package tocsin.simulation;

import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import tocsin.cluster.ClusterTiming;
import tocsin.loop.EventLoop;
import tocsin.mesh.swim.Claim;
import tocsin.mesh.swim.Network;
import tocsin.mesh.swim.Observer;
import tocsin.mesh.swim.Swim;
import tocsin.mesh.swim.SwimTiming;

/// Runs the shipped failure detection for one member of a [SimNetwork], which knows members by
/// name.
final class SimMembership implements Network, Observer {
  private static final String PORT = ":9094";

  private final EventLoop loop;
  private final BiConsumer<String, byte[]> packets;
  private final Consumer<List<String>> listener;
  private final Swim swim;

  /// @param packets carries a packet to a member
  /// @param listener gets the live peers whenever they change
  SimMembership(
      String name,
      EventLoop loop,
      Random random,
      BiConsumer<String, byte[]> packets,
      Consumer<List<String>> listener) {
    this.loop = loop;
    this.packets = packets;
    this.listener = listener;
    swim =
        new Swim(
            name,
            name + PORT,
            SwimTiming.defaults(),
            ClusterTiming.DEFAULT.silenceTimeout(),
            loop,
            this,
            new Swim.IntegrationStatuses(this, random));
  }

  void start(List<String> seeds) {
    swim.seeds(seeds.stream().map(seed -> seed + PORT).collect(Collectors.toSet()));
    swim.start();
  }

  void leave() {
    swim.leave();
  }

  void received(byte[] packet) {
    loop.execute(() -> swim.received(packet));
  }

  void refusedBy(String member) {
    loop.execute(() -> swim.unreachable(member + PORT));
  }

  @Override
  public void send(String address, byte[] packet) {
    packets.accept(address.substring(0, address.indexOf(':')), packet);
  }

  @Override
  public void renew(String address) {
    // Connections do not get stuck here.
  }

  @Override
  public void hangUp(String address) {
    // There are no connections to close.
  }

  @Override
  public void changed() {
    listener.accept(swim.members().stream().map(Claim::name).toList());
  }

  @Override
  public void refused(String reason) {
    throw new IllegalStateException("membership refused: " + reason);
  }

  @Override
  public void impostor(String address) {
    throw new IllegalStateException("an impostor is at " + address);
  }
}
