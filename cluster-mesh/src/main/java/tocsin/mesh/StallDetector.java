package tocsin.mesh;

import tocsin.loop.EventLoop;

/// Detects that a loop did not run for longer than its peers wait for a reply, so that their
/// messages may be waiting for it. Confined to that loop.
final class StallDetector {
  private final EventLoop loop;
  private final long longestGapNanos;
  private long beatNanos;
  private long steadyNanos;

  StallDetector(EventLoop loop, MeshTiming timing) {
    this.loop = loop;
    longestGapNanos = Math.max(timing.confirmWithin().toNanos(), 2 * timing.tick().toNanos());
    beatNanos = loop.monotonicNanos();
    steadyNanos = beatNanos;
  }

  /// Records that the loop runs. Call this at every tick.
  ///
  /// @return the length of the stall that has just ended, or 0
  long beat() {
    long now = loop.monotonicNanos();
    long gap = now - beatNanos;
    beatNanos = now;
    if (gap <= longestGapNanos) {
      return 0;
    }
    steadyNanos = now + longestGapNanos / 3;
    return gap;
  }

  /// Whether the last stall is so recent that the peers' messages may still be arriving.
  boolean hasStalled() {
    long now = loop.monotonicNanos();
    return now - beatNanos > longestGapNanos || now - steadyNanos < 0;
  }
}
