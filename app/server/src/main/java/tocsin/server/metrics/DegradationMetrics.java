package tocsin.server.metrics;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.integration.Degradation;
import tocsin.integration.ProviderNotifier;
import tocsin.notify.Integration;
import tocsin.notify.Receiver;

/// Counts and logs notifications that could not be sent as configured.
final class DegradationMetrics {
  private static final Logger LOG = LoggerFactory.getLogger(DegradationMetrics.class);

  private final Counter degradations;

  DegradationMetrics(PrometheusRegistry registry) {
    degradations =
        Counter.builder()
            .name("tocsin_notification_degradations_total")
            .help(
                "Delivery attempts with a template error, altered content or a"
                    + " rejected recipient.")
            .labelNames("receiver", "integration", "cause")
            .register(registry);
  }

  void watch(Receiver receiver) {
    for (Integration integration : receiver.integrations()) {
      if (integration.notifier() instanceof ProviderNotifier notifier) {
        // Starts at zero, so that increase() sees the first template error.
        degradations.initLabelValues(
            receiver.name(), integration.name(), Degradation.Cause.TEMPLATE_ERROR.label());
        notifier.onDegradation(event -> record(receiver.name(), integration, event));
      }
    }
  }

  private void record(String receiver, Integration integration, Degradation event) {
    degradations.labelValues(receiver, integration.name(), event.cause().label()).inc();
    LOG.atWarn()
        .addKeyValue("receiver", receiver)
        .addKeyValue("integration", integration.name() + "[" + integration.index() + "]")
        .addKeyValue("cause", event.cause().label())
        .addKeyValue("err", event.detail())
        .log("Notification could not be sent as configured");
  }
}
