package tocsin.server.explain;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import tocsin.labels.Labels;
import tocsin.server.explain.RuleSource.Value;

/// Finds a pending alert that took the place of another with other labels, which had taken the
/// place of a third, each before its `for` had passed.
final class LabelChanges {
  /// One change is a deployment, and two may be a coincidence.
  static final int CHANGES = 3;

  private static final int MAX_FOLLOWED = 10;

  /// An alert's consecutive evaluations, as multiples of the interval.
  private record Run(Labels labels, long first, long last) {}

  /// @param labels the names of the labels whose values changed
  /// @param every the longest time between two changes
  record Found(SortedSet<String> labels, Duration every) {}

  private final Map<Long, List<Run>> byLast = new HashMap<>();
  private final Duration interval;
  private final Duration holdFor;

  /// @param states a range of a rule's `ALERTS_FOR_STATE`
  LabelChanges(List<Value> states, Duration interval, Duration holdFor) {
    this.interval = interval;
    this.holdFor = holdFor;
    for (Value state : states) {
      List<Long> steps = state.times().stream().map(this::step).toList();
      int first = 0;
      for (int i = 0; i < steps.size(); i++) {
        if (i + 1 == steps.size() || steps.get(i + 1) > steps.get(i) + 1) {
          byLast
              .computeIfAbsent(steps.get(i), _ -> new ArrayList<>())
              .add(new Run(state.labels(), steps.get(first), steps.get(i)));
          first = i + 1;
        }
      }
    }
  }

  private long step(Instant time) {
    return time.toEpochMilli() / Math.max(1, interval.toMillis());
  }

  /// Present if all the latest alerts, or the first few of many, come from such changes.
  Optional<Found> find() {
    List<Optional<Found>> found =
        byLast.entrySet().stream().max(Map.Entry.comparingByKey()).stream()
            .flatMap(latest -> latest.getValue().stream())
            .sorted(Comparator.comparingLong(Run::first).thenComparing(Run::labels))
            .limit(MAX_FOLLOWED)
            .map(this::follow)
            .toList();
    return found.isEmpty() || found.contains(Optional.<Found>empty())
        ? Optional.empty()
        : found.getFirst();
  }

  private Optional<Found> follow(Run latest) {
    var labels = new TreeSet<String>();
    long longest = 0;
    Run run = latest;
    for (int i = 0; i < CHANGES; i++) {
      Labels after = run.labels();
      run =
          byLast.getOrDefault(run.first() - 1, List.of()).stream()
              .min(
                  Comparator.comparingInt((Run each) -> differing(each.labels(), after).size())
                      .thenComparing(Run::labels))
              .orElse(null);
      if (run == null || interval.multipliedBy(run.last() - run.first()).compareTo(holdFor) >= 0) {
        return Optional.empty();
      }
      labels.addAll(differing(run.labels(), after));
      longest = Math.max(longest, run.last() - run.first() + 1);
    }
    return Optional.of(new Found(labels, interval.multipliedBy(longest)));
  }

  private static SortedSet<String> differing(Labels one, Labels other) {
    var names = new TreeSet<>(one.toMap().keySet());
    names.addAll(other.toMap().keySet());
    names.removeIf(name -> one.get(name).equals(other.get(name)));
    return names;
  }
}
