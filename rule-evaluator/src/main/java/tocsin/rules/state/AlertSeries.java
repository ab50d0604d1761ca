package tocsin.rules.state;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.rules.AlertState;
import tocsin.rules.RuleSpec;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.group.SeriesName;

/// Builds the samples of `ALERTS` and `ALERTS_FOR_STATE`.
final class AlertSeries {
  private AlertSeries() {}

  /// Adds the samples of one alert in a state, if it has any.
  static void add(
      RuleSpec.Alerting spec,
      Labels alert,
      Optional<AlertState> state,
      long sampleMillis,
      List<Sample> into) {
    Optional<Instant> activeAt =
        state.filter(known -> !(known instanceof AlertState.Resolved)).map(AlertState::activeAt);
    if (activeAt.isEmpty()) {
      return;
    }
    var labels = new LabelsBuilder();
    spec.labels().forEach(labels::set);
    alert.forEachLabel(labels::set);
    labels.set(Labels.ALERT_NAME, spec.name());
    labels.set(Labels.METRIC_NAME, SeriesName.ALERTS_FOR_STATE);
    into.add(new Sample(labels.build(), sampleMillis, (double) activeAt.get().getEpochSecond()));
    labels.set(Labels.METRIC_NAME, SeriesName.ALERTS);
    labels.set(
        "alertstate", state.orElseThrow() instanceof AlertState.Firing ? "firing" : "pending");
    into.add(new Sample(labels.build(), sampleMillis, 1));
  }
}
