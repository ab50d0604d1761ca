package tocsin.server.flags;

import picocli.CommandLine.Option;
import tocsin.alertmanagers.Alertmanagers;

/// Prometheus's flags for sending rule alerts to external Alertmanagers.
final class AlertmanagerFlags {
  @Option(
      names = "--alertmanager.notification-queue-capacity",
      paramLabel = "N",
      description = "Alerts that can be queued for each external Alertmanager.")
  int capacity = Alertmanagers.Limits.DEFAULT.queueCapacity();

  @Option(
      names = "--alertmanager.notification-batch-size",
      paramLabel = "N",
      description = "Maximum alerts in one request to an external Alertmanager.")
  int batch = Alertmanagers.Limits.DEFAULT.batchSize();

  @Option(
      names = "--alertmanager.drain-notification-queue-on-shutdown",
      negatable = true,
      defaultValue = "true",
      fallbackValue = "true",
      description = "Send queued alerts to external Alertmanagers before shutting down.")
  boolean drain = true;

  Alertmanagers.Limits limits() {
    if (capacity < 1 || batch < 1) {
      throw new IllegalArgumentException(
          "--alertmanager.notification-queue-capacity and"
              + " --alertmanager.notification-batch-size must be positive");
    }
    return new Alertmanagers.Limits(capacity, batch, drain);
  }
}
