package tocsin.jepsen.soak;

import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;

/// Decides whether a measurement still grows at the end of a run.
///
/// A directory shrinks whenever a file expires, so its median is chance. Its peak is chance too,
/// because a restart causes a short burst. So upper quartiles are compared.
///
/// The live heap and the entries of a map get a fixed allowance. A share of their size would hide a
/// leak under all that a member holds anyway.
final class Growth {
  private static final int PERIOD_HOURS = 48;

  /// Steady growth through ten days would add 27% in the last period.
  private static final double LIMIT = 1.15;

  /// A member that never stops gains about a third of this in the last period.
  private static final long HEAP_NOISE = 1 << 20;

  private Growth() {}

  /// Describes the growth of the last two days beyond any two days before.

  static Optional<String> of(String name, NavigableMap<Integer, Long> byHour, int hours) {

    long noise = name.endsWith("bytes") ? 16 << 10 : 8;
    Level high = Level.of(byHour, hours, 0.75);
    boolean grows;
    if (name.endsWith("live heap bytes")) {
      grows = high.rise() > HEAP_NOISE;
    } else if (name.endsWith("entries")) {
      // A queue is longer on a busy machine, but only a leak raises its minimum too.
      grows = high.rise() > noise && Level.of(byHour, hours, 0).rise() > noise;
    } else {
      grows = high.last() > high.earlier() * LIMIT + noise;
    }
    return grows
        ? Optional.of(name + " grew from " + high.earlier() + " to " + high.last())
        : Optional.empty();
  }

  /// A quantile of the last period, and the highest such quantile before.
  private record Level(long earlier, long last) {
    static Level of(NavigableMap<Integer, Long> byHour, int hours, double rank) {
      long earlier = 0;
      for (int end = hours - PERIOD_HOURS; end > 0; end -= PERIOD_HOURS) {
        earlier = Math.max(earlier, quantile(byHour, end, rank));
      }
      return new Level(earlier, quantile(byHour, hours, rank));
    }

    long rise() {
      return last - earlier;
    }
  }

  private static long quantile(NavigableMap<Integer, Long> byHour, int end, double rank) {
    List<Long> sorted = byHour.subMap(end - PERIOD_HOURS, end).values().stream().sorted().toList();
    return sorted.isEmpty() ? 0 : sorted.get((int) (sorted.size() * rank));
  }
}
