package tocsin.rules.internal.state;

import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.rules.EvaluationException;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.internal.group.Rule;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/// One result series of an alerting rule, with expanded labels and annotations. Built off the rules
/// loop, because templates may run queries.
public record AlertResult(Labels labels, Labels annotations, double value) {
    /// The alerts of a query result.
    ///
    /// @param open the alerts that are firing so far
    public static List<AlertResult> of(
            AlertTemplates templates, List<Sample> samples, Set<Labels> open)
            throws EvaluationException {
        Rule compiled = templates.rule();
        var results = new ArrayList<AlertResult>(samples.size());
        var seen = new LinkedHashSet<Labels>(2 * samples.size());
        for (Sample sample : samples) {

            Labels labels =
                    compiled.origin()
                            .keepExporterLabels(sample.labels(), labels(templates, sample));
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
            results.add(new AlertResult(labels, annotations(templates, sample, labels), value));
        }
        return results;
    }

    private static Labels labels(AlertTemplates templates, Sample sample) {
        LabelsBuilder labels = sample.labels().toBuilder().remove(Labels.METRIC_NAME);
        new TreeMap<>(templates.spec().labels())
                .forEach((name, text) -> labels.set(name, templates.label(text, sample)));
        return labels.set(Labels.ALERT_NAME, templates.spec().name()).build();
    }

    private static Labels annotations(AlertTemplates templates, Sample sample, Labels alert) {
        var annotations = new LabelsBuilder();
        templates
                .spec()
                .annotations()
                .forEach((name, text) ->
                        annotations.set(name, templates.annotation(text, sample, alert)));
        return annotations.build();
    }
}
