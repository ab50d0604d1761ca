package tocsin.rules.evaluation;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.rules.EvaluationException;
import tocsin.rules.RuleSpec;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.group.RuleGroup;
import tocsin.rules.group.RuleOrigin;
import tocsin.rules.group.UnlabelledSink;

/// Applies a recording rule's name and labels to its query result.
final class RecordingRules {
  private RecordingRules() {}

  static List<Sample> samples(
      RuleSpec.Recording rule,
      RuleOrigin origin,
      List<Sample> result,
      long sampleMillis,
      RuleGroup group)
      throws EvaluationException {
    var samples = new ArrayList<Sample>(result.size());
    var seen = new HashSet<Labels>(2 * result.size());
    for (Sample sample : result) {
      LabelsBuilder labels = sample.labels().toBuilder().set(Labels.METRIC_NAME, rule.name());
      rule.labels().forEach(labels::set);
      Labels built =
          group.sink() instanceof UnlabelledSink tenant
              ? labels.set(tenant.label(), sample.labels().get(tenant.label())).build()
              : origin.keepExporterLabels(sample.labels(), labels.build());
      if (!seen.add(built)) {
        throw new EvaluationException(
            "vector contains metrics with the same labelset after applying rule" + " labels");
      }
      samples.add(new Sample(built, sampleMillis, sample.value(), sample.histogram()));
    }
    int limit = group.spec().limit();
    if (limit > 0 && samples.size() > limit) {
      throw EvaluationException.overLimit(limit, samples.size(), "series");
    }
    return samples;
  }
}
