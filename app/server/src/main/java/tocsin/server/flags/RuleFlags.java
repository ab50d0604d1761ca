package tocsin.server.flags;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// Prometheus's flags for alerting rules. They override `tocsin.yml`.
final class RuleFlags {
  @Option(
      names = "--rules.alert.for-outage-tolerance",
      paramLabel = "DURATION",
      description = "Longest outage after which `for` timers are restored from samples (1h).")
  @Nullable Duration outageTolerance;

  @Option(
      names = "--rules.alert.for-grace-period",
      paramLabel = "DURATION",
      description =
          "Minimum time between restoring a `for` timer and firing; a"
              + " shorter `for` is not restored (10m).")
  @Nullable Duration gracePeriod;

  @Option(
      names = "--rules.alert.resend-delay",
      paramLabel = "DURATION",
      description = "Minimum time before a firing alert is sent again (1m).")
  @Nullable Duration resendDelay;

  Options.Alerting alerting() {
    if (resendDelay != null) {
      ServerFlags.positive("rules.alert.resend-delay", resendDelay);
    }
    return new Options.Alerting(
        Optional.ofNullable(outageTolerance),
        Optional.ofNullable(gracePeriod),
        Optional.ofNullable(resendDelay));
  }
}
