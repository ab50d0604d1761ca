package tocsin.rules;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

/// Where the rule engine registers its metrics, which have Prometheus's names where it has an
/// equivalent.
public final class RuleMetrics {
  private final PrometheusRegistry registry;

  /// Metrics in a registry that no other rule engine uses.
  public RuleMetrics(PrometheusRegistry registry) {
    this.registry = registry;
  }

  /// The registry of the metrics.
  public PrometheusRegistry registry() {
    return registry;
  }
}
