package tocsin.rules.state;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.rules.AlertState;
import tocsin.rules.EvaluationException;
import tocsin.rules.RuleAlert;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.group.Rule;

/// One result series of an alerting rule, with expanded labels and annotations. Built off the rules
/// loop, because templates may run queries.
///
/// @param result its labels without those that are guessed from constant labels
/// @param timer the state that it takes over from an alert with other labels
public record AlertResult(
    Labels labels, Labels result, Labels annotations, double value, Optional<AlertState> timer) {

  /// The last result of a stored alert.
  static AlertResult of(RuleAlert alert) {
    return new AlertResult(
        alert.labels(), alert.result(), alert.annotations(), alert.value(), Optional.empty());
  }

  AlertResult as(Labels alert, Optional<AlertState> state) {
    return new AlertResult(alert, result, annotations, value, state);
  }

  public AlertResult withAnnotations(Labels others) {
    return new AlertResult(labels, result, others, value, timer);
  }

  /// Expands the templates for each sample. [AlertIdentities] makes alerts of the results.
  public static List<AlertResult> of(AlertTemplates templates, List<Sample> samples)
      throws EvaluationException {
    Rule compiled = templates.rule();
    var results = new ArrayList<AlertResult>(samples.size());
    var seen = new LinkedHashSet<Labels>(2 * samples.size());
    Labels server = templates.identities().labelsOfServer();
    boolean namesServer =
        !server.isEmpty()
            && templates.spec().labels().values().stream()
                .anyMatch(text -> text.contains("xternalLabels"));
    for (Sample sample : samples) {

      Labels labels = labels(templates, sample, Labels.EMPTY);
      if (compiled.expression().selectors().isEmpty()
          && !compiled.origin().allowsWatchdog(templates.identities().isOpen(labels))) {
        continue;
      }
      if (!seen.add(labels)) {
        throw new EvaluationException(
            "vector contains metrics with the same labelset after applying alert" + " labels");
      }
      double value = sample.histogram() == null ? sample.value() : 0;
      results.add(
          new AlertResult(
              namesServer ? labels(templates, sample, server) : labels,
              labels,
              annotations(templates, sample, labels),
              value,
              Optional.empty()));
    }
    return results;
  }

  private static Labels labels(AlertTemplates templates, Sample sample, Labels server) {
    LabelsBuilder labels = sample.labels().toBuilder().remove(Labels.METRIC_NAME);
    new TreeMap<>(templates.spec().labels())
        .forEach((name, text) -> labels.set(name, templates.label(text, sample, server)));
    labels.set(Labels.ALERT_NAME, templates.spec().name());
    return templates.rule().origin().keepExporterLabels(sample.labels(), labels.build());
  }

  private static Labels annotations(AlertTemplates templates, Sample sample, Labels alert) {
    var annotations = new LabelsBuilder();
    templates
        .spec()
        .annotations()
        .forEach((name, text) -> annotations.set(name, templates.annotation(text, sample, alert)));
    return annotations.build();
  }
}
