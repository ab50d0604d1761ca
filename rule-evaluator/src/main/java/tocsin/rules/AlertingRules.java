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

/// What becomes of the result of an alerting rule: the next state of each alert, what is handed to
/// the pipeline, and the series `ALERTS` and `ALERTS_FOR_STATE`. Confined to the rules loop.
final class AlertingRules {
    private final RuleStates states;
    private final ClockSkewGuard doubts = new ClockSkewGuard();
    private final RuleContext.Standing standing;
    private Set<String> loadedKeys = Set.of();

    AlertingRules(RuleStates states, RuleContext.Standing standing) {
        this.states = states;
        this.standing = standing;
    }

    /// What follows from one evaluation.
    ///
    /// @param fires whether any alert fires
    /// @param overtaken whether somebody has evaluated alerts of the rule at a later slot, and so
    ///   written what there is to write of this one
    record Outcome(List<Sample> samples, List<Alert> toSend, boolean fires, boolean overtaken) {}

    /// Where and when a rule was evaluated.
    ///
    /// @param scope selects the alerts that this evaluation decides; the others keep their state
    /// @param current the time of the group's evaluation; later than the tick's if it was deferred
    record Turn(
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

    /// Moves every alert of a rule on. Of one that another member has evaluated at a later slot
    /// this one says nothing any more.
    ///
    /// @throws EvaluationException when more alerts are active than the group's limit; all state of
    ///   the rule is dropped, as upstream does
    Outcome apply(Turn turn, List<AlertResult> results) throws EvaluationException {
        Map<Fingerprint, RuleAlert> known = states.of(turn.rule().key());
        Instant believed = turn.tick().isPast() ? states.now() : turn.slot();
        known.replaceAll((_, alert) -> alert.believedAt(believed));
        var next = new LinkedHashMap<Fingerprint, RuleAlert>();
        boolean overtaken = false;
        for (AlertResult result : results) {
            Fingerprint fingerprint = result.labels().fingerprint();
            RuleAlert before = known.remove(fingerprint);
            if (turn.tick().isPast()
                    && states.isAhead(turn.rule().key(), fingerprint, turn.slot())) {
                overtaken = true;
                continue;
            }
            Optional<AlertState> state = before == null ? Optional.empty() : before.state();
            Optional<AlertState> after = next(turn, fingerprint, state, true);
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
                            turn.slot()));
        }
        List<RuleAlert> held =
                known.values().stream()
                        .filter(alert -> !turn.scope().test(alert.labels()))
                        .toList();
        held.forEach(alert -> known.remove(alert.labels().fingerprint()));
        overtaken |= known.values().removeIf(alert -> isAhead(alert, turn.tick()));
        known.forEach((fingerprint, alert) ->
                next.put(
                        fingerprint,
                        alert.evaluated(
                                next(turn, fingerprint, alert.state(), false), turn.slot())));
        return conclude(turn, next, held, overtaken);
    }

    private Optional<AlertState> next(
            Turn turn, Fingerprint alert, Optional<AlertState> state, boolean holds) {
        var key = new RuleAlertKey(turn.rule().key(), alert);
        var delays = new AlertState.Delays(turn.spec().holdFor(), turn.spec().keepFiringFor());
        Optional<AlertState> before = doubts.believed(key, state, turn.slot());
        return doubts.written(key, AlertState.next(before, holds, turn.slot(), delays));
    }

    /// Whether somebody has evaluated an alert at a later slot than one that is caught up.
    private boolean isAhead(RuleAlert alert, GroupRun.Tick tick) {
        return tick.isPast() && states.isAhead(alert, tick.slot());
    }

    /// Whether an alert's story goes on, so that what was sent of it still counts.
    private static boolean continues(Optional<AlertState> before, Optional<AlertState> after) {
        boolean wasFiring = before.filter(AlertState.Firing.class::isInstance).isPresent();
        return wasFiring && after.filter(AlertState.Firing.class::isInstance).isPresent();
    }

    private Outcome conclude(
            Turn turn, Map<Fingerprint, RuleAlert> next, List<RuleAlert> held, boolean overtaken)
            throws EvaluationException {
        long active = next.values().stream().filter(AlertingRules::isActive).count();
        if (turn.limit() > 0 && active > turn.limit()) {
            next.values()
                    .forEach(alert ->
                            states.put(
                                    turn.rule().key(),
                                    alert.evaluated(Optional.empty(), turn.slot())));
            throw new EvaluationException(
                    "exceeded limit of " + turn.limit() + " with " + active + " alerts");
        }
        var samples = new ArrayList<Sample>();
        var toSend = new ArrayList<Alert>();
        boolean fires = false;
        for (RuleAlert alert : next.values()) {
            states.put(
                    turn.rule().key(),
                    turn.isDeferred()
                            ? sendDeferred(turn, alert, toSend)
                            : sendIfDue(turn, alert, toSend));
            addSamples(turn.spec(), turn.sampleMillis(), alert, samples);
            fires |= alert.state().orElse(null) instanceof AlertState.Firing;
        }
        held.forEach(alert -> states.put(turn.rule().key(), sendIfDue(turn, alert, toSend)));
        return new Outcome(samples, toSend, fires, overtaken);
    }

    private RuleAlert sendIfDue(Turn turn, RuleAlert alert, List<Alert> toSend) {
        if (turn.tick().quiet()
                || !alert.needsSending(turn.slot(), standing.settings().resendDelay())) {
            return alert;
        }
        // An alert from a missed evaluation must not arrive already expired.
        Instant validFrom = turn.tick().isPast() ? states.now() : turn.slot();
        toSend.add(toSend(turn.rule(), turn.interval(), turn.slot(), validFrom, alert));
        return alert.sent(turn.slot());
    }

    /// Sends the transitions that late samples reveal. If an alert both fired and resolved within
    /// one backlog, its resolution waits for the resend delay, so that its group is flushed while
    /// it fires.
    private RuleAlert sendDeferred(Turn turn, RuleAlert alert, List<Alert> toSend) {
        boolean due =
                switch (alert.state().orElse(null)) {
                    case AlertState.Firing _ -> alert.lastSentAt().isEmpty();
                    case AlertState.Resolved resolved ->
                            resolved.resolvedAt().equals(turn.slot())
                                    && !alert.lastSentAt().equals(Optional.of(turn.current()));
                    case null, default -> false;
                };
        if (!due) {
            return alert;
        }
        // The pipeline orders updates by time: after earlier resends, before the current
        // evaluation.
        Instant updatedAt =
                turn.current()
                        .minusMillis(
                                Duration.between(turn.slot(), turn.current())
                                        .dividedBy(turn.interval()));
        toSend.add(toSend(turn.rule(), turn.interval(), updatedAt, states.now(), alert));
        return alert.sent(turn.current());
    }

    private static boolean isActive(RuleAlert alert) {
        return alert.state().filter(state -> !(state instanceof AlertState.Resolved)).isPresent();
    }

    /// An alert as the pipeline takes it.
    ///
    /// @param slot of the evaluation
    /// @param at from when on it is believed in
    private Alert toSend(Rule rule, Duration interval, Instant slot, Instant at, RuleAlert alert) {
        Duration longest =
                interval.compareTo(standing.settings().resendDelay()) > 0
                        ? interval
                        : standing.settings().resendDelay();
        Instant validUntil = at.plus(longest.multipliedBy(4));
        String link =
                standing.settings().externalUrl()
                        + ExpressionLink.path(rule.expression().canonical(), ExpressionLink.TABLE);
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

    /// A clock that was ahead may have said that it began later than now, or than it ended.
    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }

    private static void addSamples(
            RuleSpec.Alerting spec, long millis, RuleAlert alert, List<Sample> samples) {
        String word =
                alert.state()
                        .map(state ->
                                switch (state) {
                                    case AlertState.Pending _ -> "pending";
                                    case AlertState.Firing _ -> "firing";
                                    case AlertState.Resolved _ -> "";
                                })
                        .orElse("");
        if (word.isEmpty()) {
            return;
        }
        var labels = new LabelsBuilder();
        spec.labels().forEach(labels::set);
        alert.labels().forEachLabel(labels::set);
        labels.set(Labels.ALERT_NAME, spec.name());
        labels.set(Labels.METRIC_NAME, Restoration.SERIES);
        double activeAt = alert.state().orElseThrow().activeAt().getEpochSecond();
        samples.add(new Sample(labels.build(), millis, activeAt));
        labels.set(Labels.METRIC_NAME, "ALERTS").set("alertstate", word);
        samples.add(new Sample(labels.build(), millis, 1));
    }

    /// The alerts of a rule that are not over, for the API.
    List<RuleAlert> active(String ruleKey) {
        return states.of(ruleKey).values().stream().filter(AlertingRules::isActive).toList();
    }

    /// The series that stood for the alerts of a rule before a slot.
    List<Labels> series(Rule rule, GroupRun.Tick tick) {
        var samples = new ArrayList<Sample>();
        if (rule.spec() instanceof RuleSpec.Alerting spec) {
            active(rule.key()).stream()
                    .filter(alert -> !isAhead(alert, tick))
                    .forEach(alert -> addSamples(spec, 0, alert, samples));
        }
        return samples.stream().map(Sample::labels).toList();
    }

    /// What is due to be said again of a rule whose evaluation failed, or has not come to its end:
    /// its alerts fire until somebody knows better.
    ///
    /// @param slot of the evaluation that is missing. Who stood still since may know less than
    ///   others by now, and what he says is as old as that
    List<Alert> firingToResend(Rule rule, Duration interval, Instant slot) {
        var toSend = new ArrayList<Alert>();
        for (RuleAlert alert : states.of(rule.key()).values()) {
            if (alert.state().orElse(null) instanceof AlertState.Firing
                    && alert.needsSending(slot, standing.settings().resendDelay())) {
                states.put(rule.key(), alert.sent(slot));
                toSend.add(toSend(rule, interval, slot, slot, alert));
            }
        }
        return toSend;
    }

    /// Takes over what is known of a rule by the key that it had before the order of its labels did
    /// not matter, unless more is known by the new one: be it that it is over, which is forgotten
    /// first.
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

    /// Takes over since when alerts were active that wait for their `for`.
    ///
    /// @return how many there are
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

    /// Takes a stretch of time, of which nothing is known, out of every `for` and `keep_firing_for`
    /// that runs.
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
