package tocsin.rules.group;

import java.util.List;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.rules.RuleSpec;

/// What links a series to the rules that read or write it.
///
/// @param metric `ALERTS` also stands for `ALERTS_FOR_STATE`
/// @param alert the alert name of those two; otherwise empty
public record SeriesName(String metric, String alert) {
  public static final String ALERTS = "ALERTS";
  public static final String ALERTS_FOR_STATE = "ALERTS_FOR_STATE";

  public static SeriesName of(Labels series) {
    String metric = series.get(Labels.METRIC_NAME);
    return metric.equals(ALERTS) || metric.equals(ALERTS_FOR_STATE)
        ? new SeriesName(ALERTS, series.get(Labels.ALERT_NAME))
        : new SeriesName(metric, "");
  }

  /// The name of the series that a rule writes.
  public static SeriesName of(RuleSpec rule) {
    return rule instanceof RuleSpec.Alerting
        ? new SeriesName(ALERTS, rule.name())
        : new SeriesName(rule.name(), "");
  }

  /// The metric names that it stands for.
  public List<String> metrics() {
    return metric.equals(ALERTS) ? List.of(ALERTS, ALERTS_FOR_STATE) : List.of(metric);
  }

  /// Selectors that together match all its series.
  public List<List<Matcher>> selectors() {
    return metrics().stream()
        .map(name -> Matcher.equal(Labels.METRIC_NAME, name))
        .map(name ->
            alert.isEmpty()
                ? List.of(name)
                : List.of(name, Matcher.equal(Labels.ALERT_NAME, alert)))
        .toList();
  }

  /// Whether a selector may match one of its series.
  public boolean isReadBy(List<Matcher> selector) {
    for (String name : metrics()) {
      if (matches(selector, Labels.METRIC_NAME, name)) {
        return alert.isEmpty() || matches(selector, Labels.ALERT_NAME, alert);
      }
    }
    return false;
  }

  private static boolean matches(List<Matcher> selector, String label, String value) {
    for (Matcher matcher : selector) {
      if (matcher.name().equals(label) && !matcher.matches(value)) {
        return false;
      }
    }
    return true;
  }
}
