package tocsin.promql.eval;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.labels.Quoting;

/// Finds the rows of a rate that do not look like counters. Computed once per shape, so that
/// reading samples needs no labels.
final class CounterNames {
  private final Shape shape;
  private final List<Suspect> suspects = new ArrayList<>();

  /// A row and its annotation.
  private record Suspect(int row, String remark) {}

  private CounterNames(Shape shape, boolean typed, Budget budget) {
    this.shape = shape;
    String metric = "";
    String remark = "";
    for (int row = 0; row < shape.size(); row++) {
      budget.work(1);
      Labels labels = shape.labels(row);
      String name = labels.get(Labels.METRIC_NAME);
      if (typed || !name.equals(metric)) {
        metric = name;
        remark = typed ? byType(labels, name) : byName(name);
      }
      if (!remark.isEmpty()) {
        suspects.add(new Suspect(row, remark));
      }
    }
  }

  /// Reuses `known` if it has the same shape.
  static CounterNames of(Shape shape, @Nullable CounterNames known, boolean typed, Budget budget) {
    return known != null && known.shape == shape ? known : new CounterNames(shape, typed, budget);
  }

  private static String byType(Labels labels, String metric) {
    String type = labels.get("__type__");
    return metric.isEmpty() || type.equals("counter") || type.equals("histogram")
        ? ""
        : "metric might not be a counter, __type__ label is not set to \"counter\" or"
            + " \"histogram\", got "
            + Quoting.quote(type)
            + ": "
            + Quoting.quote(metric);
  }

  private static String byName(String metric) {
    boolean counter =
        metric.endsWith("_total")
            || metric.endsWith("_sum")
            || metric.endsWith("_count")
            || metric.endsWith("_bucket");
    return metric.isEmpty() || counter
        ? ""
        : "metric might not be a counter, name does not end in _total/_sum/_count/_bucket: "
            + Quoting.quote(metric);
  }

  /// Annotates the rows that produced a float.
  void remark(Vector rates, Annotations notes, int position) {
    String reported = "";
    for (Suspect each : suspects) {
      if (!each.remark().equals(reported) && hasFloat(rates, each.row())) {
        reported = each.remark();
        notes.info(reported, position);
      }
    }
  }

  private static boolean hasFloat(Vector rates, int row) {
    for (int i = row * rates.steps(); i < (row + 1) * rates.steps(); i++) {
      if (rates.isFloat(i)) {
        return true;
      }
    }
    return false;
  }
}
