package tocsin.notify;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import tocsin.notify.lease.LeaseResult;

/// Notification metrics, with Alertmanager's names where it has them.
public final class NotifyMetrics {
  private static final String INTEGRATION = "integration";
  private static final String RECEIVER = "receiver_name";

  private final boolean namesReceivers;
  private final Counter notifications;
  private final Counter failed;
  private final Counter suppressed;
  private final Counter requests;
  private final Counter requestsFailed;
  private final Histogram latency;
  private final Counter unheard;
  private final Counter leases;
  private final Counter overflow;
  private final Counter inMinority;

  NotifyMetrics(PrometheusRegistry registry, boolean namesReceivers) {
    this.namesReceivers = namesReceivers;
    String[] names = labels(INTEGRATION, RECEIVER);
    notifications = counter(registry, "notifications_total", "Notifications started.", names);
    failed =
        counter(
            registry,
            "notifications_failed_total",
            "Notifications that failed.",
            labels(INTEGRATION, RECEIVER, "reason"));
    suppressed =
        counter(
            registry,
            "notifications_suppressed_total",
            "Alerts left out of notifications because they were muted.",
            "reason");
    requests = counter(registry, "notification_requests_total", "Notification requests.", names);
    requestsFailed =
        counter(
            registry,
            "notification_requests_failed_total",
            "Notification requests that failed.",
            names);
    latency = latency(registry, names);
    leases =
        own(
            registry,
            "notification_leases_total",
            "Requests for a send lease, by result.",
            "result");
    List.of("granted", "held_by_peer", "unconfirmed", "disk_error")
        .forEach(leases::initLabelValues);
    overflow =
        own(
            registry,
            "outbox_late_alerts_dropped_total",
            "Resolved alerts not sent as firing because their group's backlog was" + " full.");
    unheard =
        own(
            registry,
            "claims_unheard_total",
            "Send leases that no peer confirmed; each risks a duplicate.");
    inMinority =
        own(
            registry,
            "notifications_held_in_minority_total",
            "Notifications delayed for lack of a majority of members.",
            INTEGRATION);
    for (Muting.Cause cause : Muting.Cause.values()) {
      suppressed.initLabelValues(cause.word());
    }
  }

  private static Histogram latency(PrometheusRegistry registry, String... names) {
    return Histogram.builder()
        .name("alertmanager_notification_latency_seconds")
        .help("Duration of notification requests.")
        .labelNames(names)
        .classicUpperBounds(1, 5, 10, 15, 20)
        .register(registry);
  }

  private static Counter own(
      PrometheusRegistry registry, String name, String help, String... labels) {
    return Counter.builder()
        .name("tocsin_" + name)
        .help(help)
        .labelNames(labels)
        .register(registry);
  }

  private static Counter counter(
      PrometheusRegistry registry, String name, String help, String... labels) {
    return Counter.builder()
        .name("alertmanager_" + name)
        .help(help)
        .labelNames(labels)
        .register(registry);
  }

  void expect(String integration, String receiver) {
    notifications.initLabelValues(labels(integration, receiver));
    requests.initLabelValues(labels(integration, receiver));
    requestsFailed.initLabelValues(labels(integration, receiver));
    latency.initLabelValues(labels(integration, receiver));
    inMinority.initLabelValues(integration);
    for (SendResult.FailureReason reason : SendResult.FailureReason.values()) {
      failed.initLabelValues(labels(integration, receiver, reason.label()));
    }
  }

  void begun(String integration, String receiver) {
    notifications.labelValues(labels(integration, receiver)).inc();
  }

  void attempted(String integration, String receiver, Duration took, boolean success) {
    requests.labelValues(labels(integration, receiver)).inc();
    latency.labelValues(labels(integration, receiver)).observe(took.toNanos() / 1e9);
    if (!success) {
      requestsFailed.labelValues(labels(integration, receiver)).inc();
    }
  }

  void gaveUp(String integration, String receiver, String reason) {
    failed.labelValues(labels(integration, receiver, reason)).inc();
  }

  void muted(Muting.Cause cause, int alerts) {
    suppressed.labelValues(cause.word()).inc(alerts);
  }

  void heldInMinority(String integration) {
    inMinority.labelValues(integration).inc();
  }

  void leaseAnswered(LeaseResult result) {
    String label =
        switch (result) {
          case LeaseResult.Granted _ -> "granted";
          case LeaseResult.HeldByPeer _ -> "held_by_peer";
          case LeaseResult.Unconfirmed _ -> "unconfirmed";
          case LeaseResult.DiskError _ -> "disk_error";
        };
    leases.labelValues(label).inc();
    if (result instanceof LeaseResult.Unconfirmed) {
      unheard.inc();
    }
  }

  void overflowed(int alerts) {
    if (alerts > 0) {
      overflow.inc(alerts);
    }
  }

  /// Label names or values, with the receiver's only if that label is enabled.
  private String[] labels(String integration, String receiver, String... others) {
    return Stream.concat(
            namesReceivers ? Stream.of(integration, receiver) : Stream.of(integration),
            Stream.of(others))
        .toArray(String[]::new);
  }
}
