package tocsin.promql.eval;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.SummaryWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.function.LongSupplier;
import tocsin.promql.DurationSummary;

/// The engine's metrics, with Prometheus's names where they exist.
public final class EngineMetrics {

  private final PrometheusRegistry registry;
  private final Gauge running;
  private final Gauge most;
  private final Gauge waiting;
  private final Counter refused;
  private final Counter looked;
  private final Counter read;
  private final Counter held;
  private final Counter shared;
  private final DurationSummary queued = durations();
  private final DurationSummary evaluating = durations();

  /// Registers the metrics.
  public EngineMetrics(PrometheusRegistry registry) {
    this.registry = registry;
    running = gauge("prometheus_engine_queries", "Queries that are running or queued.");
    most = gauge("prometheus_engine_queries_concurrent_max", "Limit on concurrent queries.");
    waiting = gauge("tocsin_promql_queries_waiting", "Queries waiting in the queue.");
    refused =
        counter(
            "tocsin_promql_queries_refused_total", "Queries rejected because the queue was full.");
    looked =
        counter(
            "prometheus_engine_query_samples_total",
            "Samples processed by queries, including repeated accesses.");
    read =
        counter(
            "prometheus_engine_query_samples_read_total", "Samples read from storage by queries.");
    held =
        counter(
            "tocsin_promql_samples_held_at_peaks_total",
            "Sum of the peak sample counts of all queries.");
    shared =
        counter(
            "tocsin_promql_shared_results_total",
            "Subexpression results reused from another rule of the group.");
    SummaryWithCallback.builder()
        .name("prometheus_engine_query_duration_seconds")
        .help("Query duration by phase.")
        .labelNames("slice")
        .callback(scrape -> {
          queued.report(scrape, "queue_time");
          evaluating.report(scrape, "inner_eval");
        })
        .register(registry);
  }

  private static DurationSummary durations() {
    return new DurationSummary(System::nanoTime, 0.5, 0.9, 0.99);
  }

  private Gauge gauge(String name, String help) {
    return Gauge.builder().name(name).help(help).register(registry);
  }

  private Counter counter(String name, String help) {
    return Counter.builder().name(name).help(help).register(registry);
  }

  void watch(Engine.Limits limits, LongSupplier held) {
    most.set(limits.maxConcurrency());
    gauge("tocsin_promql_samples_held_max", "Limit on samples in memory across all queries.")
        .set((double) limits.maxSamplesOfAll());
    GaugeWithCallback.builder()
        .name("tocsin_promql_samples_held")
        .help("Samples in memory across all queries and pending responses.")
        .callback(callback -> callback.call((double) held.getAsLong()))
        .register(registry);
  }

  void shared() {
    shared.inc();
  }

  void waits(int more) {
    waiting.inc(more);
  }

  void refused() {
    refused.inc();
  }

  void began() {
    running.inc();
  }

  void ended() {
    running.dec();
  }

  void evaluated(long queuedNanos, long nanos, Result.Stats stats) {
    queued.observe(queuedNanos);
    evaluating.observe(nanos);
    looked.inc(stats.queryableSamples());
    read.inc(stats.samplesRead());
    held.inc(stats.peakSamples());
  }
}
