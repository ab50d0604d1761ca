package tocsin.rules.replicated;

import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import tocsin.labels.Fingerprint;
import tocsin.replica.ReplicatedMap;
import tocsin.rules.RuleAlertKey;
import tocsin.rules.time.RuleTiming;

/// Indexes the replicated timelines of alerts by rule. Confined to the rules loop.
public final class AlertTimelines {
  private final ReplicatedMap<RuleAlertKey, AlertTimeline> map;
  private final InstantSource clock;
  private final Map<String, Map<Fingerprint, AlertTimeline>> byRule = new HashMap<>();

  public AlertTimelines(ReplicatedMap<RuleAlertKey, AlertTimeline> map, InstantSource clock) {
    this.map = map;
    this.clock = clock;
    map.forEach((key, timeline) -> index(key, Optional.of(timeline)));
    map.watch((key, _, after) -> index(key, after));
  }

  private void index(RuleAlertKey key, Optional<AlertTimeline> timeline) {
    Map<Fingerprint, AlertTimeline> ofRule =
        byRule.computeIfAbsent(key.rule(), _ -> new LinkedHashMap<>());
    timeline.ifPresentOrElse(
        value -> ofRule.put(key.alert(), value), () -> ofRule.remove(key.alert()));
    if (ofRule.isEmpty()) {
      byRule.remove(key.rule());
    }
  }

  /// The timelines of a rule's alerts, as a copy.
  public Map<Fingerprint, AlertTimeline> of(String rule) {
    return new LinkedHashMap<>(byRule.getOrDefault(rule, Map.of()));
  }

  public AlertTimeline get(String rule, Fingerprint alert) {
    return byRule.getOrDefault(rule, Map.of()).getOrDefault(alert, AlertTimeline.EMPTY);
  }

  /// Stores a timeline if it has changed.
  public void put(String rule, Fingerprint alert, AlertTimeline timeline) {
    if (!timeline.equals(get(rule, alert))) {
      Instant now = clock.instant();
      MapWrites.put(
          map,
          new RuleAlertKey(rule, alert),
          timeline.stored(now, now.minus(RuleTiming.DEFAULT.rewinding().reach())));
    }
  }
}
