package tocsin.rules;

import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.rules.SampleSink.Sample;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Turns the result of an alerting rule into alert states, alerts to send, and samples of `ALERTS`
/// and `ALERTS_FOR_STATE`. Confined to the rules loop.
final class AlertingRules {
    private final RuleStates states;
    private final RuleMemory memory;
    private final ClockSkewGuard skewGuard = new ClockSkewGuard();
    private final RuleContext.CurrentSettings config;
    private Set<String> loadedKeys = Set.of();

    AlertingRules(RuleStates states, RuleContext.CurrentSettings config, RuleMemory memory) {
        this.memory = memory;
        this.states = states;
        this.config = config;
    }

    /// The effects of one evaluation.
    ///
    /// @param fires whether any alert is firing
    /// @param overtaken whether some alerts have state from a later evaluation, so that their
    ///   samples for this one are already written
    record Outcome(List<Sample> samples, List<Alert> toSend, boolean fires, boolean overtaken) {}

    /// The parameters of one evaluation of a rule.
    ///
    /// @param scope selects the alerts that this evaluation decides; the others keep their state
    /// @param current the time of the group's evaluation; later than the tick's if it was deferred
    record Evaluation(
            Rule rule,
            RuleSpec.Alerting spec,
            GroupRun.Tick tick,
            long sampleMillis,
            Duration interval,
            int limit,
            Predicate<Labels> scope,
            Instant current) {
        boolean isDeferred() {
            return current.isAfter(slot());
        }

        Instant slot() {
            return tick.slot();
        }
    }

    /// Advances a rule's alerts, except those that have state from a later evaluation.
    ///
    /// @throws EvaluationException if the active alerts exceed the group's limit; as in Prometheus,
    ///   all of the rule's state is then dropped. Also if new alerts exceed the memory budget,
    ///   which leaves the state unchanged
    Outcome apply(Evaluation evaluation, List<AlertResult> results) throws EvaluationException {
        Map<Fingerprint, RuleAlert> known = states.of(evaluation.rule().key());
        memory.admit(
                evaluation.spec(),
                results.stream()
                        .filter(result -> !known.containsKey(result.labels().fingerprint()))
                        .toList());
        Instant effective = evaluation.tick().isPast() ? states.now() : evaluation.slot();
        known.replaceAll((_, alert) -> alert.clampedTo(effective));
        var next = new LinkedHashMap<Fingerprint, RuleAlert>();
        boolean overtaken = false;
        for (AlertResult result : results) {
            Fingerprint fingerprint = result.labels().fingerprint();
            RuleAlert before = known.remove(fingerprint);
            if (evaluation.tick().isPast()
                    && states.isAhead(evaluation.rule().key(), fingerprint, evaluation.slot())) {
                overtaken = true;
                continue;
            }
            Optional<AlertState> state = before == null ? Optional.empty() : before.state();
            Optional<AlertState> after = next(evaluation, fingerprint, state, true);
            Optional<Instant> sent =
                    continues(state, after) && before != null
                            ? before.lastSentAt()
                            : Optional.empty();
            next.put(
                    fingerprint,
                    new RuleAlert(
                            result.labels(),
                            result.annotations(),
                            result.value(),
                            after,
                            sent,
                            evaluation.slot()));
        }
        List<RuleAlert> held =
                known.values().stream()
                        .filter(alert -> !evaluation.scope().test(alert.labels()))
                        .toList();
        held.forEach(alert -> known.remove(alert.labels().fingerprint()));
        overtaken |= known.values().removeIf(alert -> isAhead(alert, evaluation.tick()));
        known.forEach((fingerprint, alert) ->
                next.put(
                        fingerprint,
                        alert.evaluated(
                                next(evaluation, fingerprint, alert.state(), false),
                                evaluation.slot())));
        return conclude(evaluation, next, held, overtaken);
    }

    private Optional<AlertState> next(
            Evaluation evaluation, Fingerprint alert, Optional<AlertState> state, boolean holds) {
        var key = new RuleAlertKey(evaluation.rule().key(), alert);
        var delays =
                new AlertState.Delays(
                        evaluation.spec().holdFor(), evaluation.spec().keepFiringFor());
        Optional<AlertState> before = skewGuard.effective(key, state, evaluation.slot());
        return skewGuard.written(key, AlertState.next(before, holds, evaluation.slot(), delays));
    }

    /// Whether the alert's state is newer than the evaluation being caught up.
    private boolean isAhead(RuleAlert alert, GroupRun.Tick tick) {
        return tick.isPast() && states.isAhead(alert, tick.slot());
    }

    /// Whether the alert keeps firing, so that its last send time still applies.
    private static boolean continues(Optional<AlertState> before, Optional<AlertState> after) {
        boolean wasFiring = before.filter(AlertState.Firing.class::isInstance).isPresent();
        return wasFiring && after.filter(AlertState.Firing.class::isInstance).isPresent();
    }

    private Outcome conclude(
            Evaluation evaluation,
            Map<Fingerprint, RuleAlert> next,
            List<RuleAlert> held,
            boolean overtaken)
            throws EvaluationException {
        long active = next.values().stream().filter(AlertingRules::isActive).count();
        if (evaluation.limit() > 0 && active > evaluation.limit()) {
            next.values()
                    .forEach(alert ->
                            states.put(
                                    evaluation.rule().key(),
                                    alert.evaluated(Optional.empty(), evaluation.slot())));
            throw new EvaluationException(
                    "exceeded limit of " + evaluation.limit() + " with " + active + " alerts");
        }
        var samples = new ArrayList<Sample>();
        var toSend = new ArrayList<Alert>();
        boolean fires = false;
        for (RuleAlert alert : next.values()) {
            states.put(
                    evaluation.rule().key(),
                    evaluation.isDeferred()
                            ? sendDeferred(evaluation, alert, toSend)
                            : sendIfDue(evaluation, alert, toSend));
            addSamples(evaluation.spec(), evaluation.sampleMillis(), alert, samples);
            fires |= alert.state().orElse(null) instanceof AlertState.Firing;
        }
        held.forEach(
                alert -> states.put(evaluation.rule().key(), sendIfDue(evaluation, alert, toSend)));
        if (!evaluation.tick().quiet() && !evaluation.isDeferred()) {
            evaluation.rule().unconfirmedSince(Instant.MAX);
        }
        return new Outcome(samples, toSend, fires, overtaken);
    }

    private RuleAlert sendIfDue(Evaluation evaluation, RuleAlert alert, List<Alert> toSend) {
        boolean due = alert.needsSending(evaluation.slot(), config.settings().resendDelay());
        if (evaluation.tick().quiet() || !(due || isUnconfirmed(evaluation, alert))) {
            return alert;
        }
        // An alert from a missed evaluation must not arrive already expired.
        Instant validFrom = evaluation.tick().isPast() ? states.now() : evaluation.slot();
        toSend.add(
                toSend(
                        evaluation.rule(),
                        evaluation.interval(),
                        evaluation.slot(),
                        validFrom,
                        alert));
        return due ? alert.sent(evaluation.slot()) : alert;
    }

    /// Whether the alert fired or resolved just before this member took over its group.
    private static boolean isUnconfirmed(Evaluation evaluation, RuleAlert alert) {
        Instant changed =
                switch (alert.state().orElse(null)) {
                    case AlertState.Firing firing -> firing.firedAt();
                    case AlertState.Resolved resolved -> resolved.resolvedAt();
                    case null, default -> Instant.MIN;
                };
        return changed.isAfter(evaluation.rule().unconfirmedSince());
    }

    /// Sends the transitions that late samples reveal. If an alert both fired and resolved within
    /// one backlog, its resolution waits for the resend delay, so that its group is flushed while
    /// it fires.
    private RuleAlert sendDeferred(Evaluation evaluation, RuleAlert alert, List<Alert> toSend) {
        boolean due =
                switch (alert.state().orElse(null)) {
                    case AlertState.Firing _ -> alert.lastSentAt().isEmpty();
                    case AlertState.Resolved resolved ->
                            resolved.resolvedAt().equals(evaluation.slot())
                                    && !alert.lastSentAt()
                                            .equals(Optional.of(evaluation.current()));
                    case null, default -> false;
                };
        if (!due) {
            return alert;
        }
        // The pipeline orders updates by time: after earlier resends, before the current
        // evaluation.
        Instant updatedAt =
                evaluation
                        .current()
                        .minusMillis(
                                Duration.between(evaluation.slot(), evaluation.current())
                                        .dividedBy(evaluation.interval()));
        toSend.add(
                toSend(evaluation.rule(), evaluation.interval(), updatedAt, states.now(), alert));
        return alert.sent(evaluation.current());
    }

    private static boolean isActive(RuleAlert alert) {
        return alert.state().filter(state -> !(state instanceof AlertState.Resolved)).isPresent();
    }

    /// Converts an alert for the pipeline.
    ///
    /// @param slot its update time
    /// @param at the start of its validity period
    private Alert toSend(Rule rule, Duration interval, Instant slot, Instant at, RuleAlert alert) {
        Duration longest =
                interval.compareTo(config.settings().resendDelay()) > 0
                        ? interval
                        : config.settings().resendDelay();
        Instant validUntil = at.plus(longest.multipliedBy(4));
        String link = config.settings().externalUrl() + rule.graphPath();
        return switch (alert.state().orElseThrow()) {
            case AlertState.Pending _ ->
                    throw new IllegalStateException("a pending alert is not sent");
            case AlertState.Firing firing ->
                    new Alert(
                            alert.labels(),
                            alert.annotations(),
                            earlier(firing.firedAt(), slot),
                            validUntil,
                            slot,
                            link,
                            false);
            case AlertState.Resolved resolved ->
                    new Alert(
                            alert.labels(),
                            alert.annotations(),
                            earlier(resolved.firedAt(), resolved.resolvedAt()),
                            resolved.resolvedAt(),
                            slot,
                            link,
                            false);
        };
    }

    /// With clock skew, a start time can be in the future or after the end.
    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }

    private static void addSamples(
            RuleSpec.Alerting spec, long millis, RuleAlert alert, List<Sample> samples) {
        String stateLabel =
                alert.state()
                        .map(state ->
                                switch (state) {
                                    case AlertState.Pending _ -> "pending";
                                    case AlertState.Firing _ -> "firing";
                                    case AlertState.Resolved _ -> "";
                                })
                        .orElse("");
        if (stateLabel.isEmpty()) {
            return;
        }
        var labels = new LabelsBuilder();
        spec.labels().forEach(labels::set);
        alert.labels().forEachLabel(labels::set);
        labels.set(Labels.ALERT_NAME, spec.name());
        labels.set(Labels.METRIC_NAME, Restoration.SERIES);
        double activeAt = alert.state().orElseThrow().activeAt().getEpochSecond();
        samples.add(new Sample(labels.build(), millis, activeAt));
        labels.set(Labels.METRIC_NAME, "ALERTS").set("alertstate", stateLabel);
        samples.add(new Sample(labels.build(), millis, 1));
    }

    /// The pending and firing alerts of a rule.
    List<RuleAlert> active(String ruleKey) {
        return states.of(ruleKey).values().stream().filter(AlertingRules::isActive).toList();
    }

    /// The `ALERTS` and `ALERTS_FOR_STATE` series that a rule had before an evaluation.
    List<Labels> series(Rule rule, GroupRun.Tick tick) {
        var samples = new ArrayList<Sample>();
        if (rule.spec() instanceof RuleSpec.Alerting spec) {
            active(rule.key()).stream()
                    .filter(alert -> !isAhead(alert, tick))
                    .forEach(alert -> addSamples(spec, 0, alert, samples));
        }
        return samples.stream().map(Sample::labels).toList();
    }

    /// The firing alerts to resend for a rule whose evaluation failed or is still running, so that
    /// they do not expire.
    ///
    /// @param slot the time of that evaluation. It becomes the update time, so that a member
    ///   resuming from a pause cannot overwrite newer results
    List<Alert> firingToResend(Rule rule, Duration interval, Instant slot) {
        var toSend = new ArrayList<Alert>();
        for (RuleAlert alert : states.of(rule.key()).values()) {
            if (alert.state().orElse(null) instanceof AlertState.Firing
                    && alert.needsSending(slot, config.settings().resendDelay())) {
                states.put(rule.key(), alert.sent(slot));
                toSend.add(toSend(rule, interval, slot, slot, alert));
            }
        }
        return toSend;
    }

    /// Migrates state stored under the rule's former key, unless the current key has newer state.
    /// State older than the tombstone retention is ignored, because the alert may have resolved
    /// since.
    void adopt(Rule rule) {
        Instant since = states.now().minus(RuleStateSchema.TOMBSTONE_RETENTION);
        for (RuleAlert alert : states.of(rule.formerKey()).values()) {
            if (alert.evaluatedAt().isAfter(since)
                    && !states.isAhead(
                            rule.key(), alert.labels().fingerprint(), alert.evaluatedAt())) {
                states.put(rule.key(), alert);
            }
        }
    }

    /// Drops the alerts of a rule that have not been evaluated since `cutoff`.
    void forget(Rule rule, Instant cutoff) {
        for (RuleAlert alert : states.of(rule.key()).values()) {
            if (alert.evaluatedAt().isBefore(cutoff)) {
                states.put(rule.key(), alert.evaluated(Optional.empty(), cutoff));
            }
        }
    }

    /// Replaces the alerts of a rule with those that it has in another group.
    void copyState(String fromGroup, Rule rule, Instant at) {
        forget(rule, at);
        for (RuleAlert alert : states.of(rule.keyIn(fromGroup)).values()) {
            states.put(rule.key(), alert.evaluated(alert.state(), at));
        }
    }

    void rulesLoaded(List<Rule> rules) {
        loadedKeys = rules.stream().map(Rule::key).collect(Collectors.toSet());
    }

    /// The groups that have alerts of this rule, but do not contain the rule on this member.
    List<String> groupsWithOrphanedState(Rule rule) {
        String suffix = rule.keySuffix();
        return states.rules().stream()
                .filter(key -> key.endsWith(suffix) && !loadedKeys.contains(key))
                .map(key -> key.substring(0, key.length() - suffix.length()))
                .toList();
    }

    boolean changedAfter(String group, List<Rule> rules, Instant time) {
        return rules.stream().anyMatch(rule -> states.changedAfter(rule.keyIn(group), time));
    }

    /// A hash of the alert state that these rules have in a group.
    long digest(String group, List<Rule> rules) {
        return rules.stream().mapToLong(rule -> states.digest(rule.keyIn(group))).sum();
    }

    /// Restores the start times of pending alerts.
    ///
    /// @return the number of restored alerts
    int restore(Rule rule, Map<Labels, Instant> activeSince, Instant slot) {
        int restored = 0;
        for (RuleAlert alert : states.of(rule.key()).values()) {
            Optional<AlertState> before =
                    Restoration.restored(alert, activeSince, rule.awaitsSince());
            if (before.isPresent()) {
                states.put(rule.key(), alert.evaluated(before, slot));
                restored++;
            }
        }
        return restored;
    }

    /// Excludes a period without data from all running `for` and `keep_firing_for` timers.
    void freeze(Rule rule, Duration by, Instant slot) {
        states.of(rule.key())
                .values()
                .forEach(alert ->
                        alert.state()
                                .ifPresent(state -> {
                                    AlertState frozen = state.movedBy(by);
                                    if (!frozen.equals(state)) {
                                        states.put(
                                                rule.key(),
                                                alert.evaluated(Optional.of(frozen), slot));
                                    }
                                }));
    }
}
