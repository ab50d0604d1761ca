package tocsin.server.shadow.rules;

import java.util.HashSet;
import java.util.Set;
import tocsin.labels.Labels;
import tocsin.server.shadow.rules.Cause.Reason;

/// Relates the labels of a rule's results on both sides. Results are equal if they leave both
/// engines with the same labels. If not, they are still the same result when only the labels differ
/// that an engine or the rule adds.
final class LabelComparison {
  /// vmalert adds this label to alerts unless it is run with `-disableAlertgroupLabel`.
  static final String ALERT_GROUP = "alertgroup";

  private final Set<String> external = new HashSet<>();
  private final Set<String> ofRule = new HashSet<>();
  private final Set<String> added = new HashSet<>(Set.of(ALERT_GROUP));

  private final boolean severalServers;

  LabelComparison(RulePair pair, Labelling local, Set<String> ignored) {
    severalServers = pair.theirs().size() > 1;
    external.addAll(local.external().toMap().keySet());
    pair.ours().ifPresent(ours -> ofRule.addAll(ours.rule().spec().labels().keySet()));
    for (RulePair.Theirs theirs : pair.theirs()) {
      external.addAll(theirs.server().labelling().external().toMap().keySet());
      ofRule.addAll(theirs.rule().labels().toMap().keySet());
    }
    added.addAll(external);
    added.addAll(ofRule);
    added.addAll(ignored);
  }

  /// The labels that come from the rule's input on both sides.
  Labels core(Labels labels) {
    return labels.filter(name ->
        !added.contains(name)
            && !name.equals(Labels.METRIC_NAME)
            && !name.equals(Labels.ALERT_NAME));
  }

  /// Why the same result has other labels.
  Cause explain(Labels ours, Labels theirs) {
    Set<String> names = Definitions.differingNames(ours, theirs);
    String observed =
        "It has %s in Tocsin, and %s in the server."
            .formatted(ours.retain(names), theirs.retain(names));
    if (names.stream().anyMatch(external::contains)) {
      return new Cause(
          Reason.EXTERNAL_LABEL,
          observed
              + " Give tocsin.yml the server's external_labels, and its"
              + " alert_relabel_configs if they change these labels."
              + (severalServers
                  ? " If the servers differ in them, set evaluation.per_source."
                  : ""));
    }
    if (names.contains(ALERT_GROUP)) {
      return new Cause(
          Reason.EXTERNAL_LABEL,
          observed + " vmalert adds alertgroup; add it to the labels of the rule in" + " Tocsin.");
    }
    return names.stream().anyMatch(ofRule::contains)
        ? new Cause(Reason.DIFFERENT_LABELS, observed + " The rule sets these labels.")
        : new Cause(Reason.ALERT_RELABELING, observed + " The alert_relabel_configs differ.");
  }
}
