package tocsin.rules.promql;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.rules.SampleSink.Sample;

/// Tells scraped series from those that a job pushes itself. A scraper marks the end of a series,
/// so one that just stops is likely to be late. A job simply exits.
final class ScrapedTargets {
  static final List<Matcher> UP = List.of(Matcher.equal(Labels.METRIC_NAME, "up"));

  private final Map<Set<String>, Set<Labels>> byNames = new HashMap<>();

  ScrapedTargets(List<Sample> up) {
    for (Sample sample : up) {
      Labels target = sample.labels().without(Set.of(Labels.METRIC_NAME));
      if (!target.isEmpty()) {
        byNames.computeIfAbsent(target.toMap().keySet(), _ -> new HashSet<>()).add(target);
      }
    }
  }

  /// Whether a series has all labels of some `up` series.
  boolean include(Labels series) {
    return byNames.entrySet().stream()
        .anyMatch(each -> each.getValue().contains(series.retain(each.getKey())));
  }
}
