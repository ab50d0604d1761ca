package tocsin.rules.internal.evaluation;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;

import org.junit.jupiter.api.Test;

import java.util.List;

class GroupSeriesTest {
    private static final String EU = "source://cluster=eu/r.yml;g";
    private static final String US = "source://cluster=us/r.yml;g";

    private final PrometheusRegistry registry = new PrometheusRegistry();

    private List<String> scrape() {
        return registry.scrape().stream()
                .flatMap(metric -> metric.getDataPoints().stream())
                .map(point ->
                        point.getLabels().get("rule_group")
                                + " "
                                + (point instanceof GaugeDataPointSnapshot gauge
                                        ? gauge.getValue()
                                        : ((CounterDataPointSnapshot) point).getValue()))
                .toList();
    }

    @Test
    void copiesShareTheirSeriesUntilTheLastHasStopped() {
        var series = new GroupSeries(registry);
        List<GroupSeries.Metric> metrics =
                List.of(series.counter("a", ""), series.gauge("b", "", Math::max));
        series.started(EU);
        series.started(US);
        metrics.forEach(metric -> metric.record(EU, 3));
        metrics.forEach(metric -> metric.record(US, 2));
        assertThat(scrape()).containsExactly("r.yml;g 5.0", "r.yml;g 3.0");
        series.stopped(EU);
        assertThat(scrape()).containsExactly("r.yml;g 5.0", "r.yml;g 2.0");
        series.stopped(US);
        assertThat(scrape()).isEmpty();
    }
}
