package tocsin.rules.internal.state;

import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.rules.EvaluationException;
import tocsin.rules.RuleSpec;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.TemplateExpander;
import tocsin.rules.internal.group.Rule;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// One result series of an alerting rule, with expanded labels and annotations. Built off the rules
/// loop, because templates may run queries.
public record AlertResult(Labels labels, Labels annotations, double value) {
    /// The alerts of a query result.
    ///
    /// @param open the alerts that are firing so far
    public static List<AlertResult> of(
            Rule compiled,
            RuleSpec.Alerting rule,
            List<Sample> samples,
            Set<Labels> open,
            long atMillis,
            TemplateExpander expander)
            throws EvaluationException {
        var results = new ArrayList<AlertResult>(samples.size());
        var seen = new LinkedHashSet<Labels>(2 * samples.size());
        for (Sample sample : samples) {
            var data =
                    new TemplateExpander.Data(
                            rule.name(),
                            sample.labels(),
                            sample.value(),
                            sample.histogram(),
                            atMillis);
            Labels labels =
                    compiled.origin()
                            .keepExporterLabels(
                                    sample.labels(), labels(rule, sample.labels(), data, expander));
            if (compiled.expression().selectors().isEmpty()
                    && !compiled.origin().allowsWatchdog(open.contains(labels))) {
                continue;
            }
            if (!seen.add(labels)) {
                throw new EvaluationException(
                        "vector contains metrics with the same labelset after applying alert"
                                + " labels");
            }
            double value = sample.histogram() == null ? sample.value() : 0;
            results.add(new AlertResult(labels, annotations(rule, data, expander), value));
        }
        return results;
    }

    private static Labels labels(
            RuleSpec.Alerting rule,
            Labels series,
            TemplateExpander.Data data,
            TemplateExpander expander) {
        LabelsBuilder labels = series.toBuilder().remove(Labels.METRIC_NAME);
        for (Map.Entry<String, String> label : new TreeMap<>(rule.labels()).entrySet()) {
            labels.set(label.getKey(), expand(label.getValue(), data, expander));
        }
        return labels.set(Labels.ALERT_NAME, rule.name()).build();
    }

    private static Labels annotations(
            RuleSpec.Alerting rule, TemplateExpander.Data data, TemplateExpander expander) {
        var annotations = new LabelsBuilder();
        rule.annotations()
                .forEach((name, text) -> annotations.set(name, expand(text, data, expander)));
        return annotations.build();
    }

    /// Most labels contain no template action and need no expansion.
    private static String expand(
            String text, TemplateExpander.Data data, TemplateExpander expander) {
        return text.contains("{{") ? expander.expand(text, data) : text;
    }
}
