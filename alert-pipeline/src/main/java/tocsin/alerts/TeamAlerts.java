package tocsin.alerts;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import tocsin.alert.Alert;
import tocsin.problem.AlarmLabels;
import tocsin.quota.Limit;
import tocsin.quota.Quotas;

/// Counts and limits the firing alerts of each team. Confined to the store's loop.
final class TeamAlerts {
  /// Alerts expire without an event, so a team near its limit is counted again this often.
  private static final Duration RECOUNT_INTERVAL = Duration.ofSeconds(1);

  private final Consumer<Consumer<Tracked>> stored;
  private final Map<String, Tally> teams = new HashMap<>();
  private Quotas quotas = Quotas.NONE;

  /// The label by which [#teams] is keyed.
  private String label = "";

  private static final class Tally {
    private final Set<Tracked> alerts = new HashSet<>();

    /// The last count, and the alerts that were admitted since.
    private long firing;

    private Instant countedAt = Instant.EPOCH;

    long count(Instant now) {
      return alerts.stream().filter(each -> !each.alert().isResolved(now)).count();
    }
  }

  /// @param stored visits all alerts of the store
  TeamAlerts(Consumer<Consumer<Tracked>> stored) {
    this.stored = stored;
  }

  void limit(Quotas other) {
    quotas = other;
  }

  private void followLabel() {
    if (!label.equals(quotas.label())) {
      label = quotas.label();
      teams.clear();
      stored.accept(this::added);
    }
  }

  void added(Tracked entry) {
    if (!label.isEmpty() && !isExempt(entry.alert())) {
      entry
          .alert()
          .labels()
          .find(label)
          .ifPresent(team -> teams.computeIfAbsent(team, _ -> new Tally()).alerts.add(entry));
    }
  }

  void removed(Tracked entry) {
    if (!label.isEmpty()) {
      teams.computeIfPresent(
          entry.alert().labels().get(label),
          (_, tally) -> {
            tally.alerts.remove(entry);
            return tally.alerts.isEmpty() ? null : tally;
          });
    }
  }

  /// Why an alert that is new, or that fires again, is refused; empty if it is admitted.
  Optional<String> check(Alert alert, boolean isStored, Instant now) {
    followLabel();
    String team = quotas.limitedTeam(alert.labels(), Limit.ALERTS).orElse(null);
    Tally tally = team == null ? null : teams.get(team);
    if (team == null || tally == null || isExempt(alert)) {
      return Optional.empty();
    }
    long limit = quotas.limitsOf(team).of(Limit.ALERTS);
    boolean fires = !alert.isResolved(now);
    if ((fires && isFull(tally, limit, now))
        || (!isStored
            && tally.alerts.size()
                >= AlertLimits.maxStored(Math.clamp(limit, 0, Integer.MAX_VALUE)))) {
      if (fires) {
        quotas.lost(team, alert.labels());
      }
      return Optional.of(quotas.refuse(team, Limit.ALERTS));
    }
    tally.firing += fires ? 1 : 0;
    return Optional.empty();
  }

  /// An alarm must get past a full limit to report it, and must not take the place of an alert.
  private static boolean isExempt(Alert alert) {
    return AlarmLabels.isAlarm(alert.labels());
  }

  private static boolean isFull(Tally tally, long limit, Instant now) {
    if (tally.alerts.size() < limit) {
      return false;
    }
    if (Duration.between(tally.countedAt, now).abs().compareTo(RECOUNT_INTERVAL) >= 0) {
      tally.firing = tally.count(now);
      tally.countedAt = now;
    }
    return tally.firing >= limit;
  }

  /// A resolution makes room at once, so that one request can replace alerts.
  void resolved(Alert alert) {
    Tally tally = label.isEmpty() ? null : teams.get(alert.labels().get(label));
    if (tally != null && !isExempt(alert)) {
      tally.firing--;
    }
  }

  Map<String, Long> firing(Instant now) {
    followLabel();
    return teams.entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().count(now)));
  }
}
