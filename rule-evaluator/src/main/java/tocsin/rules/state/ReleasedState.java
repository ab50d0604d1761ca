package tocsin.rules.state;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tocsin.labels.Fingerprint;
import tocsin.rules.AlertState;
import tocsin.rules.RuleAlert;
import tocsin.rules.RuleSpec;
import tocsin.rules.group.Rule;
import tocsin.rules.replicated.AlertTimeline;
import tocsin.rules.replicated.AlertTimeline.Span;
import tocsin.rules.replicated.AlertTimelines;
import tocsin.rules.replicated.LedgerEntry;
import tocsin.rules.replicated.RuleAlerts;
import tocsin.rules.replicated.RuleStates;
import tocsin.rules.replicated.SentIncidents;

/// Continues the alerts of an owner of release 0.3.0 or earlier, which has no ledger. Such an owner
/// keeps what it has sent in the rule state and the timelines, and its holds stop the fold.
final class ReleasedState {
  private ReleasedState() {}

  /// Enters what was sent in the ledger, and ends the held alerts in the fold. Repeating it, or
  /// applying it to the state of this release, changes nothing.
  static void adopt(
      Rule rule,
      RuleSpec.Alerting spec,
      RuleStates states,
      AlertTimelines timelines,
      SentIncidents ledger) {
    String key = rule.key();
    timelines
        .of(key)
        .forEach((id, timeline) ->
            timeline.notified().forEach(incident -> close(ledger, key, id, incident)));
    states
        .of(key)
        .forEach((id, alert) -> {
          Optional<AlertState> state = alert.state();
          AlertTimeline timeline = timelines.get(key, id);
          // Only an owner without timelines leaves nothing but the state to go by.
          if (state.orElse(null) instanceof AlertState.Resolved over
              && timeline.updatedAt().isBefore(over.resolvedAt())
              && alert.lastSentAt().filter(sent -> !sent.isBefore(over.resolvedAt())).isPresent()) {
            close(ledger, key, id, new Span(over.firedAt(), over.resolvedAt()));
          }
          if (state.orElse(null) instanceof AlertState.Firing firing) {
            if (alert.lastSentAt().isPresent()
                && ledger.of(key, id).stream()
                    .noneMatch(entry -> entry.overlaps(new Span(firing.firedAt(), Instant.MAX)))) {
              ledger.put(
                  key,
                  id,
                  LedgerEntry.of(
                      firing.firedAt(), new LedgerEntry.Open(), alert.lastSentAt().get()));
            }
            if (firing.firedAt().isBefore(firing.activeAt())) {
              // It has returned during a hold, and must not become pending again.
              state =
                  Optional.of(
                      new AlertState.Firing(
                          firing.firedAt().minus(spec.holdFor()),
                          firing.firedAt(),
                          firing.keptSince()));
            }
          }
          Optional<AlertTimeline.Hold> hold =
              timeline
                  .hold()
                  .filter(held ->
                      RuleAlerts.isActive(alert)
                          && alert.state().orElseThrow().activeAt().isBefore(held.since()));
          if (hold.isPresent()) {
            Instant end = hold.get().since();
            AlertTimeline.Episode ended =
                AlertTimeline.Episode.between(state, Optional.empty(), end).orElseThrow();
            timelines.put(key, id, timeline.with(ended));
            state =
                ended
                    .firedAt()
                    .<AlertState>map(
                        firedAt -> new AlertState.Resolved(ended.activeAt(), firedAt, end))
                    .or(() -> hold.get().returnedAt().map(AlertState.Pending::new));
          }
          if (!state.equals(alert.state())) {
            RuleAlert converted = RuleAlerts.evaluated(alert, state, alert.evaluatedAt());
            states.put(
                key,
                hold.isPresent()
                    ? RuleAlerts.withLastSent(converted, Optional.empty())
                    : converted);
          }
        });
  }

  private static void close(SentIncidents ledger, String rule, Fingerprint alert, Span incident) {
    var closed = new LedgerEntry.Closed(incident.end(), false);
    List<LedgerEntry> known =
        ledger.of(rule, alert).stream().filter(entry -> entry.overlaps(incident)).toList();
    if (known.isEmpty() && incident.start().isBefore(incident.end())) {
      ledger.put(rule, alert, LedgerEntry.of(incident.start(), closed, incident.end()));
    }
    known.stream()
        .filter(entry ->
            entry.isOpen()
                && entry.start().equals(incident.start())
                && entry.updatedAt().isBefore(incident.end()))
        .forEach(entry -> ledger.put(rule, alert, entry.with(closed, incident.end())));
  }
}
