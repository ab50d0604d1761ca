package tocsin.server.metrics;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.List;
import java.util.function.ToDoubleFunction;
import tocsin.loop.LoopThread;
import tocsin.loop.LoopThread.Load;

/// The load of each event loop, which shows the one that is the bottleneck.
public final class LoopMetrics {
  private LoopMetrics() {}

  /// Registers the metrics of the loops given, each under its name.
  public static void register(PrometheusRegistry registry, List<LoopThread> loops) {
    gauge(
        registry,
        loops,
        "tocsin_loop_tasks_waiting",
        "Tasks queued on an event loop.",
        Load::waiting);
    gauge(
        registry,
        loops,
        "tocsin_loop_tasks_limit",
        "Capacity of an event loop's queue.",
        Load::limit);
    gauge(registry, loops, "tocsin_loop_timers", "Pending timers of an event loop.", Load::timers);
    counter(
        registry,
        loops,
        "tocsin_loop_tasks_refused_total",
        "Tasks rejected by a full or closed event loop.",
        Load::refused);
    counter(
        registry,
        loops,
        "tocsin_loop_tasks_failed_total",
        "Event loop tasks that threw an exception.",
        Load::failed);
    counter(
        registry,
        loops,
        "tocsin_loop_busy_seconds_total",
        "Event loop busy time; a rate of 1 is saturation.",
        load -> load.busyNanos() / 1e9);
    GaugeWithCallback.builder()
        .name("tocsin_loop_stall_seconds")
        .help("Longest task of the last five minutes, even if unfinished; 0 below a" + " second.")
        .labelNames("loop")
        .callback(gauge ->
            loops.forEach(
                loop -> gauge.call(loop.recentStall().toMillis() / 1e3, loop.load().name())))
        .register(registry);
  }

  private static void gauge(
      PrometheusRegistry registry,
      List<LoopThread> loops,
      String name,
      String help,
      ToDoubleFunction<Load> value) {
    GaugeWithCallback.builder()
        .name(name)
        .help(help)
        .labelNames("loop")
        .callback(callback ->
            loops.forEach(loop -> {
              Load load = loop.load();
              callback.call(value.applyAsDouble(load), load.name());
            }))
        .register(registry);
  }

  private static void counter(
      PrometheusRegistry registry,
      List<LoopThread> loops,
      String name,
      String help,
      ToDoubleFunction<Load> value) {
    CounterWithCallback.builder()
        .name(name)
        .help(help)
        .labelNames("loop")
        .callback(callback ->
            loops.forEach(loop -> {
              Load load = loop.load();
              callback.call(value.applyAsDouble(load), load.name());
            }))
        .register(registry);
  }
}
