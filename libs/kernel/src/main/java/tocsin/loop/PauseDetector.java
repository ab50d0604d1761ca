package tocsin.loop;

import java.time.Duration;
import java.time.Instant;
import tocsin.cluster.ClusterTiming;

/// Detects that this process or its machine was paused, and may have missed updates. Confined to
/// one loop.
public final class PauseDetector {
  private static final Duration PAUSE_THRESHOLD = ClusterTiming.DEFAULT.pauseThreshold();

  private final EventLoop loop;
  private long beatNanos;
  private Instant beatAt;

  /// Starts with a beat. Call [#beat] about once a second.
  public PauseDetector(EventLoop loop) {
    this.loop = loop;
    this.beatNanos = loop.monotonicNanos();
    this.beatAt = loop.now();
  }

  /// Records that the process is running.
  public void beat() {
    beatNanos = loop.monotonicNanos();
    beatAt = loop.now();
  }

  /// Whether the last beat is older than the pause threshold. Both clocks are checked, because
  /// either may stop during a suspension.
  public boolean isMissed() {
    return loop.monotonicNanos() - beatNanos > PAUSE_THRESHOLD.toNanos()
        || Duration.between(beatAt, loop.now()).compareTo(PAUSE_THRESHOLD) > 0;
  }
}
