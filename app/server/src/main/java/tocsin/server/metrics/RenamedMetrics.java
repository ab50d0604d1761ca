package tocsin.server.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/// Exports the metrics whose released names are deprecated under their current names too.
public final class RenamedMetrics implements MultiCollector {
    private static final Map<String, String> CURRENT_NAMES =
            Map.of(
                    "tocsin_outbox_letters",
                    "tocsin_outbox_entries",
                    "tocsin_mesh_denials",
                    "tocsin_mesh_refutations",
                    "tocsin_web_requests_turned_away",
                    "tocsin_web_requests_rejected",
                    "tocsin_mesh_stamps_ahead",
                    "tocsin_mesh_future_timestamps",
                    "tocsin_http_shortcut_body_bytes",
                    "tocsin_http_alert_body_bytes",
                    "tocsin_http_awaited_clients",
                    "tocsin_http_slow_clients");

    private final PrometheusRegistry registry;

    /// Reads the deprecated metrics from this registry.
    public RenamedMetrics(PrometheusRegistry registry) {
        this.registry = registry;
    }

    @Override
    public MetricSnapshots collect() {
        return collect(_ -> true);
    }

    /// The nested scrape asks only for deprecated names, which ends the recursion.
    @Override
    public MetricSnapshots collect(@Nullable Predicate<String> wanted) {
        var names = new HashMap<>(CURRENT_NAMES);
        names.values().removeIf(name -> wanted != null && !wanted.test(name));
        if (names.isEmpty()) {
            return MetricSnapshots.of();
        }
        return new MetricSnapshots(
                registry.scrape(names::containsKey).stream().map(RenamedMetrics::renamed).toList());
    }

    private static MetricSnapshot renamed(MetricSnapshot snapshot) {
        String name =
                Objects.requireNonNull(
                        CURRENT_NAMES.get(snapshot.getMetadata().getPrometheusName()));
        String help = snapshot.getMetadata().getHelp();
        if (snapshot instanceof CounterSnapshot counter) {
            var copy = CounterSnapshot.builder().name(name).help(help);
            counter.getDataPoints().forEach(copy::dataPoint);
            return copy.build();
        }
        var copy = GaugeSnapshot.builder().name(name).help(help);
        ((GaugeSnapshot) snapshot).getDataPoints().forEach(copy::dataPoint);
        return copy.build();
    }
}
