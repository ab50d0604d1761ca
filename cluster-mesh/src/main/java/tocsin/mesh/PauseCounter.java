package tocsin.mesh;

import tocsin.loop.EventLoop;
import tocsin.loop.PauseDetector;

/// Counts the pauses of one loop, after each of which its maps fetch the peers' state. Any work of
/// any map shows that the loop runs, so a timer that waits behind others is not taken for a pause.
/// Confined to that loop.
final class PauseCounter {
  private final PauseDetector heartbeat;
  private long ended;

  PauseCounter(EventLoop loop) {
    heartbeat = new PauseDetector(loop);
  }

  /// Records that the loop runs.
  void beat() {
    ended = count();
    heartbeat.beat();
  }

  /// The number of pauses, including one that no beat has followed yet.
  long count() {
    return heartbeat.isMissed() ? ended + 1 : ended;
  }
}
