package tocsin.inhibit;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;

/// Follows the inhibitors of an alert, and theirs, to a *root*: an alert that nothing inhibits, or
/// a cycle that nothing else inhibits. Use an instance once.
///
/// This is Tarjan's algorithm, up to the first strongly connected component that it completes. That
/// component has no inhibitor outside it, and every other alert that was visited has one. The
/// sources that targets have in common are one node, so the work is linear in the number of alerts.
public final class CycleSearch {
  /// The position of a set of sources that was found empty.
  private static final int NOWHERE = Integer.MAX_VALUE;

  private final Function<Labels, List<Sources>> inhibitors;
  private final Predicate<Object> isOutside;
  private final Map<Object, Integer> positions = new HashMap<>();
  private final Map<Object, Alert> alerts = new HashMap<>();
  private final List<Object> visited = new ArrayList<>();
  private final ArrayDeque<Step> path = new ArrayDeque<>();

  /// The alerts that inhibit a target under one rule.
  ///
  /// @param id equal for the targets that have the same sources
  public record Sources(Object id, Iterable<Alert> firing) {}

  private static final class Step {
    private final int position;
    private final Iterator<?> next;
    private int lowest;

    private Step(int position, Iterator<?> next) {
      this.position = position;
      this.next = next;
      this.lowest = position;
    }
  }

  /// Creates a search.
  ///
  /// @param isOutside tests for the nodes of an earlier search. None of them is in a root cycle
  ///   with the alert of this one, or that search would have visited it
  public CycleSearch(Function<Labels, List<Sources>> inhibitors, Predicate<Object> isOutside) {
    this.inhibitors = inhibitors;
    this.isOutside = isOutside;
  }

  /// Returns the alerts of the first root that is a cycle, which need not contain `start`. The
  /// result is empty if the search ends anywhere else.
  public List<Alert> from(Labels start) {
    visit(start.fingerprint(), inhibitors.apply(start).iterator());
    while (true) {
      Step step = path.getLast();
      if (step.next.hasNext()) {
        if (!follow(step, step.next.next())) {
          return List.of();
        }
        continue;
      }
      path.removeLast();
      if (step.lowest < step.position) {
        path.getLast().lowest = Math.min(path.getLast().lowest, step.lowest);
      } else if (step.position < visited.size() - 1) {
        return members(step.position);
      } else if (visited.getLast() instanceof Fingerprint) {
        return List.of();
      } else {
        positions.put(visited.removeLast(), NOWHERE);
      }
    }
  }

  /// The fingerprints and the IDs of sources that the search has visited.
  Set<Object> visited() {
    return Set.copyOf(visited);
  }

  /// Returns false if the node is outside.
  private boolean follow(Step from, Object node) {
    Object id = node instanceof Sources sources ? sources.id() : ((Alert) node).fingerprint();
    if (isOutside.test(id)) {
      return false;
    }
    if (node instanceof Alert alert) {
      alerts.put(id, alert);
    }
    Integer position = positions.get(id);
    if (position != null) {
      from.lowest = Math.min(from.lowest, position);
    } else if (node instanceof Sources sources) {
      visit(id, sources.firing().iterator());
    } else {
      visit(id, inhibitors.apply(((Alert) node).labels()).iterator());
    }
    return true;
  }

  private void visit(Object id, Iterator<?> next) {
    positions.put(id, visited.size());
    path.addLast(new Step(visited.size(), next));
    visited.add(id);
  }

  private List<Alert> members(int from) {
    var members = new ArrayList<Alert>();
    for (Object id : visited.subList(from, visited.size())) {
      Alert alert = alerts.get(id);
      if (alert != null) {
        members.add(alert);
      }
    }
    return members;
  }
}
