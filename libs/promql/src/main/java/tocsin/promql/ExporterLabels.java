package tocsin.promql;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;

/// The series of one source in which an exporter has set a label of the source itself. Remote write
/// leaves such a label alone, so `search_health{cluster="logs"}` may come from `cluster="eu"`.
///
/// @param names the labels that tell sources apart
/// @param targets by their values in such series, the source's targets that have them
/// @param exclusive those of the values that no other source has
public record ExporterLabels(
    List<String> names, Map<Labels, Set<Labels>> targets, Set<Labels> exclusive) {
  public static final ExporterLabels NONE = new ExporterLabels(List.of(), Map.of(), Set.of());

  private static final List<String> TARGET = List.of("instance", "job");

  /// Finds those of a source. Thread-safe.
  public interface Lookup {
    /// Returns the same instance for as long as they are unchanged.
    ExporterLabels exporterLabels(Labels source);
  }

  /// The `job` and `instance` of a series; empty if it lacks either, as most sums do.
  public static Labels targetOf(Labels series) {
    Labels target = series.retain(TARGET);
    return target.size() == TARGET.size() ? target : Labels.EMPTY;
  }

  /// Whether a stored series is one of them.
  public boolean contains(Labels series) {
    if (targets.isEmpty()) {
      return false;
    }
    Labels value = series.retain(names);
    Labels target = targetOf(series);
    return target.isEmpty()
        ? exclusive.contains(value)
        : targets.getOrDefault(value, Set.of()).contains(target);
  }

  /// Adds those that the source had at another time.
  public ExporterLabels with(ExporterLabels other) {
    var both = new HashMap<>(targets);
    other.targets.forEach((value, more) -> both.merge(value, more, ExporterLabels::union));
    return new ExporterLabels(names, both, union(exclusive, other.exclusive));
  }

  private static Set<Labels> union(Set<Labels> some, Set<Labels> others) {
    return Stream.concat(some.stream(), others.stream()).collect(Collectors.toSet());
  }

  /// Selects a superset of them. There must be some.
  Stream<Matcher> matchers() {
    return names.stream()
        .map(name ->
            new Scope(
                    name,
                    targets.keySet().stream().map(value -> value.get(name)).distinct().toList())
                .matcher());
  }
}
