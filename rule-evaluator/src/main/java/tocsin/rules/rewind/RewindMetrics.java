package tocsin.rules.rewind;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;

/// The metrics of rewinding.
final class RewindMetrics {
  private final Counter rewinds;
  private final Counter seconds;
  private final Counter truncated;
  private final Gauge lag;

  RewindMetrics(PrometheusRegistry registry) {
    rewinds =
        Counter.builder()
            .name("tocsin_rule_rewinds_total")
            .help("Rewinds that repeated past evaluations for late samples.")
            .register(registry);
    seconds =
        Counter.builder()
            .name("tocsin_rule_rewind_seconds_total")
            .help("Time spent in rewinds.")
            .register(registry);
    truncated =
        Counter.builder()
            .name("tocsin_rule_rewinds_truncated_total")
            .help(
                "Rules or groups for which a rewind left out evaluations, by the"
                    + " limit that it reached.")
            .labelNames("limit")
            .register(registry);
    truncated.initLabelValues("reach");
    truncated.initLabelValues("time");
    lag =
        Gauge.builder()
            .name("tocsin_rule_rewind_lag_seconds")
            .help("How far back the waiting or running rewind begins; 0 if there is" + " none.")
            .register(registry);
  }

  void rewound(Duration took) {
    rewinds.inc();
    seconds.inc(took.toNanos() / 1e9);
  }

  /// @param limit `reach` or `time`
  void truncated(String limit) {
    truncated.labelValues(limit).inc();
  }

  void lag(Duration behind) {
    lag.set(behind.toMillis() / 1e3);
  }
}
