package tocsin.promql.eval;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.labels.ReplicaLabels;

/// An operand whose `instance` is about to be dropped. Each replica of an HA pair has its own
/// series for a loopback target, and only one of them may count. That is the one with the larger
/// value, because most rules page on large values.
final class OneReplica implements VectorNode {
  private final VectorNode operand;
  private @Nullable Shape shape;

  /// Each has the rows of one series on several replicas.
  private List<List<Integer>> twins = List.of();

  private OneReplica(VectorNode operand) {
    this.operand = operand;
  }

  /// The operand of a grouping or a matching.
  ///
  /// @param keepsNamed whether it keeps the named labels, or the others
  static VectorNode of(VectorNode operand, boolean keepsNamed, List<String> names) {
    return keepsNamed == names.contains("instance") ? operand : new OneReplica(operand);
  }

  @Override
  public Vector vector(Run run, Grid grid) {
    Vector vector = operand.vector(run, grid);
    if (vector.shape() != shape) {
      twins = findTwins(vector.shape(), run.budget());
      shape = vector.shape();
    }
    if (twins.isEmpty()) {
      return vector;
    }
    int steps = vector.steps();
    run.budget().room(vector.rows(), steps);
    double[] values = vector.values().clone();
    for (List<Integer> rows : twins) {
      run.budget().work((long) rows.size() * steps);
      for (int step = 0; step < steps; step++) {
        keepLargest(values, rows, step, steps);
      }
    }
    return vector.with(values, vector.histograms());
  }

  private static void keepLargest(double[] values, List<Integer> rows, int step, int steps) {
    int kept = -1;
    for (int row : rows) {
      int index = row * steps + step;
      if (Vector.isNone(values[index])) {
        continue;
      }
      if (kept >= 0 && !(values[index] > values[kept])) {
        values[index] = Vector.NONE;
      } else {
        if (kept >= 0) {
          values[kept] = Vector.NONE;
        }
        kept = index;
      }
    }
  }

  private static List<List<Integer>> findTwins(Shape shape, Budget budget) {
    boolean hasStandby = false;
    for (int row = 0; row < shape.size() && !hasStandby; row++) {
      budget.cell(row);
      hasStandby = shape.labels(row).get("instance").indexOf('@') >= 0;
    }
    if (!hasStandby) {
      return List.of();
    }
    var rows = new HashMap<Labels, List<Integer>>();
    for (int row = 0; row < shape.size(); row++) {
      budget.compareLabels(1);
      rows.computeIfAbsent(ReplicaLabels.asScraped(shape.labels(row)), _ -> new ArrayList<>(1))
          .add(row);
    }
    return rows.values().stream().filter(same -> same.size() > 1).toList();
  }
}
