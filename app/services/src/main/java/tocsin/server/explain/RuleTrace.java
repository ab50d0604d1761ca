package tocsin.server.explain;

import static tocsin.duration.DurationText.format;
import static tocsin.pipeline.DeliveryStatus.time;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.eval.QueryException;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;
import tocsin.server.explain.RuleSource.Value;
import tocsin.server.explain.path.PathLine;
import tocsin.server.explain.path.ShortForms;
import tocsin.server.explain.path.Stage;

/// Says why a rule fires, and where its alert's labels come from.
record RuleTrace(
    RuleSource source, RuleGroupSpec group, RuleSpec.Alerting spec, String expression) {
  /// @param alert the labels of one firing alert, before relabelling
  /// @param keptSince since when only `keep_firing_for` keeps it firing, if that is known
  List<PathLine> firing(Labels alert, Optional<Instant> keptSince, Instant at) {
    var findings = new ArrayList<PathLine>();
    keptSince.ifPresent(since ->
        findings.add(
            Stage.RULE
                .triggered(
                    "The condition has been false since %s, but keep_firing_for (%s) keeps the alert firing until %s"
                        .formatted(
                            time(since),
                            format(spec.keepFiringFor()),
                            time(since.plus(spec.keepFiringFor()))))
                .leading(true)));
    if (keptSince.isEmpty() && source.opaqueStorage(group, spec).isEmpty()) {
      try {
        findings.addAll(condition(alert, at));
      } catch (QueryException | IllegalArgumentException e) {
        findings.add(Stage.RULE.decided("The condition could not be examined: " + e.getMessage()));
      }
    }
    spec.labels()
        .forEach((name, template) -> {
          if (!alert.has(name) && !template.isEmpty()) {
            findings.add(
                Stage.RULE.missed(
                    "The rule's label %s did not apply, because its template %s gave no text"
                        .formatted(name, ShortForms.cut(template))));
          }
        });
    source.droppedBy(alert).map(Stage.ALERT::decided).ifPresent(findings::add);
    source
        .relabel(alert)
        .ifPresent(routed -> {
          List<String> changes =
              ShortForms.differing(alert, routed).stream()
                  .sorted(Comparator.comparing(name -> !alert.has(name)))
                  .map(name ->
                      ShortForms.label(alert, name) + " to " + ShortForms.label(routed, name))
                  .toList();
          if (!changes.isEmpty()) {
            findings.add(
                Stage.ALERT.decided(
                    "Before routing, alert_relabel_configs or external_labels"
                        + " change "
                        + ShortForms.some(changes)));
          }
        });
    return findings;
  }

  private List<PathLine> condition(Labels alert, Instant at) {
    var ofSeries = new ArrayList<Matcher>();
    alert
        .without(spec.labels().keySet())
        .without(Set.of(Labels.ALERT_NAME))
        .forEachLabel((name, value) -> ofSeries.add(Matcher.equal(name, value)));
    var data = new LiveData(text -> source.query(group, text, at), ofSeries);
    List<Value> result = data.evaluate(expression);
    if (result.isEmpty()) {
      return List.of(
          Stage.RULE
              .triggered(
                  "The condition is no longer true, but the alert fires until "
                      + (spec.keepFiringFor().isZero()
                          ? "the next evaluation"
                          : "keep_firing_for (" + format(spec.keepFiringFor()) + ") has passed"))
              .leading(!spec.keepFiringFor().isZero()));
    }
    var findings = new ArrayList<PathLine>();
    Expressions.parse(expression)
        .ifPresent(parsed -> findings.addAll(new FiringAnalysis(data).findings(parsed)));
    findings.add(
        Stage.RULE.decided(
            spec.holdFor().isZero()
                ? "It has no for, so one evaluation is enough"
                : "The condition had to hold first (for: " + format(spec.holdFor()) + ")"));
    Labels series = result.getFirst().labels();
    ShortForms.differing(series, alert).stream()
        .filter(name -> series.has(name) && spec.labels().containsKey(name))
        .forEach(name ->
            findings.add(
                Stage.RULE.decided(
                    "The labels of the rule or its group replace the series' %s by %s"
                        .formatted(
                            ShortForms.label(series, name), ShortForms.label(alert, name)))));
    return findings;
  }
}
