package tocsin.config.lint;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tocsin.labels.Matcher;

/// Finds the selections that together take every alert of another. An answer is certain. The work
/// for one file is limited, and nothing is found beyond that limit.
final class Coverage {
  /// Enough to compare each of 3,000 overlapping sibling routes with all earlier ones.
  private static final int MAX_STEPS = 10_000_000;

  /// What a search for a contradiction costs, besides the size of its matchers.
  private static final int STEPS_OF_A_PROOF = 500;

  /// The most selections whose union is analysed.
  private static final int MAX_UNION = 12;

  private long steps;

  /// The positions of the takers that leave none of the alerts; empty if some alert may be left.
  List<Integer> find(Selection alerts, Takers indexed) {
    List<Selection> takers = indexed.all();
    BitSet candidates = indexed.candidates(alerts);
    var overlapping = new ArrayList<Integer>();
    for (int i = candidates.nextSetBit(0);
        i >= 0 && spend(Math.max(1, takers.get(i).values().size()));
        i = candidates.nextSetBit(i + 1)) {
      switch (compareValues(alerts, takers.get(i))) {
        case DISJOINT -> {}
        case PARTLY -> overlapping.add(i);
        case POSSIBLY_ALL -> {
          if (isWithin(alerts, takers.get(i))) {
            return List.of(i);
          }
          overlapping.add(i);
        }
      }
    }
    if (overlapping.size() < 2
        || overlapping.size() > MAX_UNION
        || !leavesNone(alerts, takers, overlapping)) {
      return List.of();
    }
    List<Integer> needed = overlapping;
    for (int taker : overlapping) {
      List<Integer> others = needed.stream().filter(other -> other != taker).toList();
      if (leavesNone(alerts, takers, others)) {
        needed = others;
      }
    }
    return needed;
  }

  private enum Overlap {
    DISJOINT,
    PARTLY,
    POSSIBLY_ALL
  }

  /// A quick look at the listed values, which settles nearly all pairs of sibling routes.
  private static Overlap compareValues(Selection alerts, Selection taker) {
    Overlap overlap = Overlap.POSSIBLY_ALL;
    for (Map.Entry<String, Set<String>> taken : taker.values().entrySet()) {
      Set<String> possible = alerts.values().get(taken.getKey());
      if (possible == null) {
        overlap = Overlap.PARTLY;
      } else if (Collections.disjoint(possible, taken.getValue())) {
        return Overlap.DISJOINT;
      }
    }
    return overlap;
  }

  /// An alert escapes the first taker by failing one of its matchers, and the others must take it.
  private boolean leavesNone(Selection alerts, List<Selection> all, List<Integer> takers) {
    if (!canAfford(alerts)) {
      return false;
    }
    if (alerts.isEmpty() || takers.isEmpty()) {
      return alerts.isEmpty();
    }
    List<Integer> others = takers.subList(1, takers.size());
    return all.get(takers.getFirst()).matchers().stream()
        .allMatch(matcher -> leavesNone(alerts.without(matcher), all, others));
  }

  private boolean isWithin(Selection alerts, Selection taker) {
    for (Matcher matcher : taker.matchers()) {
      if (alerts.matchers().contains(matcher)) {
        continue;
      }
      Selection escaping = alerts.without(matcher);
      if (!canAfford(escaping) || !escaping.isEmpty()) {
        return false;
      }
    }
    return true;
  }

  /// Counts the work of searching a selection for a contradiction. False once the limit is reached.
  boolean canAfford(Selection alerts) {
    long size = alerts.matchers().stream().mapToLong(matcher -> 1 + matcher.value().length()).sum();
    return spend(STEPS_OF_A_PROOF + size * alerts.matchers().size());
  }

  private boolean spend(long work) {
    if (steps > MAX_STEPS) {
      return false;
    }
    steps += work;
    return true;
  }
}
