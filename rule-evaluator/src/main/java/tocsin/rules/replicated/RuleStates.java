package tocsin.rules.replicated;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tocsin.labels.Fingerprint;
import tocsin.loop.EventLoop;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.Replication;
import tocsin.rules.AlertState;
import tocsin.rules.RuleAlert;
import tocsin.rules.RuleAlertKey;
import tocsin.rules.RuleStateSchema;

/// Indexes the replicated alert state by rule. Confined to the rules loop.
///
/// A change of only an alert's value is not replicated, since with many alerts that would be most
/// of the traffic; readers ask the owner. An unchanged alert is rewritten hourly, long before it
/// expires.
public final class RuleStates {

  private static final Duration REFRESH = Duration.ofHours(1);

  private final ReplicatedMap<RuleAlertKey, RuleAlert> map;
  private final EventLoop loop;
  private final Map<String, Map<Fingerprint, RuleAlert>> byRule = new HashMap<>();
  private final Map<String, Instant> lastWrites = new HashMap<>();

  public RuleStates(ReplicatedMap<RuleAlertKey, RuleAlert> map, EventLoop loop) {
    this.map = map;
    this.loop = loop;
    map.forEach((key, alert) -> replicated(key, Optional.of(alert)));
    map.watch((key, _, after) -> {
      after.ifPresent(alert -> keepEarlierTimer(key, alert));

      replicated(key, after);
    });
  }

  /// A member that evaluates before it has met its peers starts timers of its own, which win the
  /// merge because they are newer. If this member saw the condition hold from an earlier time until
  /// after that start, it writes its own state back.
  private void keepEarlierTimer(RuleAlertKey key, RuleAlert incoming) {
    Instant start = incoming.evaluatedAt();
    RuleAlert own = byRule.getOrDefault(key.rule(), Map.of()).get(key.alert());
    if (own == null
        || own.evaluatedAt().isBefore(start)
        || !incoming.state().equals(Optional.of(new AlertState.Pending(start)))) {
      return;
    }
    AlertState state = own.state().orElseThrow();
    if (!(state instanceof AlertState.Resolved) && state.activeAt().isBefore(start)) {
      writeBack(key, incoming, own);
    }
  }

  /// The map is still notifying its watchers, so the write follows in a task of its own.
  private void writeBack(RuleAlertKey key, RuleAlert incoming, RuleAlert own) {
    loop.executeUnbounded(() -> {
      if (map.get(key).equals(Optional.of(incoming))) {
        put(key.rule(), own);
      }
    });
  }

  private void replicated(RuleAlertKey key, Optional<RuleAlert> alert) {
    remember(key, alert);
    alert.ifPresentOrElse(
        value -> lastWrites.put(key.rule(), value.evaluatedAt()),
        () -> lastWrites.remove(key.rule()));
  }

  /// Whether the last replicated change of a rule comes from an evaluation after `time`.
  public boolean changedAfter(String rule, Instant time) {
    return lastWrites.getOrDefault(rule, Instant.MIN).isAfter(time);
  }

  private void remember(RuleAlertKey key, Optional<RuleAlert> alert) {

    if (alert.flatMap(RuleAlert::state).isPresent()) {
      byRule.computeIfAbsent(key.rule(), _ -> new LinkedHashMap<>()).put(key.alert(), alert.get());
    } else {
      byRule.computeIfPresent(
          key.rule(),
          (_, alerts) -> {
            alerts.remove(key.alert());
            return alerts.isEmpty() ? null : alerts;
          });
    }
  }

  /// The live alerts of a rule, by fingerprint, as a copy.
  public Map<Fingerprint, RuleAlert> of(String rule) {
    return new LinkedHashMap<>(byRule.getOrDefault(rule, Map.of()));
  }

  /// An alert or its tombstone.
  public Optional<RuleAlert> get(String rule, Fingerprint alert) {
    return Optional.ofNullable(byRule.getOrDefault(rule, Map.of()).get(alert))
        .or(() -> map.get(new RuleAlertKey(rule, alert)));
  }

  /// Whether a tombstone that is newer than the alert would still exist.
  public boolean isWithinTombstoneRetention(RuleAlert alert) {
    RuleAlert tombstone = RuleAlerts.evaluated(alert, Optional.empty(), alert.evaluatedAt());
    return RuleStateSchema.MAP
        .expiresAt(new RuleAlertKey("", alert.labels().fingerprint()), tombstone)
        .isAfter(loop.now());
  }

  /// Whether an alert or its tombstone comes from an evaluation after `slot`.
  public boolean isAhead(String rule, Fingerprint alert, Instant slot) {
    return map.get(new RuleAlertKey(rule, alert)).filter(known -> isAhead(known, slot)).isPresent();
  }

  /// Whether an alert comes from an evaluation after `slot`. Future times are clock skew, and do
  /// not count.
  public boolean isAhead(RuleAlert known, Instant slot) {
    Instant latest = loop.now().plus(Replication.CLOCKS_APART);
    return known.evaluatedAt().isAfter(slot) && !known.evaluatedAt().isAfter(latest);
  }

  public Instant now() {
    return loop.now();
  }

  /// Moves a write past a stored entry with a future time, which would otherwise win every merge
  /// until then.
  private RuleAlert after(RuleAlert before, RuleAlert evaluated) {
    return before.evaluatedAt().isAfter(loop.now())
        ? RuleAlerts.evaluated(evaluated, evaluated.state(), before.evaluatedAt().plusMillis(1))
        : evaluated;
  }

  /// Stores an alert's state after an evaluation.
  public void put(String rule, RuleAlert evaluated) {
    var key = new RuleAlertKey(rule, evaluated.labels().fingerprint());
    Optional<RuleAlert> stored = map.get(key);
    RuleAlert alert = stored.map(before -> after(before, evaluated)).orElse(evaluated);
    remember(key, Optional.of(alert));
    boolean same =
        stored
            .filter(known ->
                known.state().equals(alert.state())
                    && known.result().equals(alert.result())
                    && known.lastSentAt().equals(alert.lastSentAt())
                    && known.evaluatedAt().plus(REFRESH).isAfter(alert.evaluatedAt()))
            .isPresent();
    if (!same && (alert.state().isPresent() || stored.isPresent())) {
      MapWrites.put(map, key, alert);
    }
  }

  /// Like [#put], for an alert that has a timeline. If it began and ended within a rewind, it gets
  /// a tombstone, since only that has its labels for the next rewind.
  public void putRewound(String rule, RuleAlert evaluated) {
    put(rule, evaluated);
    var key = new RuleAlertKey(rule, evaluated.labels().fingerprint());
    if (evaluated.state().isEmpty() && map.get(key).isEmpty()) {
      MapWrites.put(map, key, evaluated);
    }
  }

  /// The keys of the rules that have alerts.
  public Set<String> rules() {
    return Collections.unmodifiableSet(byRule.keySet());
  }

  /// An order-independent hash of a rule's pending and firing alerts. It covers only fields that
  /// replicate on every change.
  public long digest(String rule) {
    long sum = 0;
    for (Map.Entry<Fingerprint, RuleAlert> alert : byRule.getOrDefault(rule, Map.of()).entrySet()) {
      long labels = alert.getKey().bits();
      sum +=
          switch (alert.getValue().state().orElseThrow()) {
            case AlertState.Pending pending -> mix(labels, pending.activeAt());
            case AlertState.Firing firing ->
                mix(
                    mix(mix(labels, firing.activeAt()), firing.firedAt()),
                    firing.keptSince().orElse(Instant.EPOCH));
            case AlertState.Resolved _ -> 0;
          };
    }
    return sum;
  }

  private static long mix(long hash, Instant time) {
    return Long.rotateLeft((hash ^ time.toEpochMilli()) * 0x9E3779B97F4A7C15L, 31);
  }
}
