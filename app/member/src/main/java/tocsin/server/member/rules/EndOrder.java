package tocsin.server.member.rules;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import tocsin.labels.Labels;

/// The inhibitions among alerts that end at the same time. Each must reach the pipeline before the
/// alert that inhibits it, or a flush in between would notify it.
final class EndOrder {
  /// Alerts can inhibit each other in a cycle.
  private static final int MAX_DEPTH = 16;

  private final Set<Labels> ending;
  private final Map<Labels, Labels> inhibitedBy = new HashMap<>();
  private final Set<Labels> inhibitors;

  /// @param inhibitorOf gives one alert that inhibits another now
  EndOrder(Set<Labels> ending, Function<Labels, Optional<Labels>> inhibitorOf) {
    this.ending = ending;
    for (Labels alert : ending) {
      inhibitorOf.apply(alert).filter(ending::contains).ifPresent(by -> inhibitedBy.put(alert, by));
    }
    this.inhibitors = new HashSet<>(inhibitedBy.values());
  }

  boolean ends(Labels alert) {
    return ending.contains(alert);
  }

  /// Whether an alert ends, and inhibits another that does.
  boolean inhibits(Labels alert) {
    return inhibitors.contains(alert);
  }

  /// Whether an alert's place in the order matters.
  boolean includes(Labels alert) {
    return inhibits(alert) || inhibitedBy.containsKey(alert);
  }

  /// The length of an alert's chain of inhibitors. The alerts with the longest go first.
  int depth(Labels alert) {
    int depth = 0;
    Labels above = inhibitedBy.get(alert);
    while (above != null && depth < MAX_DEPTH) {
      above = inhibitedBy.get(above);
      depth++;
    }
    return depth;
  }
}
