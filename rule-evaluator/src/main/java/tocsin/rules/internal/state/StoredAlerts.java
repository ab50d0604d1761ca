package tocsin.rules.internal.state;

import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.rules.AlertState;
import tocsin.rules.RuleAlert;
import tocsin.rules.RuleGroupView.LateAlert;
import tocsin.rules.RuleSpec;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.internal.group.Rule;
import tocsin.rules.internal.group.RuleGroup;
import tocsin.rules.internal.replicated.AlertTimeline;
import tocsin.rules.internal.replicated.AlertTimelines;
import tocsin.rules.internal.replicated.RuleAlerts;
import tocsin.rules.internal.replicated.RuleStates;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Reads, moves and repairs the replicated alerts of rules between evaluations. Confined to the
/// rules loop.
public final class StoredAlerts {
    private final RuleStates states;
    private final AlertTimelines timelines;
    private Set<String> loadedKeys = Set.of();

    public StoredAlerts(RuleStates states, AlertTimelines timelines) {
        this.states = states;
        this.timelines = timelines;
    }

    /// The pending and firing alerts of a rule.
    public List<RuleAlert> active(String ruleKey) {
        return states.of(ruleKey).values().stream().filter(RuleAlerts::isActive).toList();
    }

    /// The pending and firing alerts, each with the sample time from which its input matters.
    public Map<Labels, Long> activeSince(RuleGroup group, Rule rule, Instant slot) {
        var active = new HashMap<Labels, Long>();
        for (RuleAlert alert : active(rule.key())) {
            active.put(
                    alert.labels(), group.sampleMillis(fold(rule.key(), alert).absentSince(slot)));
        }
        return active;
    }

    /// Selects the alerts that would be sent for the first time if they were in the result of the
    /// evaluation at `slot`.
    public Predicate<Labels> aboutToFire(Rule rule, Duration holdFor, Instant slot) {
        Map<Fingerprint, RuleAlert> known = states.of(rule.key());
        return labels -> {
            RuleAlert alert = known.get(labels.fingerprint());
            if (alert == null || !RuleAlerts.isActive(alert)) {
                return holdFor.isZero();
            }
            return RuleAlerts.isFiring(alert)
                    ? alert.lastSentAt().isEmpty()
                    : !alert.state().orElseThrow().activeAt().plus(holdFor).isAfter(slot);
        };
    }

    private AlertFold fold(String ruleKey, RuleAlert alert) {
        return new AlertFold(
                alert.state(),
                timelines.get(ruleKey, alert.labels().fingerprint()).holdOf(alert.state()));
    }

    /// The alerts that are held, or whose last incident a rewind has started or ended.
    public List<LateAlert> late(String ruleKey) {
        var late = new ArrayList<LateAlert>();
        timelines
                .of(ruleKey)
                .forEach((fingerprint, timeline) ->
                        states.get(ruleKey, fingerprint)
                                .flatMap(alert -> late(alert, timeline))
                                .ifPresent(late::add));
        return late;
    }

    private static Optional<LateAlert> late(RuleAlert alert, AlertTimeline timeline) {
        Instant lastStart = alert.state().map(AlertState::activeAt).orElse(Instant.MIN);
        return timeline.holdOf(alert.state())
                .filter(hold -> hold.returnedAt().isEmpty())
                .map(hold -> new LateAlert(alert.labels(), LateAlert.Effect.HELD, hold.since()))
                .or(() ->
                        timeline.correction()
                                .filter(correction -> !lastStart.isAfter(correction.at()))
                                .map(correction ->
                                        new LateAlert(
                                                alert.labels(),
                                                correction.effect(),
                                                correction.at())));
    }

    /// The `ALERTS` and `ALERTS_FOR_STATE` series that a rule had before an evaluation.
    public List<Labels> series(RuleGroup group, Rule rule, Tick tick) {
        var samples = new ArrayList<Sample>();
        if (rule.spec() instanceof RuleSpec.Alerting spec) {
            Instant previous = tick.slot().minus(group.interval());
            for (RuleAlert alert : active(rule.key())) {
                if (!tick.isPast() || !states.isAhead(alert, tick.slot())) {
                    AlertSeries.add(
                            spec, alert.labels(), fold(rule.key(), alert), previous, 0, samples);
                }
            }
        }
        return samples.stream().map(Sample::labels).toList();
    }

    /// Migrates state stored under the rule's former key, unless the current key has newer state.
    /// State older than the tombstone retention is ignored, because the alert may have resolved
    /// since.
    public void adopt(Rule rule) {
        for (RuleAlert alert : states.of(rule.formerKey()).values()) {
            if (states.isWithinTombstoneRetention(alert)
                    && !states.isAhead(
                            rule.key(), alert.labels().fingerprint(), alert.evaluatedAt())) {
                states.put(rule.key(), alert);
            }
        }
    }

    /// Drops the alerts of a rule that have not been evaluated since `cutoff`.
    public void forget(Rule rule, Instant cutoff) {
        for (RuleAlert alert : states.of(rule.key()).values()) {
            if (alert.evaluatedAt().isBefore(cutoff)) {
                states.put(rule.key(), RuleAlerts.evaluated(alert, Optional.empty(), cutoff));
            }
        }
    }

    /// Replaces the alerts of a rule with those that it has in another group.
    public void copyState(String fromGroup, Rule rule, Instant at) {
        forget(rule, at);
        timelines
                .of(rule.keyIn(fromGroup))
                .forEach((alert, timeline) -> timelines.put(rule.key(), alert, timeline));
        for (RuleAlert alert : states.of(rule.keyIn(fromGroup)).values()) {
            states.put(rule.key(), RuleAlerts.evaluated(alert, alert.state(), at));
        }
    }

    /// Ends the holds that began while this member was cut off, since another continues the rule.
    public void disown(Rule rule) {
        timelines.dropLocalChanges(rule.key());
    }

    public void rulesLoaded(List<Rule> rules) {
        loadedKeys = rules.stream().map(Rule::key).collect(Collectors.toSet());
    }

    /// The groups that have alerts of this rule, but do not contain the rule on this member.
    public List<String> groupsWithOrphanedState(Rule rule) {
        String suffix = rule.keySuffix();
        return states.rules().stream()
                .filter(key -> key.endsWith(suffix) && !loadedKeys.contains(key))
                .map(key -> key.substring(0, key.length() - suffix.length()))
                .toList();
    }

    public boolean changedAfter(String group, List<Rule> rules, Instant time) {
        return rules.stream().anyMatch(rule -> states.changedAfter(rule.keyIn(group), time));
    }

    /// A hash of the alert state that these rules have in a group.
    public long digest(String group, List<Rule> rules) {
        return rules.stream().mapToLong(rule -> states.digest(rule.keyIn(group))).sum();
    }

    /// Restores the start times of pending alerts.
    ///
    /// @return the number of restored alerts
    public int restore(Rule rule, Map<Labels, Instant> activeSince, Instant slot) {
        int restored = 0;
        for (RuleAlert alert : states.of(rule.key()).values()) {
            Optional<AlertState> before =
                    TimerRestoration.restored(alert, activeSince, rule.state().awaitsSince());
            if (before.isPresent()) {
                states.put(rule.key(), RuleAlerts.evaluated(alert, before, slot));
                restored++;
            }
        }
        return restored;
    }

    /// Excludes a period without data from all running `for` and `keep_firing_for` timers.
    public void freeze(Rule rule, Duration by, Instant slot) {
        for (RuleAlert alert : states.of(rule.key()).values()) {
            Optional<AlertState> frozen = alert.state().map(state -> state.movedBy(by));
            if (!frozen.equals(alert.state())) {
                states.put(rule.key(), RuleAlerts.evaluated(alert, frozen, slot));
            }
        }
    }
}
