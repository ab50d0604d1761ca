package tocsin.rules.internal.state;

import tocsin.labels.Labels;
import tocsin.rules.AlertState;
import tocsin.rules.QueryLanguage;
import tocsin.rules.RuleSpec;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.TemplateExpander;
import tocsin.rules.internal.group.AlertVariables;
import tocsin.rules.internal.group.LogFields;
import tocsin.rules.internal.group.Rule;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/// Expands the templates of one evaluation of an alerting rule. May block.
///
/// @param states the state of an alert before this evaluation, by its labels
public record AlertTemplates(
        Rule rule,
        RuleSpec.Alerting spec,
        Instant slot,
        Duration interval,
        TemplateExpander expander,
        Function<Labels, Optional<AlertState>> states) {
    String label(String text, Sample sample) {
        return expand(text, sample, Optional.empty());
    }

    public String annotation(String text, Sample sample, Labels alert) {
        Instant activeAt =
                states.apply(alert)
                        .filter(state -> !(state instanceof AlertState.Resolved))
                        .map(AlertState::activeAt)
                        .orElse(slot);
        return expand(text, sample, Optional.of(activeAt));
    }

    private String expand(String text, Sample sample, Optional<Instant> activeAt) {
        if (!text.contains("{{")) {
            return text;
        }
        Labels labels =
                rule.expression().language() == QueryLanguage.LOGSQL
                        ? LogFields.withFieldsOf(text, sample.labels())
                        : sample.labels();
        var data =
                new TemplateExpander.Data(
                        spec.name(),
                        labels,
                        sample.value(),
                        sample.histogram(),
                        slot.toEpochMilli());
        return new AlertVariables(spec.expression(), spec.holdFor(), interval, activeAt)
                .during(() -> expander.expand(text, data));
    }
}
