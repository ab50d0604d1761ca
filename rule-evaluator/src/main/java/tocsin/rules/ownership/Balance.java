package tocsin.rules.ownership;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Chooses groups to move off the busiest member. All members compute the same plan, and only the
/// busiest acts, so two never pick the same target at once. Each move lowers the highest load, so
/// balancing terminates.
final class Balance {
  /// How far above the mean a member's load may be.
  private static final double TOLERANCE = 1.2;

  /// The total load below which nothing moves, in evaluation seconds per second.
  private static final double NEGLIGIBLE = 0.01;

  /// The cost below which a group is not moved.
  static final double MIN_COST = 1e-6;

  /// The largest share of the load gap that one move may transfer, so that it is a real
  /// improvement.
  static final double MAX_SHARE_OF_GAP = 0.95;

  private Balance() {}

  /// A group and its owner.
  ///
  /// @param cost evaluation seconds per second
  /// @param idle whether it may move now
  record Placed(String group, String member, double cost, boolean idle) {}

  /// A planned change of owner.
  record Move(String group, String from, String to) {}

  /// The load of each member.
  static Map<String, Double> loads(List<String> members, List<Placed> groups) {
    var loads = new HashMap<String, Double>();
    members.forEach(member -> loads.put(member, 0.0));
    groups.forEach(each -> loads.merge(each.member(), each.cost(), Double::sum));
    return loads;
  }

  /// Plans up to `most` moves away from the busiest member.
  static List<Move> moves(List<String> members, List<Placed> groups, int most) {
    Map<String, Double> loads = loads(members, groups);
    double whole = loads.values().stream().mapToDouble(Double::doubleValue).sum();
    String busiest = extreme(loads, Comparator.reverseOrder());
    var left =
        new ArrayList<>(groups.stream().filter(each -> each.member().equals(busiest)).toList());
    var moves = new ArrayList<Move>();
    while (moves.size() < most
        && whole > NEGLIGIBLE
        && loads.getOrDefault(busiest, 0.0) > TOLERANCE * whole / loads.size()) {
      String idlest = extreme(loads, Comparator.naturalOrder());
      double gap = loads.getOrDefault(busiest, 0.0) - loads.getOrDefault(idlest, 0.0);
      Optional<Placed> best = best(left, gap);
      if (best.isEmpty()) {
        break;
      }
      Placed given = best.get();
      left.remove(given);
      loads.merge(busiest, -given.cost(), Double::sum);
      loads.merge(idlest, given.cost(), Double::sum);
      moves.add(new Move(given.group(), busiest, idlest));
    }
    return moves;
  }

  private static String extreme(Map<String, Double> loads, Comparator<Double> first) {
    return loads.entrySet().stream()
        .min(
            Map.Entry.<String, Double>comparingByValue(first)
                .thenComparing(Map.Entry.comparingByKey()))
        .map(Map.Entry::getKey)
        .orElse("");
  }

  /// The group whose cost is closest to half the gap between two members.
  private static Optional<Placed> best(List<Placed> groups, double gap) {
    return groups.stream()
        .filter(Placed::idle)
        .filter(each -> each.cost() > MIN_COST && each.cost() < MAX_SHARE_OF_GAP * gap)
        .min(
            Comparator.comparingDouble((Placed each) -> Math.abs(each.cost() - gap / 2))
                .thenComparing(Placed::group));
  }
}
