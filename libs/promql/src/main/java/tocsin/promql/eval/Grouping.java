package tocsin.promql.eval;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tocsin.labels.Labels;
import tocsin.promql.ast.Expr;

/// Which group each row belongs to. Found once for a shape.
///
/// @param of the group of each row
/// @param output the labels of the groups, in order of their first row
record Grouping(Shape input, int[] of, Shape output) {
  /// @param constant rows that differ only in these are one group, which has those of any row
  static Grouping of(Shape input, Expr.Grouping grouping, Labels constant, Budget budget) {
    var names = new ArrayList<>(grouping.labels());
    if (grouping.without()) {
      names.addAll(Relabel.METADATA);
    }
    boolean single = !grouping.without() && names.isEmpty();
    Map<Labels, Integer> groups = new HashMap<>();
    var keys = new ArrayList<Labels>();
    int[] of = new int[input.size()];
    for (int row = 0; row < of.length; row++) {
      budget.compareLabels(1);
      Labels key =
          single
              ? Labels.EMPTY
              : grouping.without()
                  ? input.labels(row).without(names)
                  : input.labels(row).retain(names);
      Integer group = groups.putIfAbsent(key.minus(constant), keys.size());
      if (group == null) {
        of[row] = keys.size();
        budget.labels(1);
        keys.add(key);
      } else {
        of[row] = group;
        if (key.size() > keys.get(group).size()) {
          keys.set(group, key);
        }
      }
    }
    return new Grouping(input, of, output(input, of, keys));
  }

  private static Shape output(Shape input, int[] of, List<Labels> keys) {
    boolean[] drops = new boolean[keys.size()];
    for (int row = 0; row < of.length; row++) {
      drops[of[row]] |= input.drops(row);
    }
    return new Shape(keys.toArray(Labels[]::new), drops);
  }

  int groups() {
    return output.size();
  }

  /// The rows of each group, in order.
  int[][] members() {
    int[] sizes = new int[groups()];
    for (int group : of) {
      sizes[group]++;
    }
    int[][] members = new int[groups()][];
    for (int group = 0; group < members.length; group++) {
      members[group] = new int[sizes[group]];
    }
    int[] next = new int[groups()];
    for (int row = 0; row < of.length; row++) {
      members[of[row]][next[of[row]]++] = row;
    }
    return members;
  }
}
