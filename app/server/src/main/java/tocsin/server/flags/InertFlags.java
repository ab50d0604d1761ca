package tocsin.server.flags;

import java.time.Duration;
import picocli.CommandLine.Option;

/// Alertmanager's flags that are accepted, and that Tocsin has no use for.
final class InertFlags {
  static final String HEADING = "Accepted for compatibility with Alertmanager";

  /// Begins the names of the limits of Alertmanager's Connect API. Each takes a value.
  static final String CONNECT_PREFIX = "--api.connect.";

  @Option(
      names = "--auto-gomemlimit",
      negatable = true,
      description = "No effect: the JVM follows container limits.")
  boolean followsMemoryLimit;

  @Option(
      names = "--auto-gomemlimit.ratio",
      description = "No effect: set -XX:MaxRAMPercentage in TOCSIN_JAVA_OPTS.")
  double memoryRatio = 0.9;

  @Option(
      names = "--auto-gomemlimit.refresh-interval",
      description = "No effect: the JVM reads the container's memory limit only at its start.")
  Duration memoryRefresh = Duration.ZERO;

  @Option(
      names = "--data.maintenance-interval",
      description =
          "No effect: each change is written at once, and logs are compacted as they grow.")
  Duration maintenance = Duration.ofMinutes(15);

  @Option(
      names = "--alerts.gc-interval",
      description = "No effect: old alerts are removed every minute.")
  Duration gcInterval = Duration.ofMinutes(30);

  @Option(
      names = "--dispatch.maintenance-interval",
      description = "No effect: a group is removed as soon as it is empty.")
  Duration dispatchMaintenance = Duration.ofSeconds(30);

  @Option(
      names = "--web.ui-path",
      paramLabel = "DIR",
      description = "No effect: the web UI is built in.")
  String uiPath = "";

  /// Rejects the values that Alertmanager rejects.
  void check() {
    ServerFlags.positive("data.maintenance-interval", maintenance);
    ServerFlags.positive("alerts.gc-interval", gcInterval);
    ServerFlags.positive("dispatch.maintenance-interval", dispatchMaintenance);
  }
}
