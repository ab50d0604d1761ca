package tocsin.rules.time;

import java.time.Duration;
import tocsin.loop.EventLoop;

/// A restartable timeout on a loop's monotonic clock.
public final class Deadline {
  private final EventLoop loop;
  private final Duration timeout;
  private boolean started;
  private long startNanos;

  public Deadline(EventLoop loop, Duration timeout) {
    this.loop = loop;
    this.timeout = timeout;
  }

  public void restart() {
    started = true;
    startNanos = loop.monotonicNanos();
  }

  public void startIfClear() {
    if (!started) {
      restart();
    }
  }

  public void clear() {
    started = false;
  }

  /// Whether it was started and has not passed yet.
  public boolean isPending() {
    return started && loop.monotonicNanos() - startNanos < timeout.toNanos();
  }

  public Duration remaining() {
    return isPending() ? timeout.minusNanos(loop.monotonicNanos() - startNanos) : Duration.ZERO;
  }
}
