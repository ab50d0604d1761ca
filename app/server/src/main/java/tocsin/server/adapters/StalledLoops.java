package tocsin.server.adapters;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tocsin.cluster.ClusterTiming;
import tocsin.loop.LoopThread;

/// Describes the event loop that one task has held the longest, if that counts as a pause.
public final class StalledLoops {
  private StalledLoops() {}

  /// A stall that still lasts.
  public static Optional<String> now(List<LoopThread> loops) {
    return longest(loops, LoopThread::currentStall, "has been stalled");
  }

  /// A stall of the last five minutes.
  public static Optional<String> recently(List<LoopThread> loops) {
    return longest(loops, LoopThread::recentStall, "was recently stalled");
  }

  private static Optional<String> longest(
      List<LoopThread> loops, Function<LoopThread, Duration> stall, String verb) {
    return loops.stream()
        .map(loop -> Map.entry(loop.load().name(), stall.apply(loop)))
        .max(Map.Entry.comparingByValue())
        .filter(each -> each.getValue().compareTo(ClusterTiming.DEFAULT.pauseThreshold()) >= 0)
        .map(each ->
            "The %s loop %s for %d s. Check this member's CPU and memory"
                .formatted(each.getKey(), verb, each.getValue().toSeconds()));
  }
}
