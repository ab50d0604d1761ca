package tocsin.rules;

import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.promql.value.FloatHistogram;

/// Expands the label and annotation templates of alerting rules. May block, because templates can
/// run queries.
@FunctionalInterface
public interface TemplateExpander {
  /// Expands a template. As in Prometheus, a failure expands to the error in angle brackets, so
  /// that a typo never loses an alert.
  String expand(String text, Data data);

  /// The expander that queries a group's storage.
  default TemplateExpander templatesOf(RuleGroupSpec group) {
    return this;
  }

  /// The data available to a template.
  ///
  /// @param rule the rule's name
  /// @param labels the sample's labels, before the rule's own are added
  /// @param serverLabels the external labels that the samples' server seems to have
  record Data(
      String rule,
      Labels labels,
      Labels serverLabels,
      double value,
      @Nullable FloatHistogram histogram,
      long atMillis) {}
}
