package tocsin.rules.state;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import tocsin.duration.Instants;
import tocsin.labels.Fingerprint;
import tocsin.rules.AlertState;
import tocsin.rules.RuleAlert;
import tocsin.rules.group.Rule;
import tocsin.rules.replicated.AlertTimeline.Episode;
import tocsin.rules.replicated.AlertTimeline.Span;
import tocsin.rules.replicated.AlertTimelines;
import tocsin.rules.replicated.LedgerEntry;
import tocsin.rules.replicated.RuleAlerts;
import tocsin.rules.replicated.SentIncidents;

/// Runs the [IncidentDiff] for the alerts of one rule, updates the ledger, and collects what is due
/// in a batch. Confined to the rules loop.
final class Comparison {
  private final SentIncidents ledger;
  private final AlertTimelines timelines;
  private final Rule rule;
  private final IncidentDiff.Situation situation;
  private final Duration settle;
  private final Duration resendDelay;
  private final OverdueInputs inputs;
  private final AlertBatch batch;
  private final Optional<Instant> rewindsFrom;
  private final Predicate<Fingerprint> contested;
  private final boolean inMajority;

  /// Whether the open alerts are refreshed that have no send time of their own.
  private final boolean keepsAlive;

  Comparison(
      SentIncidents ledger,
      AlertTimelines timelines,
      Rule rule,
      IncidentDiff.Situation situation,
      Duration settle,
      Duration resendDelay,
      LateSamples late,
      OverdueInputs inputs,
      AlertBatch batch) {
    this.ledger = ledger;
    this.timelines = timelines;
    this.rule = rule;
    this.situation = situation;
    this.settle = settle;
    this.resendDelay = resendDelay;
    this.inputs = inputs;
    this.batch = batch;
    boolean rewound = situation.occasion() == IncidentDiff.Occasion.REWIND;
    this.rewindsFrom = rewound ? Optional.empty() : late.rewindsFrom(rule);
    this.contested = alert -> !rewound && late.isContested(rule, alert);
    this.inMajority = late.isInMajority();
    this.keepsAlive =
        situation.occasion() != IncidentDiff.Occasion.CATCH_UP
            && rule.state().keepAlive(situation.at(), resendDelay);
  }

  /// Sends the difference for one alert after an evaluation, and returns it with its send time.
  RuleAlert compare(RuleAlert alert) {
    return compare(alert, Map.of(), this::mayBeLost);
  }

  /// Likewise after a rewind. It repeats a resolution from the time that it covers, because the
  /// other side of a partition may have sent the alert as firing since.
  ///
  /// @param results the annotations that the alert had in earlier incidents, by their start
  RuleAlert compareRewound(RuleAlert alert, Instant from, Map<Instant, AlertResult> results) {
    announce(alert, from);
    Instant sentFrom = Instants.later(from, rule.state().withheldUntil());
    return compare(
        alert,
        results,
        entry ->
            entry.wasResolved() && !entry.fromBacklog() && entry.updatedAt().isAfter(sentFrom));
  }

  /// Announces when an alert has really fired, since a hold can join its incidents. A page that
  /// began outside them was extra, and is announced as an incident of a millisecond.
  private void announce(RuleAlert alert, Instant from) {
    List<LedgerEntry> entries = ledger.of(rule.key(), alert.labels().fingerprint());
    var incidents = new ArrayList<>(ended(alert, entries));
    if (alert.state().orElse(null) instanceof AlertState.Firing firing) {
      incidents.add(new Span(firing.firedAt(), Instant.MAX));
    }
    for (LedgerEntry entry : entries) {
      var start = new Span(entry.start(), entry.withdrawnEnd());
      boolean endedBefore =
          entry.status() instanceof LedgerEntry.Closed closed && !closed.end().isAfter(from);
      if (!endedBefore && incidents.stream().noneMatch(start::overlaps)) {
        incidents.add(start);
      }
    }
    incidents.sort(Comparator.comparing(Span::start));
    incidents.forEach(incident -> batch.addRewound(alert.labels(), incident, situation.at()));
  }

  private RuleAlert compare(
      RuleAlert alert, Map<Instant, AlertResult> results, Predicate<LedgerEntry> inDoubt) {
    Fingerprint id = alert.labels().fingerprint();
    List<LedgerEntry> entries = ledger.of(rule.key(), id);
    IncidentDiff.Input input =
        isSuperseded(alert, entries) ? IncidentDiff.Input.SUPERSEDED : inputs.of(alert.labels());
    RuleAlert after = alert;
    for (IncidentDiff.Message message :
        IncidentDiff.decide(fold(alert, entries), entries, input, situation)) {
      LedgerEntry entry = message.entry();
      boolean changed = ledger.put(rule.key(), id, entry);
      if (changed
          && entry.status() instanceof LedgerEntry.Closed closed
          && rule.readsPushedSamples()) {
        timelines.put(
            rule.key(),
            id,
            timelines.get(rule.key(), id).withNotified(new Span(entry.start(), closed.end())));
      }
      // A minority may lack samples. What the majority has seen of its alerts must stand.
      boolean provisional = !changed && entry.isOpen() && rule.readsPushedSamples() && !inMajority;
      boolean repeated =
          situation.occasion() != IncidentDiff.Occasion.CATCH_UP
              && (inDoubt.test(entry) || isDue(alert, entry, provisional));
      if (changed || repeated) {
        AlertResult result = results.get(entry.id());
        batch.add(
            alert.labels(),
            result == null ? alert.annotations() : result.annotations(),
            message.kind(),
            entry,
            provisional ? entry.lastConfirmed(alert) : message.updatedAt());
        after =
            provisional || !describes(entry, alert)
                ? after
                : RuleAlerts.sent(alert, situation.at());
      }
    }
    return after;
  }

  /// A rewind cannot undo the end of an incident if it begins after that end, or if the alert is
  /// not even pending now. It must not prolong the hold, which would keep the alert's next incident
  /// from paging.
  private boolean isSuperseded(RuleAlert alert, List<LedgerEntry> entries) {
    if (contested.test(alert.labels().fingerprint())) {
      return true;
    }
    if (rewindsFrom.isEmpty()) {
      return false;
    }
    Instant undoneFrom = RuleAlerts.isActive(alert) ? rewindsFrom.get() : Instant.MAX;
    return entries.stream().noneMatch(entry -> hasRunOut(entry, undoneFrom));
  }

  /// Whether the tolerance is over for an incident that ended before a time. After a missed
  /// evaluation, the senders may still be delivering an older backlog.
  private boolean hasRunOut(LedgerEntry entry, Instant endedBefore) {
    return entry.status() instanceof LedgerEntry.Held held
        && held.end().isBefore(endedBefore)
        && !situation.at().isBefore(held.until())
        && !situation.missed();
  }

  /// To the sender, an alert that stays open for a silent source has never stopped firing.
  private IncidentDiff.Fold fold(RuleAlert alert, List<LedgerEntry> entries) {
    if (inputs.silent().contains(alert.labels())
        && situation.tolerance().isPositive()
        && !RuleAlerts.isFiring(alert)
        && !entries.isEmpty()
        && entries.getLast().isOpen()) {
      Instant start = entries.getLast().start();
      return new IncidentDiff.Fold(
          Optional.of(new AlertState.Firing(start, start, Optional.empty())), List.of());
    }
    return new IncidentDiff.Fold(alert.state(), ended(alert, entries));
  }

  /// The incidents that have ended. Only a rewind can find one before the last in the ledger.
  private List<Span> ended(RuleAlert alert, List<LedgerEntry> entries) {
    var ended = new ArrayList<Span>(0);
    for (Episode episode : timelines.get(rule.key(), alert.labels().fingerprint()).episodes()) {
      episode.firedAt().ifPresent(firedAt -> ended.add(new Span(firedAt, episode.endedAt())));
    }
    if (alert.state().orElse(null) instanceof AlertState.Resolved over) {
      var last = new Span(over.firedAt(), over.resolvedAt());
      ended.removeIf(other -> other.end().isAfter(last.start()));
      ended.add(last);
    }
    if (situation.occasion() != IncidentDiff.Occasion.REWIND && !entries.isEmpty()) {
      ended.removeIf(incident -> !incident.end().isAfter(entries.getLast().start()));
    }
    return ended;
  }

  /// Whether an entry says what the fold does, so that the alert's send time is its own.
  private static boolean describes(LedgerEntry entry, RuleAlert alert) {
    return switch (entry.status()) {
      case LedgerEntry.Open _ -> RuleAlerts.isFiring(alert);
      case LedgerEntry.Held _ -> false;
      case LedgerEntry.Closed _ ->
          alert.state().orElse(null) instanceof AlertState.Resolved over
              && entry.overlaps(new Span(over.firedAt(), over.resolvedAt()));
    };
  }

  private boolean mayBeLost(LedgerEntry entry) {
    return entry.updatedAt().isAfter(situation.unconfirmedSince())
        || (entry.isOpen() && rule.state().wasWithheld());
  }

  /// Whether the resend delay of a message has passed.
  private boolean isDue(RuleAlert alert, LedgerEntry entry, boolean provisional) {
    if (provisional || !describes(entry, alert)) {
      return entry.isOpen() && keepsAlive;
    }
    return (entry.isOpen() || alert.lastSentAt().isPresent())
        && RuleAlerts.needsSending(alert, situation.at(), situation.at().plus(settle), resendDelay);
  }
}
