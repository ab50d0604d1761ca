package tocsin.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;

import org.junit.jupiter.api.Test;

final class RenamedMetricsTest {
    @Test
    void bothNamesAreExported() {
        var registry = new PrometheusRegistry();
        registry.register(new RenamedMetrics(registry));
        Gauge.builder().name("tocsin_http_awaited_clients").register(registry).set(3);
        Counter.builder().name("tocsin_mesh_stamps_ahead_total").register(registry).inc();
        assertThat(registry.scrape().stream().map(each -> each.getMetadata().getPrometheusName()))
                .containsExactlyInAnyOrder(
                        "tocsin_http_awaited_clients",
                        "tocsin_http_slow_clients",
                        "tocsin_mesh_stamps_ahead",
                        "tocsin_mesh_future_timestamps");
        assertThat(new GaugeReading(registry).value("tocsin_http_slow_clients")).hasValue(3);
    }

    @Test
    void labelsAndValuesAreKept() {
        var registry = new PrometheusRegistry();
        registry.register(new RenamedMetrics(registry));
        Counter.builder()
                .name("tocsin_web_requests_turned_away_total")
                .labelNames("reason")
                .register(registry)
                .labelValues("busy")
                .inc(2);

        var renamed =
                (CounterSnapshot) registry.scrape("tocsin_web_requests_rejected"::equals).get(0);
        assertThat(renamed.getDataPoints())
                .singleElement()
                .satisfies(point -> {
                    assertThat(point.getLabels().get("reason")).isEqualTo("busy");
                    assertThat(point.getValue()).isEqualTo(2);
                });
    }
}
