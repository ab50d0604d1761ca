package tocsin.mesh;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import tocsin.cluster.ClusterTiming;
import tocsin.cluster.ClusterView;
import tocsin.loop.EventLoop;

/// The cluster according to the mesh. The server and the simulation both use it.
public final class MeshClusterView implements ClusterView {
  private final Links links;
  private final Mesh mesh;
  private final EventLoop loop;

  /// A view for `loop`. [#isInformed] covers the replicated maps that this loop owns.
  public MeshClusterView(Links links, Mesh mesh, EventLoop loop) {
    this.links = links;
    this.mesh = mesh;
    this.loop = loop;
  }

  @Override
  public String self() {
    return links.self();
  }

  @Override
  public List<String> live() {
    var live = new ArrayList<String>();
    links.peers().forEach(peer -> live.add(peer.name()));
    live.add(links.self());
    return live;
  }

  @Override
  public boolean isInMajority() {
    int others = links.peers().size();
    int all = 1 + Math.max(links.named(), others + links.failed());
    return 2 * (1 + others) > all;
  }

  @Override
  public boolean isInformed() {
    return mesh.isInformed(loop);
  }

  @Override
  public boolean hasWrongClock() {
    return mesh.hasWrongClock();
  }

  @Override
  public boolean isFit() {
    return mesh.isFit();
  }

  @Override
  public boolean isStarting(String peer) {
    return mesh.isStarting(loop, peer);
  }

  @Override
  public boolean hasStalled() {
    return mesh.hasStalled(loop);
  }

  @Override
  public Duration lag(String peer) {
    return mesh.health(loop).lag(peer);
  }

  /// Whether a live peer has let a write wait for longer than the ack timeout, and still does.
  public boolean isSilent(String peer) {
    return mesh.health(loop).isSilent(peer, ClusterTiming.DEFAULT.ackTimeout());
  }

  @Override
  public Duration backlog() {
    return mesh.health(loop).backlog();
  }

  @Override
  public boolean isFlapping(String peer) {
    return mesh.health(loop).isFlapping(peer);
  }

  @Override
  public void watch(Runnable listener) {
    links.watch(listener);
    mesh.whenInformed(listener);
  }
}
