package tocsin.server.flags;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import picocli.CommandLine.Option;
import tocsin.storage.local.RetentionLimits;

/// Flags for storage, retention and alert limits.
final class StorageFlags {
  @Option(names = "--storage.path", paramLabel = "DIR", description = "Data directory.")
  String path = "data/";

  @Option(
      names = "--data.retention",
      description = "How long to keep expired silences and the notification log.")
  Duration retention = Duration.ofDays(5);

  @Option(
      names = "--storage.samples.retention",
      description =
          "How long to keep samples in the local store. Without this flag, they also stay"
              + " for as long as a rule reads them.")
  Duration samplesRetention = RetentionLimits.USUAL_TIME;

  @Option(
      names = "--storage.samples.retention-size",
      paramLabel = "BYTES",
      description =
          "Maximum total size of sample blocks, such as 10GB; 0 for no limit. Without"
              + " this flag, rules extend the retention up to three fifths of the disk.")
  long samplesBytes;

  @Option(
      names = "--storage.history.retention",
      description = "How long to keep the alert history; 0s for no age limit.")
  Duration historyRetention = Duration.ZERO;

  @Option(
      names = "--storage.history.retention-size",
      paramLabel = "BYTES",
      description = "Maximum size of this member's copy of the cluster's alert history.")
  long historyBytes = 1L << 30;

  @Option(
      names = "--storage.samples.out-of-order-window",
      description = "How far behind the newest sample an out-of-order sample may be.")
  Duration outOfOrderWindow = Duration.ofHours(4);

  @Option(
      names = "--storage.exemplars",
      paramLabel = "N",
      description = "How many exemplars are kept in memory; 0 for none.")
  int exemplars = 100_000;

  @Option(names = "--silences.max-silences", description = "Maximum number of silences.")
  int maxSilences;

  @Option(names = "--silences.max-silence-size-bytes", description = "Maximum silence size.")
  int maxSilenceBytes;

  @Option(names = "--log.silences", negatable = true, description = "Log each silence change.")
  boolean logSilences;

  @Option(
      names = "--alerts.per-alertname-limit",
      description = "Maximum number of alerts of one alertname.")
  int perAlertname;

  @Option(
      names = "--alerts.limit",
      paramLabel = "N",
      description =
          "Maximum number of firing alerts, and of resolved ones. Further new"
              + " alerts are rejected. 0 for no limit.")
  int maxAlerts = 1_000_000;

  @Option(
      names = "--alerts.max-labels",
      paramLabel = "N",
      description =
          "Maximum number of labels, and of annotations, of a posted alert; 0 for" + " no limit.")
  int maxLabels = 256;

  @Option(
      names = "--alerts.max-name-bytes",
      paramLabel = "BYTES",
      description =
          "Maximum size of a label or annotation name of a posted alert; 0 for no" + " limit.")
  int maxNameBytes = 1 << 10;

  @Option(
      names = "--alerts.max-value-bytes",
      paramLabel = "BYTES",
      description =
          "Maximum size of a label or annotation value of a posted alert; 0 for" + " no limit.")
  int maxValueBytes = 64 << 10;

  @Option(
      names = "--alerts.max-size-bytes",
      paramLabel = "BYTES",
      description = "Maximum total size of a posted alert; 0 for no limit.")
  int maxAlertBytes = 256 << 10;

  @Option(
      names = "--dispatch.group-limit",
      paramLabel = "N",
      description =
          "Maximum number of aggregation groups. Alerts that need a further group"
              + " are counted but not sent. 0 for no limit.")
  int maxGroups;

  @Option(
      names = "--dispatch.start-delay",
      description = "Minimum time before the first notification after a start.")
  Duration startDelay = Duration.ZERO;

  Options.Storage storage(Predicate<String> isGiven) {
    if (path.isEmpty()) {
      throw new IllegalArgumentException("tocsin: Options.StoragePath is required");
    }
    ServerFlags.positive("data.retention", retention);
    ServerFlags.positive("storage.samples.retention", samplesRetention);
    var samples =
        new Options.Samples(
            new RetentionLimits(
                isGiven.test("--storage.samples.retention")
                    ? Optional.of(samplesRetention)
                    : Optional.empty(),
                isGiven.test("--storage.samples.retention-size")
                    ? OptionalLong.of(Math.max(0, samplesBytes))
                    : OptionalLong.empty()),
            outOfOrderWindow,
            Math.max(0, exemplars));
    return new Options.Storage(Path.of(path), retention, samples, history());
  }

  private Options.History history() {
    if (historyRetention.isNegative()) {
      throw new IllegalArgumentException("--storage.history.retention must not be negative");
    }
    if (historyBytes < 1 << 20) {
      throw new IllegalArgumentException("--storage.history.retention-size must be at least 1MB");
    }
    return new Options.History(historyRetention, historyBytes);
  }

  Options.Alerts alerts() {
    return new Options.Alerts(
        Math.max(0, maxAlerts),
        Math.max(0, perAlertname),
        Math.max(0, maxGroups),
        new Options.AlertSize(
            Math.max(0, maxLabels),
            Math.max(0, maxNameBytes),
            Math.max(0, maxValueBytes),
            Math.max(0, maxAlertBytes)),
        startDelay,
        Math.max(0, maxSilences),
        Math.max(0, maxSilenceBytes),
        logSilences);
  }
}
