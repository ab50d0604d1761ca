package tocsin.rules;

import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.value.StaleMarker;
import tocsin.rules.SampleSink.Sample;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Restores `for` timers from `ALERTS_FOR_STATE`, as Prometheus does at start-up. This applies only
/// when the replicated state is missing: after all data directories were lost, or when migrating
/// from Prometheus.
///
/// @param outageTolerance how far back to look for `ALERTS_FOR_STATE`
/// @param gracePeriod the minimum time from restoration to firing; a shorter `for` is not restored
public record Restoration(Duration outageTolerance, Duration gracePeriod) {
    /// Prometheus's defaults.
    public static final Restoration DEFAULT =
            new Restoration(Duration.ofHours(1), Duration.ofMinutes(10));

    /// Disables restoration.
    public static final Restoration NONE = new Restoration(Duration.ZERO, Duration.ZERO);

    /// Its value is the time at which the alert became active, in epoch seconds.
    static final String SERIES = "ALERTS_FOR_STATE";

    /// Restoration follows this many evaluations, so that the recording rules an alert reads have
    /// run.
    static final int EVALUATIONS = 2;

    /// Whether a `for` of this length is restored.
    boolean concerns(Duration holdFor) {
        return outageTolerance.isPositive() && holdFor.compareTo(gracePeriod) >= 0;
    }

    /// Selects a rule's series. Templated labels may have any value.
    static List<Matcher> matchers(RuleSpec.Alerting rule) {
        var matchers = new ArrayList<Matcher>();
        matchers.add(Matcher.equal(Labels.METRIC_NAME, SERIES));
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
    Map<Labels, Instant> activeSince(
            List<Sample> last, Duration holdFor, Instant now, Labels external) {
        var since = new HashMap<Labels, Instant>();
        var own = new HashMap<Labels, Instant>();
        for (Sample sample : last) {
            if (!StaleMarker.is(sample.value()) && sample.histogram() == null) {
                Instant downAt =
                        Instant.ofEpochSecond(Math.floorDiv(sample.timestampMillis(), 1_000L));
                Instant activeAt = Instant.ofEpochSecond((long) sample.value());
                Labels labels = sample.labels().without(List.of(Labels.METRIC_NAME));
                Instant active = activeAt(activeAt, downAt, holdFor, now);
                since.put(labels, active);
                own.put(without(external, labels), active);
            }
        }
        own.forEach(since::putIfAbsent);
        return since;
    }

    private static Labels without(Labels external, Labels labels) {
        return labels.filter(
                name -> !external.has(name) || !external.get(name).equals(labels.get(name)));
    }

    /// The restored start time. An alert whose `for` had elapsed at `downAt` fires immediately.
    /// Otherwise the outage is not counted, and at least the grace period remains.
    Instant activeAt(Instant activeAt, Instant downAt, Duration holdFor, Instant now) {
        Duration left = holdFor.minus(Duration.between(activeAt, downAt));
        if (!left.isPositive()) {
            return activeAt;
        }
        return left.compareTo(gracePeriod) < 0
                ? now.plus(gracePeriod).minus(holdFor)
                : activeAt.plus(Duration.between(downAt, now));
    }

    /// The restored state of a pending alert. Empty if it has no sample, or if replicated state
    /// from before `from` has arrived in the meantime.
    static Optional<AlertState> restored(
            RuleAlert alert, Map<Labels, Instant> activeSince, Instant from) {
        return alert.state()
                .filter(AlertState.Pending.class::isInstance)
                .filter(state -> !state.activeAt().isBefore(from))
                .flatMap(_ -> Optional.ofNullable(activeSince.get(alert.labels())))
                .map(AlertState.Pending::new);
    }
}
