package tocsin.alerts;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import tocsin.alert.Alert;
import tocsin.quota.Quotas;

/// The memory that the alerts of each team hold. Alerts without a team count as one more team.
/// Confined to the store's loop.
final class TeamMemory {
  private final long rareNameBytes;
  private final Map<String, Usage> teams = new HashMap<>();
  private Quotas quotas = Quotas.NONE;
  private Consumer<Consumer<Tracked>> stored = _ -> {};

  /// The label by which [#teams] is keyed.
  private String label = "";

  /// The bytes of one team.
  static final class Usage {
    private final Map<String, Long> byName = new HashMap<>();
    private long total;
    private long inRareNames;

    long total() {
      return total;
    }

    long ofName(String name) {
      return byName.getOrDefault(name, 0L);
    }

    /// The bytes of the names of which the team has few alerts.
    long inRareNames() {
      return inRareNames;
    }
  }

  /// @param rareNameBytes the most that a rare name holds
  TeamMemory(long rareNameBytes) {
    this.rareNameBytes = rareNameBytes;
  }

  /// @param alerts visits all alerts of the store
  void shareBy(Quotas other, Consumer<Consumer<Tracked>> alerts) {
    quotas = other;
    stored = alerts;
  }

  /// The usage of an alert's team; empty if there are no teams.
  Optional<Usage> of(Alert alert) {
    if (!label.equals(quotas.label())) {
      label = quotas.label();
      teams.clear();
      stored.accept(entry -> add(entry, entry.reservedBytes));
    }
    if (label.isEmpty()) {
      return Optional.empty();
    }
    Usage usage = teams.get(alert.labels().get(label));
    return Optional.of(usage == null ? new Usage() : usage);
  }

  /// Records that an alert has grown, or shrunk if `bytes` is negative.
  void add(Tracked entry, long bytes) {
    if (label.isEmpty() || bytes == 0) {
      return;
    }
    String team = entry.alert().labels().get(label);
    Usage usage = teams.computeIfAbsent(team, _ -> new Usage());
    long before = usage.ofName(entry.owner);
    long after = before + bytes;
    usage.total += bytes;
    usage.inRareNames += ifRare(after) - ifRare(before);
    if (after != 0) {
      usage.byName.put(entry.owner, after);
      return;
    }
    usage.byName.remove(entry.owner);
    if (usage.byName.isEmpty()) {
      teams.remove(team);
    }
  }

  private long ifRare(long bytesOfName) {
    return bytesOfName <= rareNameBytes ? bytesOfName : 0;
  }
}
