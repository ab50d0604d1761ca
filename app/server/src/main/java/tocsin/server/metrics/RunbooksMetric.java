package tocsin.server.metrics;

import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

/// Publishes where the runbooks are. Alert templates query it, because their `$externalURL` is
/// Prometheus's wherever Prometheus evaluates them.
public final class RunbooksMetric {
  private RunbooksMetric() {}

  public static void register(PrometheusRegistry registry, String externalUrl) {
    Gauge.builder()
        .name("tocsin_runbooks_served")
        .help("Always 1. The label is the URL of this member's runbooks.")
        .labelNames("url")
        .register(registry)
        .labelValues(externalUrl.replaceFirst("//[^/]*@", "//") + "/runbooks")
        .set(1);
  }
}
