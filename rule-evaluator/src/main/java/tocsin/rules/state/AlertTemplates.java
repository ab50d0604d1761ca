package tocsin.rules.state;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import tocsin.labels.Labels;
import tocsin.rules.AlertState;
import tocsin.rules.QueryLanguage;
import tocsin.rules.RuleSpec;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.TemplateExpander;
import tocsin.rules.group.AlertVariables;
import tocsin.rules.group.LogFields;
import tocsin.rules.group.Rule;

/// Expands the templates of one evaluation of an alerting rule. May block.
public record AlertTemplates(
    Rule rule,
    RuleSpec.Alerting spec,
    Instant slot,
    Duration interval,
    TemplateExpander expander,
    AlertIdentities identities) {
  /// @param server the labels that `$externalLabels` has besides the configured ones
  String label(String text, Sample sample, Labels server) {
    return expand(text, sample, server, Optional.empty());
  }

  public String annotation(String text, Sample sample, Labels result) {
    Instant activeAt =
        AlertVariables.readsActiveAt(text)
            ? identities.stateOf(result).map(AlertState::activeAt).orElse(slot)
            : slot;
    return expand(text, sample, identities.labelsOfServer(), Optional.of(activeAt));
  }

  private String expand(String text, Sample sample, Labels server, Optional<Instant> activeAt) {
    if (!text.contains("{{")) {
      return text;
    }
    Labels labels =
        rule.expression().language() == QueryLanguage.LOGSQL
            ? LogFields.withFieldsOf(text, sample.labels())
            : sample.labels();
    var data =
        new TemplateExpander.Data(
            spec.name(), labels, server, sample.value(), sample.histogram(), slot.toEpochMilli());
    return new AlertVariables(spec.expression(), spec.holdFor(), interval, activeAt)
        .during(() -> expander.expand(text, data));
  }
}
