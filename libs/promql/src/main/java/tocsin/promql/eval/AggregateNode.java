package tocsin.promql.eval;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.promql.ast.Aggregator;
import tocsin.promql.ast.Expr;

/// An aggregation. Groups are recomputed only when the input shape changes.
final class AggregateNode implements VectorNode {
  private final Expr.Aggregate node;
  private final VectorNode operand;
  private final @Nullable ScalarNode parameter;
  private final Labels constant;
  private @Nullable Grouping grouping;

  AggregateNode(
      Expr.Aggregate node, VectorNode operand, @Nullable ScalarNode parameter, Labels constant) {
    this.constant = constant;
    this.node = node;
    this.operand = operand;
    this.parameter = parameter;
  }

  boolean countsValues() {
    return node.aggregator() == Aggregator.COUNT_VALUES;
  }

  /// Evaluates `count_values` to sparse series, because each input sample may create one.
  List<Result.Series> valuesCounted(Run run, Grid grid) {
    Vector input = operand.vector(run, grid);
    return new CountValues(input, grouping(run, input), run.budget(), node).series(grid);
  }

  private Grouping grouping(Run run, Vector input) {
    Grouping found = grouping;
    if (found == null || found.input() != input.shape()) {
      found = Grouping.of(input.shape(), node.grouping(), constant, run.budget());
      grouping = found;
    }
    return found;
  }

  @Override
  public Vector vector(Run run, Grid grid) {
    Vector input = operand.vector(run, grid);
    double[] given = parameter == null ? new double[0] : parameter.scalar(run, grid);
    Grouping found = grouping(run, input);
    var fold = new Fold(input, found, run, node);
    Vector result =
        switch (node.aggregator()) {
          case SUM -> fold.sum();
          case AVG -> fold.mean();
          case COUNT -> fold.count(false);
          case GROUP -> fold.count(true);
          case MIN -> fold.extreme(false);
          case MAX -> fold.extreme(true);
          case STDVAR -> fold.variance(false);
          case STDDEV -> fold.variance(true);
          case QUANTILE -> fold.quantile(given);
          case TOPK, BOTTOMK -> new Ranking(input, found, run, node).rank(given);
          case LIMITK -> new Limiting(input, found, run, node).first(given);
          case LIMIT_RATIO -> new Limiting(input, found, run, node).share(given);
          case COUNT_VALUES -> new CountValues(input, found, run.budget(), node).count();
        };
    return run.held(result);
  }
}
