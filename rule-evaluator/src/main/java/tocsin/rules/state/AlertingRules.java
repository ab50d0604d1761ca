package tocsin.rules.state;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import tocsin.labels.Fingerprint;
import tocsin.rules.AlertState;
import tocsin.rules.EvaluationException;
import tocsin.rules.InheritedTimer;
import tocsin.rules.RuleAlert;
import tocsin.rules.RuleAlertKey;
import tocsin.rules.RuleSettings;
import tocsin.rules.RuleSpec;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.group.PushedExpression;
import tocsin.rules.group.Rule;
import tocsin.rules.group.RuleGroup;
import tocsin.rules.replicated.AlertTimeline.Episode;
import tocsin.rules.replicated.AlertTimelines;
import tocsin.rules.replicated.LedgerEntry;
import tocsin.rules.replicated.RuleAlerts;
import tocsin.rules.replicated.RuleStates;
import tocsin.rules.replicated.SentIncidents;

/// Folds the results of alerting rules into the replicated state, as Prometheus does, and has a
/// [Comparison] send the difference to the ledger. Confined to the rules loop.
public final class AlertingRules {
  private final RuleStates states;
  private final AlertTimelines timelines;
  private final SentIncidents ledger;
  private final RuleMemory memory;
  private final Supplier<RuleSettings> settings;
  private final ClockSkewGuard skewGuard = new ClockSkewGuard();
  private InheritedTimers inherited = new InheritedTimers(List.of());

  public AlertingRules(
      RuleStates states,
      AlertTimelines timelines,
      SentIncidents ledger,
      RuleMemory memory,
      Supplier<RuleSettings> settings) {
    this.states = states;
    this.timelines = timelines;
    this.ledger = ledger;
    this.memory = memory;
    this.settings = settings;
  }

  /// Replaces the timers that are to be continued from another rule engine.
  public void inherit(List<InheritedTimer> timers) {
    inherited = new InheritedTimers(timers);
  }

  /// The effects of one evaluation.
  ///
  /// @param fires whether any alert is firing
  /// @param overtaken whether some alerts have state from a later evaluation, so that their samples
  ///   for this one are already written
  public record Outcome(
      List<Sample> samples, AlertBatch toSend, boolean fires, boolean overtaken) {}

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
  private record Change(Optional<AlertState> before, RuleAlert alert) {}

  /// Advances a rule's alerts, except those that have state from a later evaluation.
  ///
  /// @throws EvaluationException if the active alerts exceed the group's limit; as in Prometheus,
  ///   all of the rule's state is then dropped. Also if new alerts exceed the memory budget, which
  ///   leaves the state unchanged
  public Outcome apply(Evaluation evaluation, List<AlertResult> results)
      throws EvaluationException {
    Map<Fingerprint, RuleAlert> known = states.of(evaluation.rule().key());
    memory.admit(
        evaluation.spec(),
        results.stream()
            .filter(result -> !known.containsKey(result.labels().fingerprint()))
            .toList());
    // The state of a held alert may be a tombstone.
    for (Fingerprint alert : ledger.open(evaluation.rule().key())) {
      states
          .get(evaluation.rule().key(), alert)
          .ifPresent(stored -> known.putIfAbsent(alert, stored));
    }
    Instant effective = evaluation.tick().isPast() ? states.now() : evaluation.slot();
    known.replaceAll((_, alert) -> RuleAlerts.clampedTo(alert, effective));
    var changes = new ArrayList<Change>();
    for (AlertResult result : results) {
      RuleAlert before = known.remove(result.labels().fingerprint());
      var alert =
          new RuleAlert(
              result.labels(),
              result.result(),
              result.annotations(),
              result.value(),
              result.timer().or(() -> Optional.ofNullable(before).flatMap(RuleAlert::state)),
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
    if (evaluation.tick().isPast()
        && (states.isAhead(key.rule(), key.alert(), slot)
            || (!present && states.isAhead(alert, slot)))) {
      return Optional.empty();
    }
    var delays =
        new AlertState.Delays(evaluation.spec().holdFor(), evaluation.spec().keepFiringFor());
    Optional<AlertState> before =
        skewGuard.effective(
            key, present ? inherited.applyTo(evaluation, alert) : alert.state(), slot);
    Optional<AlertState> after =
        skewGuard.written(key, AlertState.next(before, present, slot, delays));
    return Optional.of(new Change(before, RuleAlerts.evaluated(alert, after, slot)));
  }

  private void enforceLimit(Evaluation evaluation, List<Change> changes)
      throws EvaluationException {
    int limit = evaluation.group().spec().limit();
    long active = changes.stream().map(Change::alert).filter(RuleAlerts::isActive).count();
    if (limit > 0 && active > limit) {
      String rule = evaluation.rule().key();
      for (Change change : changes) {
        states.put(rule, RuleAlerts.evaluated(change.alert(), Optional.empty(), evaluation.slot()));
        ledger.abandon(rule, change.alert().labels().fingerprint(), evaluation.slot());
      }
      throw limitExceeded(limit, active);
    }
  }

  static EvaluationException limitExceeded(int limit, long alerts) {
    return EvaluationException.overLimit(limit, alerts, "alerts");
  }

  private Outcome conclude(Evaluation evaluation, List<Change> changes, boolean overtaken) {
    Tick tick = evaluation.tick();
    Rule rule = evaluation.rule();
    RuleGroup group = evaluation.group();
    // An alert from a missed or slow evaluation must not arrive already expired.
    Duration resends = Collections.max(List.of(group.interval(), settings.get().resendDelay()));
    boolean late = tick.isPast() || tick.isLate(states.now(), resends);
    var batch = new AlertBatch(group, rule, settings.get(), late ? states.now() : tick.start());
    // A rewind will shortly judge the missed evaluations on more samples.
    boolean superseded = tick.isPast() && evaluation.late().rewindsFrom(rule).isPresent();
    boolean quiet = tick.quiet() || superseded;
    Comparison comparison =
        comparison(
            rule,
            quiet ? IncidentDiff.Occasion.CATCH_UP : IncidentDiff.Occasion.EVALUATION,
            tick.slot(),
            tick.settle(),
            tick.isPast(),
            evaluation.late(),
            evaluation.inputs(),
            batch);
    var samples = new ArrayList<Sample>();
    boolean fires = false;
    for (Change change : changes) {
      RuleAlert alert = change.alert();
      Fingerprint id = alert.labels().fingerprint();
      AlertSeries.add(
          evaluation.spec(),
          alert.labels(),
          alert.state(),
          group.sampleMillis(tick.slot()),
          samples);
      fires |= RuleAlerts.isFiring(alert);
      if (rule.readsPushedSamples()) {
        Episode.between(change.before(), alert.state(), tick.slot())
            .ifPresent(
                ended -> timelines.put(rule.key(), id, timelines.get(rule.key(), id).with(ended)));
      }
      // With late samples, a repeated evaluation can differ from the first.
      if (!tick.again() || (!superseded && !alert.state().equals(change.before()))) {
        alert = comparison.compare(alert);
      }
      states.put(rule.key(), toStore(group, alert));
    }
    if (!quiet) {
      rule.state().unconfirmedSince(Instant.MAX);
      if (!group.isShadow()) {
        rule.state().liveAt(tick.slot());
      }
    }
    return new Outcome(samples, batch, fires, overtaken);
  }

  /// An alert that ends in shadow mode is forgotten, so that its resolution is not resent when the
  /// group goes live.
  private static RuleAlert toStore(RuleGroup group, RuleAlert alert) {
    return group.isShadow() && !RuleAlerts.isActive(alert)
        ? RuleAlerts.withLastSent(
            RuleAlerts.evaluated(alert, Optional.empty(), alert.evaluatedAt()), Optional.empty())
        : alert;
  }

  private Comparison comparison(
      Rule rule,
      IncidentDiff.Occasion occasion,
      Instant at,
      Duration settle,
      boolean missed,
      LateSamples late,
      OverdueInputs inputs,
      AlertBatch batch) {
    // An alert that was held in shadow mode would be notified when its group goes live.
    Duration tolerance =
        rule.expression() instanceof PushedExpression pushed && !batch.isShadow()
            ? pushed.tolerance()
            : Duration.ZERO;
    var situation =
        new IncidentDiff.Situation(
            occasion,
            at,
            states.now().minus(settle),
            missed,
            tolerance,
            late.awaitsPeers(at),
            late.lastCutOff(),
            rule.state().unconfirmedSince());
    return new Comparison(
        ledger,
        timelines,
        rule,
        situation,
        settle,
        settings.get().resendDelay(),
        late,
        inputs,
        batch);
  }

  /// The open alerts of a rule that has no new result, once in each resend delay, so that they do
  /// not expire.
  ///
  /// @param tick the evaluation that failed, was skipped or is still running
  /// @param confirms whether the alerts are dated at that evaluation. Otherwise they keep their
  ///   last date, so that whatever another member has seen since stands
  public AlertBatch keepAlive(RuleGroup group, Rule rule, Tick tick, boolean confirms) {
    var batch = new AlertBatch(group, rule, settings.get(), tick.start());
    Duration delay = settings.get().resendDelay();
    if (rule.state().keepAlive(tick.slot(), delay)) {
      for (Fingerprint id : ledger.open(rule.key())) {
        LedgerEntry entry =
            ledger.of(rule.key(), id).stream()
                .filter(LedgerEntry::isOpen)
                .findFirst()
                .orElseThrow();
        states
            .get(rule.key(), id)
            .ifPresent(alert ->
                batch.add(
                    alert.labels(),
                    alert.annotations(),
                    IncidentDiff.Kind.OPEN,
                    entry,
                    confirms ? tick.slot() : entry.lastConfirmed(alert)));
      }
    }
    return batch;
  }

  /// Ends the alerts of a rule that no member evaluates any more, and returns their resolutions.
  public AlertBatch resolveAll(RuleGroup group, Rule rule, Instant now) {
    var batch = new AlertBatch(group, rule, settings.get(), now);
    for (Fingerprint id : known(rule)) {
      RuleAlert alert = states.get(rule.key(), id).orElse(null);
      if (alert == null) {
        continue;
      }
      for (LedgerEntry entry : ledger.of(rule.key(), id)) {
        if (entry.isOpen()) {
          batch.add(
              alert.labels(),
              alert.annotations(),
              IncidentDiff.Kind.RESOLVED,
              entry.with(new LedgerEntry.Closed(now, false), now),
              now);
        }
      }
      ledger.abandon(rule.key(), id, now);
      states.put(rule.key(), RuleAlerts.evaluated(alert, Optional.empty(), now));
    }
    return batch;
  }

  /// Starts a fold of a rule from the state that its alerts had before the evaluation at `first`.
  public Refold refold(RuleGroup group, Rule rule, RuleSpec.Alerting spec, Instant first) {
    var refold = new Refold(group, spec, first);
    for (Fingerprint alert : known(rule)) {
      states
          .get(rule.key(), alert)
          .ifPresent(stored -> refold.seed(stored, timelines.get(rule.key(), alert)));
    }
    return refold;
  }

  private Set<Fingerprint> known(Rule rule) {
    var all = new LinkedHashSet<>(states.of(rule.key()).keySet());
    all.addAll(timelines.of(rule.key()).keySet());
    all.addAll(ledger.open(rule.key()));
    return all;
  }

  /// Replaces the state of a rule's alerts with that of a fold which has reached the present.
  ///
  /// @return the difference to the ledger
  /// @throws EvaluationException if new alerts exceed the memory budget, which changes nothing
  public AlertBatch replace(
      RuleGroup group, Rule rule, Refold refold, LateSamples late, OverdueInputs inputs)
      throws EvaluationException {
    Set<Fingerprint> all = known(rule);
    Map<Fingerprint, Refold.Track> tracks = refold.tracks();
    memory.admit(
        rule.spec(),
        tracks.values().stream()
            .map(Refold.Track::result)
            .filter(result -> !all.contains(result.labels().fingerprint()))
            .toList());
    all.addAll(tracks.keySet());
    var batch = new AlertBatch(group, rule, settings.get(), states.now());
    Comparison comparison =
        comparison(
            rule,
            IncidentDiff.Occasion.REWIND,
            refold.last(),
            Duration.ZERO,
            /* missed= */ false,
            late,
            inputs,
            batch);
    for (Fingerprint id : all) {
      Optional<RuleAlert> stored = states.get(rule.key(), id);
      Optional<Refold.Track> track = Optional.ofNullable(tracks.get(id));
      if (stored.filter(known -> states.isAhead(known, refold.last().plusMillis(1))).isPresent()
          || (track.isEmpty() && stored.isEmpty())) {
        continue;
      }
      List<Episode> episodes = track.map(Refold.Track::episodes).orElse(List.of());
      timelines.put(
          rule.key(), id, timelines.get(rule.key(), id).withEpisodes(refold.first(), episodes));
      RuleAlert alert =
          comparison.compareRewound(
              refold.outcome(id, stored),
              refold.first(),
              track.map(Refold.Track::resultsByStart).orElse(Map.of()));
      states.putRewound(rule.key(), toStore(group, alert));
    }
    return batch;
  }
}
