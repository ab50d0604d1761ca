package tocsin.rules.internal.evaluation;

import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import tocsin.rules.internal.group.SourceGroups;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.DoubleBinaryOperator;

/// The metrics with the label `rule_group`. The copies of a group for its sources share one series
/// of each, so that a member's own series do not multiply with its sources. Declare all metrics
/// before a group starts. Confined to the rules loop, except for scrapes.
final class GroupSeries {
    private static final String LABEL = "rule_group";

    private final PrometheusRegistry registry;
    private final List<Counter> counters = new ArrayList<>();
    private final Map<String, Running> running = new ConcurrentHashMap<>();
    private final Map<String, Integer> copies = new HashMap<>();
    private int gauges;

    /// @param label the same for all copies
    /// @param values the bits of each gauge's value; NaN until it is set
    private record Running(String label, List<CounterDataPoint> counts, AtomicLongArray values) {}

    /// Updates a metric for the group with a key. It ignores one that is not running.
    interface Metric {
        void record(String group, double value);
    }

    GroupSeries(PrometheusRegistry registry) {
        this.registry = registry;
    }

    /// A counter, to which values are added.
    Metric counter(String name, String help) {
        int index = counters.size();
        counters.add(Counter.builder().name(name).help(help).labelNames(LABEL).register(registry));
        return (group, amount) -> {
            Running of = running.get(group);
            if (of != null) {
                of.counts().get(index).inc(amount);
            }
        };
    }

    /// A gauge that has the last value of a group.
    ///
    /// @param ofCopies combines the values of two copies
    Metric gauge(String name, String help, DoubleBinaryOperator ofCopies) {
        return gauge(name, help, ofCopies, (_, value) -> value);
    }

    /// @param update gives a group's value from its previous one and the recorded one
    Metric gauge(
            String name, String help, DoubleBinaryOperator ofCopies, DoubleBinaryOperator update) {
        int index = gauges++;
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .labelNames(LABEL)
                .callback(scrape -> {
                    var byLabel = new HashMap<String, Double>();
                    for (Running each : running.values()) {
                        double value = Double.longBitsToDouble(each.values().get(index));
                        if (!Double.isNaN(value)) {
                            byLabel.merge(each.label(), value, ofCopies::applyAsDouble);
                        }
                    }
                    byLabel.forEach((label, value) -> scrape.call(value, label));
                })
                .register(registry);
        return (group, value) -> {
            Running of = running.get(group);
            if (of != null) {
                double before = Double.longBitsToDouble(of.values().get(index));
                of.values()
                        .set(
                                index,
                                Double.doubleToLongBits(
                                        Double.isNaN(before)
                                                ? value
                                                : update.applyAsDouble(before, value)));
            }
        };
    }

    void started(String group) {
        String label = SourceGroups.writtenFile(group);
        long[] unset = new long[gauges];
        Arrays.fill(unset, Double.doubleToLongBits(Double.NaN));
        List<CounterDataPoint> counts =
                counters.stream().map(each -> each.labelValues(label)).toList();
        if (running.put(group, new Running(label, counts, new AtomicLongArray(unset))) == null) {
            copies.merge(label, 1, Integer::sum);
        }
    }

    void stopped(String group) {
        Running of = running.remove(group);
        if (of != null && copies.merge(of.label(), -1, Integer::sum) == 0) {
            copies.remove(of.label());
            counters.forEach(each -> each.remove(of.label()));
        }
    }
}
