package tocsin.oncall.internal;

import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.loop.EventLoop;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Raises an alert while every step and fallback of a receiver has failed. Confined to the
/// pipeline's loop.
///
/// Members can have different configurations during a rollout. So that they do not undo each
/// other's work, each resolves the alert only when its own view changes.
public final class PagingFailures {
    private static final Logger LOG = LoggerFactory.getLogger(PagingFailures.class);
    private static final String ALERT_NAME = "TocsinPagingFailed";
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);
    private static final int MAX_NAMES = 5;

    private final EventLoop loop;
    private final OnCallHost host;
    private final Notices notices;
    private volatile Map<String, List<Alert>> failed = Map.of();
    private Set<Labels> raised = Set.of();
    private boolean started;
    private boolean checking;
    private boolean needed;

    public PagingFailures(
            EventLoop loop, OnCallHost host, Notices notices, PrometheusRegistry registry) {
        this.loop = loop;
        this.host = host;
        this.notices = notices;
        GaugeWithCallback.builder()
                .name("tocsin_paging_failed_alerts")
                .help("Unacknowledged alerts for which every step and fallback has failed.")
                .labelNames("receiver")
                .callback(gauge ->
                        failed.forEach((receiver, alerts) -> gauge.call(alerts.size(), receiver)))
                .register(registry);
    }

    /// Begins to check, once the state of peers has arrived.
    public void start() {
        started = true;
        raised =
                host.reach().names().stream()
                        .map(this::labels)
                        .filter(labels -> notices.firing(labels).isPresent())
                        .collect(Collectors.toSet());
        reloaded();
    }

    /// Call it when there may be new steps or fallbacks.
    public void reloaded() {
        Reach reach = host.reach();
        needed =
                reach.names().stream()
                        .anyMatch(name -> !reach.others(name).isEmpty() || reach.escalates(name));
        checkLater();
    }

    private void checkLater() {
        if (started && !checking && (needed || !raised.isEmpty())) {
            checking = true;
            loop.after(CHECK_INTERVAL, this::check);
        }
    }

    private void check() {
        checking = false;
        checkLater();
        var current = new TreeMap<String, List<Alert>>();
        host.failedPages()
                .forEach((receiver, alerts) -> {
                    // This alert may be routed to the failing receiver, and must not keep itself
                    // firing.
                    List<Alert> others =
                            alerts.stream()
                                    .filter(alert -> !name(alert).equals(ALERT_NAME))
                                    .toList();
                    if (!others.isEmpty()) {
                        current.put(receiver, others);
                        raise(receiver, others);
                    }
                });
        Set<Labels> firing =
                current.keySet().stream().map(this::labels).collect(Collectors.toSet());
        raised.stream().filter(labels -> !firing.contains(labels)).forEach(notices::resolve);
        raised = firing;
        failed = current;
    }

    private void raise(String receiver, List<Alert> alerts) {
        List<String> names = alerts.stream().map(PagingFailures::name).distinct().sorted().toList();
        String listed =
                names.size() > MAX_NAMES
                        ? String.join(", ", names.subList(0, MAX_NAMES)) + " and others"
                        : String.join(", ", names);
        if (!failed.containsKey(receiver)) {
            LOG.atError()
                    .addKeyValue("receiver", receiver)
                    .addKeyValue("alerts", listed)
                    .log("Every step and fallback of a receiver has failed");
        }
        notices.raise(
                labels(receiver),
                Labels.of(
                        "summary",
                        "Every step and fallback of %s has failed for %s"
                                .formatted(receiver, listed),
                        "description",
                        "The errors are on the Receivers page, and in `tocsin outbox show`."));
    }

    private static String name(Alert alert) {
        return alert.labels().find(Labels.ALERT_NAME).orElse("an unnamed alert");
    }

    private Labels labels(String receiver) {
        Labels labels =
                Labels.of(
                        Map.of(
                                Labels.ALERT_NAME,
                                ALERT_NAME,
                                "severity",
                                "critical",
                                "receiver",
                                receiver));
        return host.reach()
                .scopeOf(receiver)
                .map(team -> labels.with(team.label(), team.values().getFirst()))
                .orElse(labels);
    }
}
