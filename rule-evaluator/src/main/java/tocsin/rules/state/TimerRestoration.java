package tocsin.rules.state;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.value.StaleMarker;
import tocsin.rules.AlertState;
import tocsin.rules.Restoration;
import tocsin.rules.RuleAlert;
import tocsin.rules.RuleSpec;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.group.SeriesName;

/// Computes `for` timers from the samples of `ALERTS_FOR_STATE`; see [Restoration].
public record TimerRestoration(Restoration settings) {
  /// Whether a `for` of this length is restored.
  public boolean concerns(Duration holdFor) {
    return settings.outageTolerance().isPositive()
        && holdFor.compareTo(settings.gracePeriod()) >= 0;
  }

  /// Selects a rule's series. Templated labels may have any value.
  public static List<Matcher> matchers(RuleSpec.Alerting rule) {
    var matchers = new ArrayList<Matcher>();
    matchers.add(Matcher.equal(Labels.METRIC_NAME, SeriesName.ALERTS_FOR_STATE));
    matchers.add(Matcher.equal(Labels.ALERT_NAME, rule.name()));
    rule.labels()
        .forEach((name, value) -> {
          if (!value.contains("{{")) {
            matchers.add(Matcher.equal(name, value));
          }
        });
    return matchers;
  }

  /// The restored start times by alert labels. Remote write adds external labels that an
  /// aggregating alert lacks, so each series is also listed without them.
  ///
  /// @param last the last sample of each series; a stale marker means that the alert had resolved
  public Map<Labels, Instant> activeSince(
      List<Sample> last, Duration holdFor, Instant now, Labels external) {
    var since = new HashMap<Labels, Instant>();
    var own = new HashMap<Labels, Instant>();
    for (Sample sample : last) {
      if (!StaleMarker.is(sample.value()) && sample.histogram() == null) {
        Instant downAt = Instant.ofEpochSecond(Math.floorDiv(sample.timestampMillis(), 1_000L));
        Instant activeAt = Instant.ofEpochSecond((long) sample.value());
        Labels labels = sample.labels().without(List.of(Labels.METRIC_NAME));
        Instant active = activeAt(activeAt, downAt, holdFor, now);
        since.put(labels, active);
        own.put(labels.minus(external), active);
      }
    }
    own.forEach(since::putIfAbsent);
    return since;
  }

  /// The restored start time. An alert whose `for` had elapsed at `downAt` fires immediately.
  /// Otherwise the outage is not counted, and at least the grace period remains.
  public Instant activeAt(Instant activeAt, Instant downAt, Duration holdFor, Instant now) {
    Duration left = holdFor.minus(Duration.between(activeAt, downAt));
    if (!left.isPositive()) {
      return activeAt;
    }
    return left.compareTo(settings.gracePeriod()) < 0
        ? now.plus(settings.gracePeriod()).minus(holdFor)
        : activeAt.plus(Duration.between(downAt, now));
  }

  /// The restored state of a pending alert. Empty if it has no sample, or if replicated state from
  /// before `from` has arrived in the meantime.
  public static Optional<AlertState> restored(
      RuleAlert alert, Map<Labels, Instant> activeSince, Instant from) {
    return alert
        .state()
        .filter(AlertState.Pending.class::isInstance)
        .filter(state -> !state.activeAt().isBefore(from))
        .flatMap(_ -> Optional.ofNullable(activeSince.get(alert.labels())))
        .map(AlertState.Pending::new);
  }
}
