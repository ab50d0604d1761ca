package tocsin.rules.replicated;

import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import tocsin.labels.Fingerprint;
import tocsin.replica.ReplicatedMap;
import tocsin.rules.RuleAlertKey;

/// Indexes the replicated record of sent incidents by rule and alert. The labels of an alert are in
/// its rule state. Confined to the rules loop.
public final class SentIncidents {
  private final ReplicatedMap<LedgerSchema.Key, LedgerEntry> map;
  private final Map<String, Map<Fingerprint, NavigableMap<Instant, LedgerEntry>>> byRule =
      new HashMap<>();
  private final Map<String, Set<Fingerprint>> open = new HashMap<>();

  public SentIncidents(ReplicatedMap<LedgerSchema.Key, LedgerEntry> map) {
    this.map = map;
    map.forEach((key, entry) -> index(key, Optional.of(entry)));
    map.watch((key, _, after) -> index(key, after));
  }

  private void index(LedgerSchema.Key key, Optional<LedgerEntry> entry) {
    String rule = key.alert().rule();
    Fingerprint alert = key.alert().alert();
    var ofRule = byRule.computeIfAbsent(rule, _ -> new LinkedHashMap<>());
    var entries = ofRule.computeIfAbsent(alert, _ -> new TreeMap<>());
    Set<Fingerprint> openOfRule = open.computeIfAbsent(rule, _ -> new LinkedHashSet<>());
    entry.ifPresentOrElse(value -> entries.put(key.id(), value), () -> entries.remove(key.id()));
    if (entries.values().stream().anyMatch(LedgerEntry::isOpen)) {
      openOfRule.add(alert);
    } else {
      openOfRule.remove(alert);
    }
    if (entries.isEmpty()) {
      ofRule.remove(alert);
    }
    if (ofRule.isEmpty()) {
      byRule.remove(rule);
      open.remove(rule);
    }
  }

  /// The alerts of a rule that have entries, as a copy.
  public List<Fingerprint> alerts(String rule) {
    return List.copyOf(byRule.getOrDefault(rule, Map.of()).keySet());
  }

  /// Those that have an open entry, as a copy.
  public List<Fingerprint> open(String rule) {
    return List.copyOf(open.getOrDefault(rule, Set.of()));
  }

  /// The entries of an alert, oldest first.
  public List<LedgerEntry> of(String rule, Fingerprint alert) {
    var entries = byRule.getOrDefault(rule, Map.of()).get(alert);
    return entries == null ? List.of() : List.copyOf(entries.values());
  }

  /// Stores an entry if it has changed, and returns whether it has.
  public boolean put(String rule, Fingerprint alert, LedgerEntry entry) {
    var key = new LedgerSchema.Key(new RuleAlertKey(rule, alert), entry.id());
    boolean changed = !map.get(key).equals(Optional.of(entry));
    if (changed) {
      MapWrites.put(map, key, entry);
    }
    return changed;
  }

  /// Closes the open entries of an alert that is left to expire.
  public void abandon(String rule, Fingerprint alert, Instant at) {
    of(rule, alert).stream()
        .filter(LedgerEntry::isOpen)
        .forEach(entry -> put(rule, alert, entry.with(new LedgerEntry.Closed(at, false), at)));
  }
}
