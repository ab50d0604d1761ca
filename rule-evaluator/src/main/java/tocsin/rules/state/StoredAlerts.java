package tocsin.rules.state;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.duration.Instants;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.rules.AlertState;
import tocsin.rules.RuleAlert;
import tocsin.rules.RuleGroupView.LateAlert;
import tocsin.rules.RuleSpec;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.group.Rule;
import tocsin.rules.group.RuleGroup;
import tocsin.rules.replicated.AlertTimelines;
import tocsin.rules.replicated.LedgerEntry;
import tocsin.rules.replicated.RuleAlerts;
import tocsin.rules.replicated.RuleStates;
import tocsin.rules.replicated.SentIncidents;

/// Reads, moves and repairs the replicated alerts of rules between evaluations. Confined to the
/// rules loop.
public final class StoredAlerts {
  private final RuleStates states;
  private final AlertTimelines timelines;
  private final SentIncidents ledger;
  private Set<String> loadedKeys = Set.of();
  private List<RuleGroup> loadedGroups = List.of();

  public StoredAlerts(RuleStates states, AlertTimelines timelines, SentIncidents ledger) {
    this.ledger = ledger;
    this.states = states;
    this.timelines = timelines;
  }

  /// The pending and firing alerts of a rule.
  public List<RuleAlert> active(String ruleKey) {
    return states.of(ruleKey).values().stream().filter(RuleAlerts::isActive).toList();
  }

  /// The alerts that a rule's results may continue.
  ///
  /// @param past whether to include those that only the ledger remembers
  public List<KnownAlert> known(RuleGroup group, Rule rule, boolean past) {
    Map<Fingerprint, RuleAlert> alerts = states.of(rule.key());
    for (Fingerprint id : past ? ledger.alerts(rule.key()) : ledger.open(rule.key())) {
      states.get(rule.key(), id).ifPresent(alert -> alerts.putIfAbsent(id, alert));
    }
    var known = new ArrayList<KnownAlert>(alerts.size());
    alerts.forEach((id, alert) -> {
      Instant until =
          group.isShadow()
              ? Instant.MIN
              : RuleAlerts.isFiring(alert) ? Instant.MAX : sentUntil(rule, id);
      known.add(new KnownAlert(alert.labels(), alert.result(), alert.state(), until));
    });
    return known;
  }

  private Instant sentUntil(Rule rule, Fingerprint alert) {
    Instant until = Instant.MIN;
    for (LedgerEntry entry : ledger.of(rule.key(), alert)) {
      until =
          Instants.later(
              until,
              entry.status() instanceof LedgerEntry.Closed closed ? closed.end() : Instant.MAX);
    }
    return until;
  }

  /// The alerts that fire or are open at their receivers, each with the sample time at which it
  /// left the rule's result, or will if it is missing at `slot`.
  public Map<Labels, Long> openSince(RuleGroup group, Rule rule, Instant slot) {
    Duration keptFor = group.keptFiringFor(rule.spec());
    var open = new HashMap<Labels, Long>();
    var alerts = new HashSet<>(ledger.open(rule.key()));
    states.of(rule.key()).values().stream()
        .filter(RuleAlerts::isFiring)
        .forEach(alert -> alerts.add(alert.labels().fingerprint()));
    for (Fingerprint id : alerts) {
      states
          .get(rule.key(), id)
          .ifPresent(alert -> {
            Optional<Instant> kept =
                alert
                    .state()
                    .filter(AlertState.Firing.class::isInstance)
                    .flatMap(AlertState::delayedSince);
            Instant since =
                heldSince(rule.key(), id)
                    .map(end -> end.minus(keptFor))
                    .or(() -> kept)
                    .orElse(slot);
            open.put(alert.labels(), group.sampleMillis(since));
          });
    }
    return open;
  }

  /// Those of the alerts of [#openSince] that their receivers have got.
  List<SilentInputs.OpenAlert> sent(Rule rule, Map<Labels, Long> open) {
    var sent = new ArrayList<SilentInputs.OpenAlert>();
    open.forEach((labels, left) -> {
      Optional<RuleAlert> alert = states.get(rule.key(), labels.fingerprint());
      for (LedgerEntry entry : ledger.of(rule.key(), labels.fingerprint())) {
        if (entry.isOpen() && alert.isPresent()) {
          sent.add(
              new SilentInputs.OpenAlert(
                  labels,
                  alert.get().result(),
                  entry.start(),
                  left,
                  isKeptOpen(alert.get(), entry)));
        }
      }
    });
    return sent;
  }

  /// Whether an alert is open only because its source is silent.
  private static boolean isKeptOpen(RuleAlert alert, LedgerEntry entry) {
    return entry.status() instanceof LedgerEntry.Open && !RuleAlerts.isFiring(alert);
  }

  private Optional<Instant> heldSince(String rule, Fingerprint alert) {
    return ledger.of(rule, alert).stream()
        .flatMap(entry ->
            entry.status() instanceof LedgerEntry.Held held
                ? Stream.of(held.end())
                : Stream.empty())
        .findFirst();
  }

  /// Whether the resolution of any alert of a rule is held.
  public boolean holds(Rule rule) {
    return ledger.open(rule.key()).stream()
        .anyMatch(alert -> heldSince(rule.key(), alert).isPresent());
  }

  /// The alerts that are held, or whose last incident a rewind has started or ended.
  public List<LateAlert> late(String ruleKey) {
    var late = new ArrayList<LateAlert>();
    for (Fingerprint id : ledger.alerts(ruleKey)) {
      states
          .get(ruleKey, id)
          .flatMap(alert -> late(alert, ledger.of(ruleKey, id).getLast()))
          .ifPresent(late::add);
    }
    return late;
  }

  private static Optional<LateAlert> late(RuleAlert stored, LedgerEntry last) {
    Labels alert = stored.labels();
    if (isKeptOpen(stored, last)) {
      Instant since =
          stored.state().orElse(null) instanceof AlertState.Resolved over
              ? over.resolvedAt()
              : last.updatedAt();
      return Optional.of(new LateAlert(alert, LateAlert.Effect.HELD, since));
    }
    return switch (last.status()) {
      case LedgerEntry.Held held ->
          Optional.of(new LateAlert(alert, LateAlert.Effect.HELD, held.end()));
      case LedgerEntry.Closed closed when closed.withdrawn() ->
          Optional.of(new LateAlert(alert, LateAlert.Effect.WITHDRAWN, last.updatedAt()));
      default ->
          last.fromBacklog()
              ? Optional.of(new LateAlert(alert, LateAlert.Effect.FROM_BACKLOG, last.openedAt()))
              : Optional.empty();
    };
  }

  /// The `ALERTS` and `ALERTS_FOR_STATE` series that a rule had before an evaluation.
  public List<Labels> series(Rule rule, Tick tick) {
    var samples = new ArrayList<Sample>();
    if (rule.spec() instanceof RuleSpec.Alerting spec) {

      for (RuleAlert alert : active(rule.key())) {
        if (!tick.isPast() || !states.isAhead(alert, tick.slot())) {
          AlertSeries.add(spec, alert.labels(), alert.state(), 0, samples);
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
          && !states.isAhead(rule.key(), alert.labels().fingerprint(), alert.evaluatedAt())) {
        states.put(rule.key(), alert);
      }
    }
    adoptReleased(rule);
  }

  /// Drops the alerts of a rule that have not been evaluated since `cutoff`.
  public void forget(Rule rule, Instant cutoff) {
    for (RuleAlert alert : states.of(rule.key()).values()) {
      if (alert.evaluatedAt().isBefore(cutoff)) {
        states.put(rule.key(), RuleAlerts.evaluated(alert, Optional.empty(), cutoff));
        ledger.abandon(rule.key(), alert.labels().fingerprint(), cutoff);
      }
    }
  }

  /// Replaces the alerts of a rule with those that it has in another group.
  public void copyState(String fromGroup, Rule rule, Instant at) {
    String from = rule.keyIn(fromGroup);
    for (RuleAlert alert : states.of(rule.key()).values()) {
      if (alert.evaluatedAt().isBefore(at)) {
        states.put(rule.key(), RuleAlerts.evaluated(alert, Optional.empty(), at));
      }
    }
    timelines.of(from).forEach((alert, timeline) -> timelines.put(rule.key(), alert, timeline));
    var alerts = new LinkedHashSet<>(states.of(from).keySet());
    alerts.addAll(ledger.alerts(from));
    for (Fingerprint id : alerts) {
      ledger.of(from, id).forEach(entry -> ledger.put(rule.key(), id, entry));
      states
          .get(from, id)
          .ifPresent(alert ->
              states.putRewound(rule.key(), RuleAlerts.evaluated(alert, alert.state(), at)));
    }
  }

  /// Continues the alerts of an owner of an earlier release.
  public void adoptReleased(Rule rule) {
    if (rule.spec() instanceof RuleSpec.Alerting spec) {
      ReleasedState.adopt(rule, spec, states, timelines, ledger);
    }
  }

  /// The other groups that get the same results as this one, as while it is being renamed.
  public Stream<String> twinsOf(RuleGroup group) {
    return loadedGroups.stream().filter(group::isTwinOf).map(RuleGroup::key);
  }

  public void rulesLoaded(Collection<RuleGroup> groups) {
    loadedGroups = List.copyOf(groups);
    loadedKeys =
        groups.stream()
            .flatMap(group -> group.rules().stream())
            .map(Rule::key)
            .collect(Collectors.toSet());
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
