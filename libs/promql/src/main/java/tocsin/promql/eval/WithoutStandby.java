package tocsin.promql.eval;

import java.util.Arrays;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.labels.ReplicaLabels;
import tocsin.promql.ast.Expr;

/// Removes the own hosts of standby replicas from what a selector has read. The read itself stays
/// whole, so rules that need both hosts can share it.
final class WithoutStandby implements VectorNode {
  /// The results of these functions may lack the `instance` of their input.
  private static final Set<String> RELABELING = Set.of("absent", "label_replace", "label_join");

  private final VectorNode operand;
  private @Nullable Shape shape;
  private int[] rows = {};

  WithoutStandby(VectorNode operand) {
    this.operand = operand;
  }

  /// Whether an expression is a selector or a function of one, which does not spell out the
  /// `instance` of a standby.
  static boolean appliesTo(Expr given) {
    return switch (Expr.bare(given)) {
      case Expr.VectorSelector selector ->
          selector.matchers().stream()
              .noneMatch(each -> each.name().equals("instance") && each.value().contains("@"));
      case Expr.MatrixSelector matrix -> appliesTo(matrix.selector());
      case Expr.Call call ->
          !RELABELING.contains(call.function().name())
              && call.arguments().stream()
                  .anyMatch(each -> !(Expr.bare(each) instanceof Expr.Call) && appliesTo(each));
      default -> false;
    };
  }

  static boolean isStandby(Labels series) {
    return !ReplicaLabels.asScraped(series).equals(series);
  }

  @Override
  public Vector vector(Run run, Grid grid) {
    Vector vector = operand.vector(run, grid);
    Shape current = vector.shape();
    if (current != shape) {
      run.budget().work(current.size());
      rows =
          IntStream.range(0, current.size())
              .filter(row -> isStandby(current.labels(row)))
              .toArray();
      shape = current;
    }
    if (rows.length == 0) {
      return vector;
    }
    int steps = vector.steps();
    run.budget().room(vector.rows(), steps);
    double[] values = vector.values().clone();
    for (int row : rows) {
      Arrays.fill(values, row * steps, (row + 1) * steps, Vector.NONE);
    }
    return vector.with(values, vector.histograms());
  }
}
