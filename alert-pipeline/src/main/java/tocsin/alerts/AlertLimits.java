package tocsin.alerts;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;
import tocsin.alert.Alert;
import tocsin.alert.EventLabels;
import tocsin.labels.Fingerprint;
import tocsin.memory.Admission;
import tocsin.memory.Footprint;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryPool;
import tocsin.memory.MemoryUse;
import tocsin.problem.AlarmLabels;
import tocsin.problem.LostAlerts;
import tocsin.quota.Quotas;
import tocsin.reason.Reason;

/// Limits firing alerts in total, by name and by memory, which teams share fairly. Rejections are
/// counted, and logged once until there is room again. Refreshes and resolutions of known alerts
/// are never rejected, and only a lack of memory rejects an alarm.
public final class AlertLimits {
  /// The name of the built-in alert that reports overload. It may use the headroom above the memory
  /// limit.
  public static final String OVERLOAD_ALERT = "TocsinOverloaded";

  /// An alert in the store, the replicated map, its group and the notification log, without its
  /// text.
  private static final int ALERT_BYTES = 1_000;

  /// How much the annotations of a known alert may grow in one update when memory is short.
  private static final int FREE_GROWTH = 2_048;

  /// A name with less than this fraction of the limit is not part of a flood.
  private static final int RARE_NAME_DIVISOR = 1_000;

  /// Such names together always get this fraction of the limit.
  private static final int RARE_SHARE_DIVISOR = 20;

  /// A rule whose alerts hold more than this fraction of the limit is shed before posted alerts.
  private static final int LARGE_RULE_DIVISOR = 100;

  /// A whole team, and a name of many teams, may hold this many times what one name may.
  private static final int LENIENCE = 4;

  private static final Logger LOG = LoggerFactory.getLogger(AlertLimits.class);

  /// The number of names with their own metric series. Further names share one.
  private static final int MAX_NAMES = 1_000;

  /// Resolved alerts that may always be kept, about 50 MB. Short alerts would exhaust a smaller
  /// limit within their three hours of retention.
  private static final int MIN_RESOLVED_CAPACITY = 50_000;

  /// The maximum age of the count of firing alerts.
  private static final Duration RECOUNT_INTERVAL = Duration.ofSeconds(1);

  /// Owns the memory of resolved events. All events of a sender have one name, so a flood that a
  /// person has ended would otherwise keep new ones out for as long as it is retained.
  private static final String ENDED_EVENTS = "(resolved events)";

  private static final String OTHER_NAMES = "(others)";
  private static final String TOO_MANY = "Alert limit reached; rejecting new alerts";
  private static final String HEAP_IS_FULL = "The heap is full; rejecting new alerts";
  private static final Exceeded NO_MEMORY =
      new Exceeded(Reason.ALERT_MEMORY, "there is no memory for it (--memory.alert-limit)");

  private final Bounds bounds;
  private final TeamMemory teams;
  private final LostAlerts lost;
  private final Counter limited;
  private final Counter nameLimited;
  private final Map<String, Set<Fingerprint>> names = new HashMap<>();
  private final Set<String> counted = new HashSet<>();
  private final Set<String> frequentNames = new HashSet<>();
  private final Set<String> fullNames = new HashSet<>();

  /// The names that were found full at [#sweptAt], and whose alerts have not changed since.
  private final Set<String> swept = new HashSet<>();

  private Instant sweptAt = Instant.EPOCH;
  private boolean full;
  private int firing;
  private Instant countedAt = Instant.EPOCH;

  /// The limits on new alerts. Zero means no limit.
  ///
  /// @param total firing alerts; as many resolved ones may be kept in addition
  /// @param perName alerts with one `alertname`
  /// @param byName whether the rejection metric has an `alertname` label
  /// @param heapIsFull checked for each new alert
  /// @param memory the pool for stored alerts
  public record Bounds(
      int total, int perName, boolean byName, BooleanSupplier heapIsFull, MemoryPool memory) {
    /// Limits without a memory budget.
    public Bounds(int total, int perName, boolean byName, BooleanSupplier heapIsFull) {
      this(total, perName, byName, heapIsFull, MemoryBudget.unlimited().pool(MemoryUse.ALERTS));
    }
  }

  /// Creates the limits and registers their metrics.
  ///
  /// @param lost gets the firing alerts that are rejected, unless their memory pool reports that
  public AlertLimits(Bounds bounds, LostAlerts lost, PrometheusRegistry registry) {
    this.lost = lost;
    this.bounds = bounds;
    teams = new TeamMemory(bounds.memory().limit() / RARE_NAME_DIVISOR);
    limited =
        Counter.builder()
            .name("tocsin_alerts_limited_total")
            .help("Alerts rejected by the total limit or because the heap was" + " full.")
            .register(registry);
    nameLimited =
        Counter.builder()
            .name("alertmanager_alerts_limited_total")
            .help("Alerts rejected by the limit per alert name.")
            .labelNames(bounds.byName() ? new String[] {"alertname"} : new String[0])
            .register(registry);
    Gauge.builder()
        .name("alertmanager_alerts_per_alert_limit")
        .help("The limit on alerts per alert name; 0 means none.")
        .register(registry)
        .set(bounds.perName());
  }

  /// Shares the memory between teams from now on.
  ///
  /// @param stored visits all alerts of the store
  void shareBy(Quotas quotas, Consumer<Consumer<Tracked>> stored) {
    teams.shareBy(quotas, stored);
  }

  /// The limit that rejects an alert.
  record Exceeded(Reason reason, String message) {}

  /// The limit that a new alert exceeds; empty if it is admitted.
  Optional<Exceeded> check(Alert alert, boolean fromRule, AlertStore store, Instant now) {
    MemoryPool pool = bounds.memory();
    boolean largeRule = fromRule && pool.usedBy(alert.name()) > pool.limit() / LARGE_RULE_DIVISOR;
    if (!fits(alert, size(alert), largeRule ? Admission.LARGE_RULE : Admission.NEW)) {
      return Optional.of(NO_MEMORY);
    }
    if (AlarmLabels.isAlarm(alert.labels())) {
      return Optional.empty();
    }
    Optional<Exceeded> exceeded = checkCounts(alert, store, now);
    if (exceeded.isPresent() && !alert.isResolved(now)) {
      lost.add(alert.labels(), exceeded.get().message(), now);
    }
    return exceeded;
  }

  private Optional<Exceeded> checkCounts(Alert alert, AlertStore store, Instant now) {
    boolean tooMany = bounds.total() > 0 && isFull(store, now);
    if (tooMany || bounds.heapIsFull().getAsBoolean()) {
      limited.inc();
      if (!full) {
        warn(alert)
            .addKeyValue("known", store.size())
            .addKeyValue("limit", bounds.total())
            .log(tooMany ? TOO_MANY : HEAP_IS_FULL);
      }
      full = true;
      return Optional.of(
          tooMany
              ? new Exceeded(Reason.ALERT_LIMIT, "--alerts.limit=" + bounds.total() + " is reached")
              : NO_MEMORY);
    }
    full = false;
    if (!hasRoom(alert.name(), store, now)) {
      countByName(alert.name());
      if (fullNames.size() < MAX_NAMES && fullNames.add(alert.name())) {
        warn(alert)
            .addKeyValue("limit", bounds.perName())
            .log("Limit per alert name reached; rejecting new alerts with this name");
      }
      return Optional.of(
          new Exceeded(
              Reason.ALERT_NAME_LIMIT,
              "--alerts.per-alertname-limit=" + bounds.perName() + " is reached"));
    }
    fullNames.remove(alert.name());
    return Optional.empty();
  }

  boolean admitFromPeer(Alert alert) {
    return fits(alert, size(alert), Admission.REPLICATED);
  }

  /// Whether there is memory for the new text of a known alert.
  boolean admitText(Tracked known, Alert update) {
    int growth = size(update) - known.reservedBytes;
    return growth <= FREE_GROWTH || fits(update, growth, Admission.NEW);
  }

  private boolean fits(Alert alert, int bytes, Admission admission) {
    Optional<TeamMemory.Usage> team = teams.of(alert);
    Admission priority = priority(alert.name(), team, bytes, admission);
    boolean fits =
        bounds.memory().fits(held(alert.name(), team, priority), bytes, priority)
            || (priority != admission && fitsBesideFloods(bytes));
    if (!fits) {
      limited.inc();
      bounds.memory().reject(alert.name());
    }
    return fits;
  }

  /// The bytes that count against a new alert: those of its name, but hardly any that other teams
  /// hold. A team's other alerts count too, so that a flood of many names leaves room.
  private long held(String name, Optional<TeamMemory.Usage> team, Admission admission) {
    long ofName = bounds.memory().usedBy(name);
    if (team.isEmpty()) {
      return ofName;
    }
    long own = Math.max(team.get().ofName(name), ofName / LENIENCE);
    boolean isNew = admission == Admission.NEW || admission == Admission.LARGE_RULE;
    return isNew ? Math.max(own, team.get().total() / LENIENCE) : own;
  }

  /// Stored state is loaded whole, so after a restart other uses can hold more than the budget.
  private boolean fitsBesideFloods(int bytes) {
    MemoryPool pool = bounds.memory();
    long floods = frequentNames.stream().mapToLong(pool::usedBy).sum();
    return pool.used() - floods + bytes <= pool.limit() / RARE_SHARE_DIVISOR;
  }

  private void charge(Tracked entry, long bytes) {
    teams.add(entry, bytes);
    String name = entry.owner;
    MemoryPool pool = bounds.memory();
    pool.add(name, bytes);
    if (pool.usedBy(name) > pool.limit() / RARE_NAME_DIVISOR) {
      frequentNames.add(name);
    } else {
      frequentNames.remove(name);
    }
  }

  private Admission priority(
      String name, Optional<TeamMemory.Usage> team, int bytes, Admission usual) {
    if (name.equals(OVERLOAD_ALERT)) {
      return Admission.OVERLOAD_REPORT;
    }
    MemoryPool pool = bounds.memory();
    if (team.isPresent() && team.get().inRareNames() > pool.limit() / RARE_SHARE_DIVISOR) {
      // So many rare names are a flood, which must not use the headroom of other teams.
      return usual;
    }
    return pool.usedBy(name) + bytes <= pool.limit() / RARE_NAME_DIVISOR
        ? Admission.ESSENTIAL
        : usual;
  }

  private static int size(Alert alert) {
    return ALERT_BYTES
        + Footprint.of(alert.labels())
        + Footprint.of(alert.annotations())
        + 2 * alert.generatorUrl().length();
  }

  /// Updates the reservation of a new or changed alert.
  void reserve(Tracked entry) {
    swept.remove(entry.alert().name());
    Alert alert = entry.alert();
    boolean isEndedEvent =
        alert.isResolved(alert.updatedAt()) && EventLabels.isEvent(alert.labels());
    String owner = isEndedEvent ? ENDED_EVENTS : alert.name();
    if (!owner.equals(entry.owner)) {
      charge(entry, -entry.reservedBytes);
      entry.reservedBytes = 0;
      entry.owner = owner;
    }
    int bytes = size(alert);
    charge(entry, (long) bytes - entry.reservedBytes);
    entry.reservedBytes = bytes;
  }

  /// Resolved alerts do not count as firing, but use memory and have their own limit. Firing alerts
  /// are counted only near the limit, at most once a second.
  private boolean isFull(AlertStore store, Instant now) {
    if (store.size() < bounds.total()) {
      return false;
    }
    if (store.size() >= maxStored(bounds.total())) {
      return true;
    }
    if (Duration.between(countedAt, now).abs().compareTo(RECOUNT_INTERVAL) >= 0) {
      firing = store.firing(now);
      countedAt = now;
    }
    return firing >= bounds.total();
  }

  /// The maximum number of stored alerts, including resolved ones.
  static long maxStored(int total) {
    return (long) total + Math.max(total, MIN_RESOLVED_CAPACITY);
  }

  private static LoggingEventBuilder warn(Alert rejected) {
    return LOG.atWarn().addKeyValue("alert", rejected.labels());
  }

  private void countByName(String name) {
    if (!bounds.byName()) {
      nameLimited.inc();
      return;
    }
    boolean single = counted.contains(name) || (counted.size() < MAX_NAMES && counted.add(name));
    nameLimited.labelValues(single ? name : OTHER_NAMES).inc();
  }

  /// Resolved alerts are removed from a bucket only when it is full, so the limit bounds the cost.
  private boolean hasRoom(String name, AlertStore store, Instant now) {
    Set<Fingerprint> bucket = names.get(name);
    if (bounds.perName() <= 0 || bucket == null || bucket.size() < bounds.perName()) {
      return true;
    }
    if (!now.equals(sweptAt)) {
      swept.clear();
      sweptAt = now;
    }
    if (!swept.add(name)) {
      return false;
    }
    bucket.removeIf(id -> {
      Alert alert = store.get(id);
      return alert == null || alert.isResolved(now);
    });
    return bucket.size() < bounds.perName();
  }

  void added(Alert alert) {
    firing++;
    if (bounds.perName() > 0) {
      names.computeIfAbsent(alert.name(), _ -> new HashSet<>()).add(alert.fingerprint());
    }
  }

  void removed(Tracked entry) {
    Alert alert = entry.alert();
    charge(entry, -entry.reservedBytes);
    Set<Fingerprint> bucket = names.get(alert.name());
    if (bucket != null && bucket.remove(alert.fingerprint()) && bucket.isEmpty()) {
      names.remove(alert.name());
    }
  }
}
