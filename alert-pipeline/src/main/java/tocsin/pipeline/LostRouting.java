package tocsin.pipeline;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.alert.Alert;
import tocsin.notify.Receiver;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Reports the firing alerts that reached an integration before a change of the configuration, and
/// reach none after it. Such a change is valid, but is rarely meant.
final class LostRouting {
    private static final Logger LOG = LoggerFactory.getLogger(LostRouting.class);

    private final Counter lost;
    private boolean watching;

    LostRouting(PrometheusRegistry registry) {
        lost =
                Counter.builder()
                        .name("tocsin_alerts_left_without_integration_total")
                        .help(
                                "Firing alerts that a change of the configuration left without any"
                                        + " integration.")
                        .register(registry);
    }

    /// Starts to report. The changes before this only assemble the first configuration.
    void begin() {
        watching = true;
    }

    void changed(PipelineConfig before, PipelineConfig after, Supplier<List<Alert>> firing) {
        if (!watching
                || after.receivers().stream().noneMatch(each -> each.integrations().isEmpty())) {
            return;
        }
        List<Alert> alerts =
                firing.get().stream()
                        .filter(notifies(after).negate())
                        .filter(notifies(before))
                        .toList();
        if (!alerts.isEmpty()) {
            lost.inc(alerts.size());
            LOG.atWarn()
                    .addKeyValue("alerts", alerts.size())
                    .addKeyValue("example", alerts.getFirst().labels())
                    .log(
                            "A change of the configuration has left firing alerts without any"
                                    + " integration");
        }
    }

    private static Predicate<Alert> notifies(PipelineConfig config) {
        Set<String> working =
                config.receivers().stream()
                        .filter(each -> !each.integrations().isEmpty())
                        .map(Receiver::name)
                        .collect(Collectors.toSet());
        return alert ->
                config.route().match(alert.labels()).stream()
                        .anyMatch(route -> working.contains(route.receiver()));
    }
}
