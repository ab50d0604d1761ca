package tocsin.rules.internal.state;

import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.rules.AlertState;
import tocsin.rules.EvaluationException;
import tocsin.rules.InheritedTimer;
import tocsin.rules.RuleAlert;
import tocsin.rules.RuleAlertKey;
import tocsin.rules.RuleSettings;
import tocsin.rules.RuleSpec;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.internal.group.PushedExpression;
import tocsin.rules.internal.group.Rule;
import tocsin.rules.internal.group.RuleGroup;
import tocsin.rules.internal.replicated.AlertTimeline;
import tocsin.rules.internal.replicated.AlertTimeline.Episode;
import tocsin.rules.internal.replicated.AlertTimeline.Hold;
import tocsin.rules.internal.replicated.AlertTimeline.Span;
import tocsin.rules.internal.replicated.AlertTimelines;
import tocsin.rules.internal.replicated.RuleAlerts;
import tocsin.rules.internal.replicated.RuleStates;
import tocsin.rules.internal.time.RuleTiming;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// Applies the result of an alerting rule to the replicated state, and returns the alerts to send
/// and the samples of `ALERTS` and `ALERTS_FOR_STATE`. Confined to the rules loop.
public final class AlertingRules {
    private final RuleStates states;
    private final AlertTimelines timelines;
    private final RuleMemory memory;
    private final Supplier<RuleSettings> settings;
    private final Duration isolationHold;
    private final Duration backlogWait;
    private final ClockSkewGuard skewGuard = new ClockSkewGuard();
    private InheritedTimers inherited = new InheritedTimers(List.of());

    /// When an alert was last held because this member was cut off. The tolerance runs from then,
    /// so that the peers' samples can arrive.
    private Instant lastCutOff = Instant.EPOCH;

    public AlertingRules(
            RuleStates states,
            AlertTimelines timelines,
            RuleMemory memory,
            Supplier<RuleSettings> settings,
            RuleTiming timing) {
        this.states = states;
        this.timelines = timelines;
        this.memory = memory;
        this.settings = settings;
        this.isolationHold = timing.isolationHold();
        this.backlogWait = timing.rewinding().maxWait();
    }

    /// Replaces the timers that are to be continued from another rule engine.
    public void inherit(List<InheritedTimer> timers) {
        inherited = new InheritedTimers(timers);
    }

    /// The effects of one evaluation.
    ///
    /// @param fires whether any alert is firing
    /// @param holds whether any alert is held
    /// @param overtaken whether some alerts have state from a later evaluation, so that their
    ///   samples for this one are already written
    public record Outcome(
            List<Sample> samples,
            AlertBatch toSend,
            boolean fires,
            boolean holds,
            boolean overtaken) {}

    /// The parameters of one evaluation of a rule.
    public record Evaluation(
            RuleGroup group,
            Rule rule,
            RuleSpec.Alerting spec,
            Tick tick,
            OverdueInputs inputs,
            LateSamples late) {
        Instant slot() {
            return tick.slot();
        }
    }

    /// The step of one alert.
    private record Change(RuleAlert alert, AlertFold before, AlertFold after) {
        /// Whether the alert begins or ends, or is firing without having been sent.
        boolean isNews() {
            return after.firedAt().isPresent()
                    ? alert.lastSentAt().isEmpty()
                    : after.isActive() != before.isActive();
        }

        /// Whether a held incident goes on. It is then sent at once, because the other side of a
        /// partition may have resolved it in the pipeline.
        boolean resumes() {
            return before.hold().isPresent()
                    && after.hold().isEmpty()
                    && after.firedAt().isPresent();
        }
    }

    /// Advances a rule's alerts, except those that have state from a later evaluation.
    ///
    /// @throws EvaluationException if the active alerts exceed the group's limit; as in Prometheus,
    ///   all of the rule's state is then dropped. Also if new alerts exceed the memory budget,
    ///   which leaves the state unchanged
    public Outcome apply(Evaluation evaluation, List<AlertResult> results)
            throws EvaluationException {
        Map<Fingerprint, RuleAlert> known = states.of(evaluation.rule().key());
        memory.admit(
                evaluation.spec(),
                results.stream()
                        .filter(result -> !known.containsKey(result.labels().fingerprint()))
                        .toList());
        Instant effective = evaluation.tick().isPast() ? states.now() : evaluation.slot();
        known.replaceAll((_, alert) -> RuleAlerts.clampedTo(alert, effective));
        var changes = new ArrayList<Change>();
        for (AlertResult result : results) {
            RuleAlert before = known.remove(result.labels().fingerprint());
            var alert =
                    new RuleAlert(
                            result.labels(),
                            result.annotations(),
                            result.value(),
                            before == null ? Optional.empty() : before.state(),
                            before == null || !RuleAlerts.isFiring(before)
                                    ? Optional.empty()
                                    : before.lastSentAt(),
                            evaluation.slot());
            step(evaluation, alert, true).ifPresent(changes::add);
        }
        known.values().forEach(alert -> step(evaluation, alert, false).ifPresent(changes::add));
        enforceLimit(evaluation, changes);
        return conclude(evaluation, changes, changes.size() < results.size() + known.size());
    }

    /// Empty if the alert has state from a later evaluation.
    private Optional<Change> step(Evaluation evaluation, RuleAlert alert, boolean present) {
        var key = new RuleAlertKey(evaluation.rule().key(), alert.labels().fingerprint());
        Instant slot = evaluation.slot();
        Optional<Hold> hold = timelines.get(key.rule(), key.alert()).holdOf(alert.state());
        if (evaluation.tick().isPast()
                && (states.isAhead(key.rule(), key.alert(), slot)
                        || (!present && states.isAhead(alert, slot))
                        || hold.filter(held -> held.since().isAfter(slot)).isPresent())) {
            return Optional.empty();
        }
        var delays =
                new AlertState.Delays(
                        evaluation.spec().holdFor(), evaluation.spec().keepFiringFor());
        Optional<AlertState> known =
                present && hold.isEmpty() ? inherited.applyTo(evaluation, alert) : alert.state();
        var before = new AlertFold(skewGuard.effective(key, known, slot), hold);
        // The tolerance does not run while this member misses evaluations, and so samples.
        Instant time = evaluation.tick().isPast() ? states.now() : slot;
        AlertFold after =
                present
                        ? before.present(slot, delays)
                        : before.absent(
                                slot,
                                slot.minus(evaluation.group().interval()),
                                time,
                                delays,
                                held -> continues(evaluation, alert.labels(), held, time));
        if (present && hold.isPresent()) {
            evaluation.late().rewind(evaluation.rule(), hold.get().since());
        }
        Optional<AlertState> state = skewGuard.written(key, after.state());
        return Optional.of(new Change(RuleAlerts.evaluated(alert, state, slot), before, after));
    }

    private boolean continues(Evaluation evaluation, Labels alert, Hold hold, Instant time) {
        if (!(evaluation.rule().expression() instanceof PushedExpression expression)) {
            return false;
        }
        if (evaluation.late().isCutOffSince(hold.since().minus(evaluation.group().interval()))) {
            lastCutOff = time;
            return time.isBefore(hold.began().plus(isolationHold));
        }
        Instant began = Collections.max(List.of(hold.began(), lastCutOff));
        return time.isBefore(began.plus(expression.tolerance()))
                && (!evaluation.inputs().complete().contains(alert)
                        || evaluation.late().awaitsRewind(evaluation.rule())
                        || evaluation.late().hasJustRejoined());
    }

    /// Held alerts do not count, because Prometheus would not have them.
    private void enforceLimit(Evaluation evaluation, List<Change> changes)
            throws EvaluationException {
        int limit = evaluation.group().spec().limit();
        long active =
                changes.stream().filter(change -> change.after().activeAt().isPresent()).count();
        if (limit > 0 && active > limit) {
            for (Change change : changes) {
                states.put(
                        evaluation.rule().key(),
                        RuleAlerts.evaluated(change.alert(), Optional.empty(), evaluation.slot()));
            }
            throw limitExceeded(limit, active);
        }
    }

    static EvaluationException limitExceeded(int limit, long alerts) {
        return new EvaluationException(
                "exceeded limit of " + limit + " with " + alerts + " alerts");
    }

    /// Without a majority, a member may be reading a part of the samples. It only keeps its firing
    /// alerts from expiring, so that what the majority has seen of them stands after the heal.
    private Outcome conclude(Evaluation evaluation, List<Change> changes, boolean overtaken) {
        Tick tick = evaluation.tick();
        Rule rule = evaluation.rule();
        // An alert from a missed or slow evaluation must not arrive already expired.
        Duration interval = evaluation.group().interval();
        Duration resends = Collections.max(List.of(interval, settings.get().resendDelay()));
        boolean late = tick.isPast() || tick.isLate(states.now(), resends);
        var batch =
                new AlertBatch(
                        evaluation.group(),
                        rule,
                        settings.get(),
                        late ? states.now() : tick.start());
        // A rewind will shortly judge the missed evaluations on more samples.
        boolean quiet = tick.quiet() || (tick.isPast() && evaluation.late().awaitsRewind(rule));
        long sampleMillis = evaluation.group().sampleMillis(tick.slot());
        var samples = new ArrayList<Sample>();
        boolean fires = false;
        boolean minority = isInMinority(evaluation);
        boolean cutOff = minority && evaluation.late().isCutOffSince(tick.slot().minus(interval));
        boolean keepsAlive =
                minority
                        && !quiet
                        && rule.state().keepAlive(tick.slot(), settings.get().resendDelay());
        for (Change change : changes) {
            boolean known = !change.isNews();
            boolean provisional = minority && known && change.after().firedAt().isPresent();
            if (provisional
                    && !quiet
                    && (keepsAlive || isUnconfirmed(evaluation, change.alert()))) {
                batch.addKeptAlive(change.alert(), change.after().firedAt().get());
            }
            boolean waits = awaitsBacklog(evaluation, change);
            if (cutOff && (known || waits)) {
                keepLocally(evaluation, change);
            } else {
                publish(evaluation, change, quiet || provisional || waits, batch);
            }
            AlertSeries.add(
                    evaluation.spec(),
                    change.alert().labels(),
                    change.after(),
                    tick.slot(),
                    sampleMillis,
                    samples);
            fires |= change.after().firedAt().isPresent();
        }
        if (!quiet) {
            rule.state().unconfirmedSince(Instant.MAX);
            rule.state().withheld(evaluation.group().isShadow());
        }
        boolean holds = changes.stream().anyMatch(change -> change.after().hold().isPresent());
        return new Outcome(samples, batch, fires, holds, overtaken);
    }

    private static boolean isInMinority(Evaluation evaluation) {
        return evaluation.rule().readsPushedSamples() && !evaluation.late().isInMajority();
    }

    private void publish(Evaluation evaluation, Change change, boolean quiet, AlertBatch batch) {
        Rule rule = evaluation.rule();
        RuleAlert alert = change.alert();
        if (change.before().isResolvedBy(change.after()) && !evaluation.tick().again()) {
            alert = sendResolved(evaluation, alert, batch);
        } else if (!quiet) {
            alert = sendIfDue(evaluation, change, batch);
        }
        if (evaluation.group().isShadow() && !RuleAlerts.isActive(alert)) {
            // Forgotten at once, so that its resolution is not resent when the group goes live.
            alert = RuleAlerts.evaluated(alert, Optional.empty(), evaluation.slot());
        }
        Fingerprint id = alert.labels().fingerprint();
        changedTimeline(rule, change, evaluation.slot())
                .ifPresent(timeline -> timelines.put(rule.key(), id, timeline));
        states.put(rule.key(), alert);
    }

    /// A member that is cut off learns nothing about the alerts that it knows, or that wait for a
    /// rewind. What it infers from its old samples must not override what the other members have
    /// seen when the partition heals.
    private void keepLocally(Evaluation evaluation, Change change) {
        Rule rule = evaluation.rule();
        Fingerprint id = change.alert().labels().fingerprint();
        changedTimeline(rule, change, evaluation.slot())
                .ifPresent(timeline -> timelines.putLocally(rule.key(), id, timeline));
        boolean timerRuns = change.after().hold().isEmpty() && change.after().firedAt().isEmpty();
        states.putLocally(rule.key(), change.alert(), timerRuns);
    }

    /// Whether a new alert is left to the rewind of its sender's backlog. If it has fired on a part
    /// of the backlog, or has left the result again, the rewind may show that it has ended. If the
    /// backlog is complete, it may hold earlier incidents, which must be sent first.
    private boolean awaitsBacklog(Evaluation evaluation, Change change) {
        Instant oldest = evaluation.slot().minus(backlogWait);
        if (!change.isNews() || change.after().firedAt().filter(oldest::isBefore).isEmpty()) {
            return false;
        }
        Labels alert = change.alert().labels();
        OverdueInputs inputs = evaluation.inputs();
        LateSamples late = evaluation.late();
        return (inputs.lagged().contains(alert) || change.after().hold().isPresent())
                ? late.awaitsRewind(evaluation.rule())
                : inputs.premature().contains(alert) && late.awaitsBacklog(evaluation.rule());
    }

    private Optional<AlertTimeline> changedTimeline(Rule rule, Change change, Instant slot) {
        Optional<Episode> ended = change.before().endedBy(change.after(), slot);
        if (!rule.readsPushedSamples()
                || (ended.isEmpty() && change.before().hold().equals(change.after().hold()))) {
            return Optional.empty();
        }
        Optional<Span> resolved =
                change.before()
                        .firedAt()
                        .filter(_ -> change.before().isResolvedBy(change.after()))
                        .filter(_ -> change.alert().lastSentAt().isPresent())
                        .map(firedAt -> new Span(firedAt, slot));
        Fingerprint alert = change.alert().labels().fingerprint();
        return Optional.of(
                timelines.get(rule.key(), alert).after(change.after().hold(), ended, resolved));
    }

    /// Sends the end of an incident at once, before a later evaluation can start another. One that
    /// lies wholly within missed evaluations is left to a rewind, where there is one, because its
    /// samples may still be arriving. One that the previous owner may have lost, or that a rewind
    /// has only just found, is sent as missed. The pipeline then notifies its start only if that
    /// has not happened.
    private RuleAlert sendResolved(Evaluation evaluation, RuleAlert alert, AlertBatch batch) {
        var resolved = (AlertState.Resolved) alert.state().orElseThrow();
        boolean sent = alert.lastSentAt().isPresent();
        AlertTimeline past = timelines.get(evaluation.rule().key(), alert.labels().fingerprint());
        if (sent
                && !resolved.firedAt().isAfter(evaluation.rule().state().unconfirmedSince())
                && !past.wasSentLate(
                        new Span(resolved.firedAt(), resolved.resolvedAt()), states.now())) {
            batch.add(alert, evaluation.slot());
        } else if (!sent && evaluation.rule().readsPushedSamples()) {
            evaluation.late().rewind(evaluation.rule(), resolved.firedAt());
            return RuleAlerts.evaluated(alert, Optional.empty(), evaluation.slot());
        } else {
            batch.addMissed(alert, evaluation.slot());
        }
        return RuleAlerts.sent(alert, evaluation.slot());
    }

    private RuleAlert sendIfDue(Evaluation evaluation, Change change, AlertBatch batch) {
        RuleAlert alert = change.alert();
        boolean due =
                RuleAlerts.needsSending(alert, evaluation.slot(), settings.get().resendDelay());
        if (due || change.resumes() || isUnconfirmed(evaluation, alert)) {
            if (isInMinority(evaluation)
                    && alert.state().orElseThrow() instanceof AlertState.Firing firing) {
                batch.addKeptAlive(alert, firing.firedAt());
            } else {
                batch.add(alert, evaluation.slot());
            }
        }
        return due ? RuleAlerts.sent(alert, evaluation.slot()) : alert;
    }

    /// Whether the alert fired in shadow mode, or fired or resolved just before this member took
    /// over its group.
    private static boolean isUnconfirmed(Evaluation evaluation, RuleAlert alert) {
        if (evaluation.rule().state().wasWithheld() && RuleAlerts.isFiring(alert)) {
            return true;
        }
        Instant changed =
                switch (alert.state().orElse(null)) {
                    case AlertState.Firing firing -> firing.firedAt();
                    case AlertState.Resolved resolved -> resolved.resolvedAt();
                    case null, default -> Instant.MIN;
                };
        return changed.isAfter(evaluation.rule().state().unconfirmedSince());
    }

    /// The firing alerts to resend for a rule whose evaluation failed or is still running, so that
    /// they do not expire.
    ///
    /// @param tick that evaluation. Its time becomes the update time, so that a member resuming
    ///   from a pause cannot overwrite newer results
    public AlertBatch firingToResend(RuleGroup group, Rule rule, Tick tick) {
        var batch = new AlertBatch(group, rule, settings.get(), tick.start());
        for (RuleAlert alert : states.of(rule.key()).values()) {
            if (RuleAlerts.isFiring(alert)
                    && RuleAlerts.needsSending(alert, tick.slot(), settings.get().resendDelay())) {
                states.put(rule.key(), RuleAlerts.sent(alert, tick.slot()));
                batch.add(alert, tick.slot());
            }
        }
        return batch;
    }

    /// Starts a fold of a rule from the state that its alerts had before the evaluation at `first`.
    public Refold refold(RuleGroup group, Rule rule, RuleSpec.Alerting spec, Instant first) {
        var refold = new Refold(group, spec, first);
        Map<Fingerprint, AlertTimeline> pasts = timelines.of(rule.key());
        states.of(rule.key())
                .keySet()
                .forEach(alert -> pasts.putIfAbsent(alert, AlertTimeline.EMPTY));
        pasts.forEach((alert, timeline) ->
                states.get(rule.key(), alert).ifPresent(stored -> refold.seed(stored, timeline)));
        return refold;
    }

    /// Replaces the state of a rule's alerts with that of a fold which has reached the present.
    ///
    /// @return what the receivers have not heard yet
    /// @throws EvaluationException if new alerts exceed the memory budget, which changes nothing
    public AlertBatch reconcile(RuleGroup group, Rule rule, Refold refold)
            throws EvaluationException {
        Map<Fingerprint, RuleAlert> known = states.of(rule.key());
        Map<Fingerprint, Refold.Track> tracks = refold.tracks();
        memory.admit(
                rule.spec(),
                tracks.values().stream()
                        .map(Refold.Track::result)
                        .filter(result -> !known.containsKey(result.labels().fingerprint()))
                        .toList());
        var all = new LinkedHashSet<>(tracks.keySet());
        all.addAll(known.keySet());
        all.addAll(timelines.of(rule.key()).keySet());
        var batch = new AlertBatch(group, rule, settings.get(), states.now());
        for (Fingerprint alert : all) {
            var outcome =
                    new Reconciliation(
                            refold,
                            states.get(rule.key(), alert),
                            timelines.get(rule.key(), alert),
                            rule.state().unconfirmedSince(),
                            states.now());
            outcome.apply(Optional.ofNullable(tracks.get(alert)), batch)
                    .ifPresent(result -> {
                        timelines.put(rule.key(), alert, result.timeline());
                        states.putRewound(rule.key(), result.alert());
                    });
        }
        return batch;
    }
}
