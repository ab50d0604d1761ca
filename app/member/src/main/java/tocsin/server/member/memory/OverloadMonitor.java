package tocsin.server.member.memory;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.alert.Alert;
import tocsin.alerts.AlertLimits;
import tocsin.labels.Labels;
import tocsin.labels.Quoting;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryPool;
import tocsin.memory.MemoryUse;
import tocsin.rules.AlertSink;

/// Reports what the memory budget sheds: in metrics, the log, the status page and the alert
/// `TocsinOverloaded`. One thread calls [#check].
final class OverloadMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(OverloadMonitor.class);

  /// How long an offender is reported after its last rejection.
  private static final Duration KEEP = Duration.ofMinutes(5);

  private static final Duration RESEND = Duration.ofSeconds(30);
  private static final int OFFENDERS_PER_USE = 5;

  private final MemoryBudget budget;
  private final String member;
  private final AlertSink alerts;
  private final Map<Offender, Report> active = new ConcurrentHashMap<>();
  private Optional<String> partialStore = Optional.empty();

  /// A metric, rule or alert name. It is empty for a store that was not loaded completely.
  private record Offender(MemoryUse use, String name) {}

  private record Report(String text, Instant since, Instant updated) {}

  OverloadMonitor(MemoryBudget budget, String member, AlertSink alerts) {
    this.budget = budget;
    this.member = member;
    this.alerts = alerts;
  }

  /// Reports until the next start that stored series of this size were not loaded.
  void storeIsPartial(long unloadedBytes) {
    long needed = budget.pool(MemoryUse.SERIES).used() + unloadedBytes;
    partialStore =
        Optional.of(
            "The stored series need %s of memory, so some were not loaded. They remain on disk, and the WAL will grow until they fit. Restart with a heap of at least %s (-Xmx) and without a lower --memory limit"
                .formatted(
                    MemoryPool.size(needed),
                    MemoryPool.size(MemoryBudget.heapFor(MemoryUse.SERIES, needed))));
  }

  void check(Instant now) {
    active.values().removeIf(report -> report.updated().plus(KEEP).isBefore(now));
    partialStore.ifPresent(text -> report(new Offender(MemoryUse.SERIES, ""), text, now));
    for (MemoryPool pool : budget.pools()) {
      for (String name : pool.drainOffenders()) {
        report(new Offender(pool.use(), name), describe(pool.use(), name), now);
      }
    }
  }

  private static String describe(MemoryUse use, String name) {
    String text =
        switch (use) {
          case SERIES ->
              "New series of the metric %s are being rejected. Drop the label that"
                  + " has too many values";
          case ALERTS -> "New alerts named %s are being rejected. Fix their source";
          default ->
              "The rule %s is failing because it matches too many series. Narrow its"
                  + " expression";
        };
    return text.formatted(Quoting.quote(name)) + ", or add memory";
  }

  private void report(Offender offender, String text, Instant now) {
    Report before = active.get(offender);
    if (before == null ? isFull(offender.use()) : before.updated().plus(RESEND).isAfter(now)) {
      return;
    }
    if (before == null) {
      LOG.atWarn()
          .addKeyValue("use", offender.use().label())
          .addKeyValue("err", text)
          .log("The memory budget is exceeded");
    }
    var report =
        new Report(text, before == null || before.since().isAfter(now) ? now : before.since(), now);
    active.put(offender, report);
    alerts.acceptAlarm(alert(offender, report));
  }

  private boolean isFull(MemoryUse use) {
    return active.keySet().stream().filter(each -> each.use() == use).count() >= OFFENDERS_PER_USE;
  }

  /// The labels do not name the member, so a flood that reaches all members is one alert.
  private Alert alert(Offender offender, Report report) {
    return new Alert(
        Labels.of(
                Labels.ALERT_NAME,
                AlertLimits.OVERLOAD_ALERT,
                "severity",
                "warning",
                "use",
                offender.use().label())
            .with("offender", offender.name()),
        Labels.of(
            "summary",
            "Tocsin is short of memory",
            "description",
            report.text() + ".",
            "member",
            member),
        report.since(),
        report.updated().plus(KEEP),
        report.updated(),
        "",
        false);
  }

  /// A sentence for each current offender.
  List<String> problems() {
    return active.values().stream().map(Report::text).distinct().sorted().toList();
  }

  void register(PrometheusRegistry registry) {
    GaugeWithCallback.builder()
        .name("tocsin_memory_budget_bytes")
        .help("Size of the memory budget.")
        .callback(out -> out.call((double) budget.total()))
        .register(registry);
    gauge(
        registry, "tocsin_memory_used_bytes", "Memory reserved from the budget.", MemoryPool::used);
    gauge(
        registry,
        "tocsin_memory_limit_bytes",
        "The most memory that one use may reserve.",
        MemoryPool::limit);
    CounterWithCallback.builder()
        .name("tocsin_memory_rejections_total")
        .help("Reservations that did not fit into the memory budget.")
        .labelNames("use")
        .callback(out ->
            budget
                .pools()
                .forEach(pool -> out.call((double) pool.rejections(), pool.use().label())))
        .register(registry);
    GaugeWithCallback.builder()
        .name("tocsin_memory_overloaded")
        .help(
            "1 for each metric, rule or alert name that was rejected for lack of memory"
                + " in the last five minutes.")
        .labelNames("use", "offender")
        .callback(
            out -> active.keySet().forEach(each -> out.call(1, each.use().label(), each.name())))
        .register(registry);
  }

  private void gauge(
      PrometheusRegistry registry, String name, String help, ToLongFunction<MemoryPool> value) {
    GaugeWithCallback.builder()
        .name(name)
        .help(help)
        .labelNames("use")
        .callback(out ->
            budget
                .pools()
                .forEach(pool -> out.call((double) value.applyAsLong(pool), pool.use().label())))
        .register(registry);
  }
}
