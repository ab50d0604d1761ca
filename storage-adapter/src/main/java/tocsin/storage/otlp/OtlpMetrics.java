package tocsin.storage.otlp;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

/// The metrics of OTLP ingestion.
public final class OtlpMetrics {
    private final Counter stored;
    private final Counter rejected;

    /// Registers the metrics.
    public OtlpMetrics(PrometheusRegistry registry) {
        stored = counter(registry, "stored", "OTLP data points stored.");
        rejected = counter(registry, "rejected", "OTLP data points rejected.");
    }

    private static Counter counter(PrometheusRegistry registry, String what, String help) {
        return Counter.builder()
                .name("tocsin_otlp_points_" + what + "_total")
                .help(help)
                .register(registry);
    }

    void read(long points, long refused) {
        stored.inc(points);
        rejected.inc(refused);
    }
}
