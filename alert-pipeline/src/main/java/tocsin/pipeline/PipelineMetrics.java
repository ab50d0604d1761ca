package tocsin.pipeline;

import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import tocsin.alert.Alert;
import tocsin.loop.EventLoop;
import tocsin.loop.Slices;
import tocsin.silence.Silence;

/// Pipeline metrics, with Alertmanager's names. Alerts are counted during a scrape, in slices so
/// that the loop is not blocked. If the loop does not respond in time, the previous counts are
/// reported.
final class PipelineMetrics {
  private static final long TIMEOUT_MILLIS = 1_000;
  private static final long COUNT_TIMEOUT_MILLIS = 3_000;

  private final EventLoop loop;
  private final Views views;
  private final Gauge rules;
  private final Gauge integrations;
  private final Gauge receivers;
  private volatile Counted last = new Counted(new Counts(0, 0, 0, 0, 0), Long.MIN_VALUE);

  /// How many alerts and silences are in which state.
  record Counts(int active, int suppressed, int silencesActive, int pending, int expired) {}

  /// @param second in which it was counted: both gauges of one scrape show one count
  private record Counted(Counts counts, long second) {}

  PipelineMetrics(
      PrometheusRegistry registry,
      EventLoop loop,
      Views views,
      PipelineConfig config,
      boolean byGroup) {
    this.loop = loop;
    this.views = views;
    GaugeWithCallback.builder()
        .name("alertmanager_alerts")
        .help("Firing alerts by state.")
        .labelNames(byGroup ? new String[] {"state", "group_key"} : new String[] {"state"})
        .callback(byGroup ? this::reportGroups : this::reportAlerts)
        .register(registry);
    GaugeWithCallback.builder()
        .name("alertmanager_silences")
        .help("Silences by state.")
        .labelNames("state")
        .callback(callback -> {
          Counts now = count();
          callback.call(now.silencesActive(), "active");
          callback.call(now.pending(), "pending");
          callback.call(now.expired(), "expired");
        })
        .register(registry);
    rules = gauge(registry, "alertmanager_inhibition_rules", "Inhibition rules.");
    integrations = gauge(registry, "alertmanager_integrations", "Integrations in use.");
    receivers = gauge(registry, "alertmanager_receivers", "Receivers in use.");
    configured(config);
  }

  private static Gauge gauge(PrometheusRegistry registry, String name, String help) {
    return Gauge.builder().name(name).help(help).register(registry);
  }

  private Counts count() {
    long second = TimeUnit.NANOSECONDS.toSeconds(loop.monotonicNanos());
    if (last.second() == second) {
      return last.counts();
    }
    try {
      last = new Counted(counted(), second);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException | RejectedExecutionException e) {
      last = new Counted(last.counts(), TimeUnit.NANOSECONDS.toSeconds(loop.monotonicNanos()));
    }
    return last.counts();
  }

  private Counts counted() throws InterruptedException, ExecutionException, TimeoutException {
    List<Alert> firing = ask(views::firing);
    int suppressed = suppressed(firing);
    return ask(() ->
        new Counts(
            firing.size() - suppressed,
            suppressed,
            views.silences(Silence.State.ACTIVE),
            views.silences(Silence.State.PENDING),
            views.silences(Silence.State.EXPIRED)));
  }

  private int suppressed(List<Alert> firing)
      throws InterruptedException, ExecutionException, TimeoutException {
    var muted = new AtomicInteger();
    CompletableFuture<Void> counting =
        ask(() -> Slices.inParts(loop, firing, some -> muted.addAndGet(views.muted(some))));
    try {
      counting.get(COUNT_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    } finally {
      counting.cancel(false);
    }
    return muted.get();
  }

  private void reportAlerts(GaugeWithCallback.Callback gauge) {
    Counts now = count();
    gauge.call(now.active(), "active");
    gauge.call(now.suppressed(), "suppressed");
    gauge.call(0, "unprocessed");
  }

  private void reportGroups(GaugeWithCallback.Callback gauge) {
    try {
      Instant now = ask(loop::now);
      // Sibling routes with equal matchers have equal group keys.
      var firing = new HashMap<String, List<Alert>>();
      for (Views.GroupStand each : ask(() -> views.groups(_ -> true))) {
        firing
            .computeIfAbsent(each.group().key(), _ -> new ArrayList<>())
            .addAll(
                each.group().alerts().stream().filter(alert -> !alert.isResolved(now)).toList());
      }
      for (var group : firing.entrySet()) {
        int suppressed = suppressed(group.getValue());
        gauge.call(group.getValue().size() - suppressed, "active", group.getKey());
        gauge.call(suppressed, "suppressed", group.getKey());
        gauge.call(0, "unprocessed", group.getKey());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException | RejectedExecutionException _) {
      // The loop is busy: this scrape lacks the remaining groups.
    }
  }

  private <T> T ask(Supplier<T> question)
      throws InterruptedException, ExecutionException, TimeoutException {
    return loop.ask(question).get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
  }

  void configured(PipelineConfig config) {
    rules.set(config.inhibitRules().size());
    Set<String> used = new HashSet<>();
    config.route().walk(route -> used.add(route.receiver()));
    receivers.set(used.size());
    integrations.set(
        config.receivers().stream()
            .filter(receiver -> used.contains(receiver.name()))
            .mapToInt(receiver -> receiver.integrations().size())
            .sum());
  }
}
