package tocsin.cluster;

import java.time.Duration;
import java.util.List;

/// The view of a healthy member without peers, as in a replay.

public record LoneView(String self) implements ClusterView {
  @Override
  public List<String> live() {
    return List.of(self);
  }

  @Override
  public boolean isInMajority() {
    return true;
  }

  @Override
  public boolean isInformed() {
    return true;
  }

  @Override
  public boolean hasStalled() {
    return false;
  }

  @Override
  public Duration lag(String peer) {
    return Duration.ZERO;
  }

  @Override
  public Duration backlog() {
    return Duration.ZERO;
  }

  @Override
  public boolean isFlapping(String peer) {
    return false;
  }

  @Override
  public boolean isStarting(String peer) {
    return false;
  }

  @Override
  public boolean hasWrongClock() {
    return false;
  }

  @Override
  public boolean isFit() {
    return true;
  }

  @Override
  public void watch(Runnable listener) {
    // It never changes.
  }
}
