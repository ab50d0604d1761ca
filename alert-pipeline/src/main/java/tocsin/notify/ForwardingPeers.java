package tocsin.notify;

import java.time.Duration;
import java.util.List;
import tocsin.cluster.ClusterView;

/// Passes on everything that a [ClusterView] knows.
public class ForwardingPeers implements Peers {
  private final ClusterView cluster;

  protected ForwardingPeers(ClusterView cluster) {
    this.cluster = cluster;
  }

  @Override
  public String self() {
    return cluster.self();
  }

  @Override
  public List<String> live() {
    return cluster.live();
  }

  @Override
  public boolean isInMajority() {
    return cluster.isInMajority();
  }

  @Override
  public boolean isInformed() {
    return cluster.isInformed();
  }

  @Override
  public boolean hasWrongClock() {
    return cluster.hasWrongClock();
  }

  @Override
  public boolean isFit() {
    return cluster.isFit();
  }

  @Override
  public boolean isStarting(String peer) {
    return cluster.isStarting(peer);
  }

  @Override
  public Duration lag(String peer) {
    return cluster.lag(peer);
  }

  @Override
  public Duration backlog() {
    return cluster.backlog();
  }

  @Override
  public boolean isFlapping(String peer) {
    return cluster.isFlapping(peer);
  }

  @Override
  public boolean hasStalled() {
    return cluster.hasStalled();
  }

  @Override
  public void watch(Runnable listener) {
    cluster.watch(listener);
  }
}
