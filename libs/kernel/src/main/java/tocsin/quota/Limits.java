package tocsin.quota;

import java.util.Map;

/// The limits of one team. A missing one or zero means unlimited.
public record Limits(Map<Limit, Long> maximums) {
  /// No limits.
  public static final Limits NONE = new Limits(Map.of());

  /// Copies the map.
  public Limits {
    maximums = Map.copyOf(maximums);
  }

  /// The maximum; zero for none.
  public long of(Limit limit) {
    return maximums.getOrDefault(limit, 0L);
  }

  /// Whether an amount is within a limit.
  public boolean allow(Limit limit, long amount) {
    return of(limit) == 0 || amount <= of(limit);
  }
}
