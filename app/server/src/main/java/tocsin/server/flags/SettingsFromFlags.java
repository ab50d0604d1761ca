package tocsin.server.flags;

import java.util.Optional;
import java.util.Set;
import tocsin.alerts.AlertLimits;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryUse;
import tocsin.pipeline.PipelineSettings;
import tocsin.server.member.environment.MemberSettings;
import tocsin.server.member.environment.MemberSettings.OtlpMode;
import tocsin.storage.local.StoreSettings;
import tocsin.storage.replication.ReplicationSettings;

/// Converts the flags to a member's settings.
public final class SettingsFromFlags {
  private SettingsFromFlags() {}

  /// The settings of a member that is reached at `externalUrl`.
  public static MemberSettings of(Options options, String externalUrl, MemoryBudget memory) {
    return new MemberSettings(
        options.storage().path(),
        externalUrl,
        new MemberSettings.Cluster(
            options.cluster().peers(), options.cluster().timing().settleTimeout()),
        store(options.storage()),
        ingestion(options),
        options.query(),
        pipeline(options, memory),
        options.shadow().enabled(),
        options.web().configApi());
  }

  private static StoreSettings store(Options.Storage storage) {
    Options.Samples samples = storage.samples();
    return StoreSettings.of(storage.path().resolve("samples"))
        .withRetention(samples.retention())
        .withLateWindow(samples.lateWindow())
        .withExemplars(samples.exemplars());
  }

  private static MemberSettings.Ingestion ingestion(Options options) {
    Set<String> features = options.query().features();
    Options.Replication replication = options.replication();
    return new MemberSettings.Ingestion(
        replication.enabled()
            ? Optional.of(ReplicationSettings.withCopyRate(replication.catchUpRate()))
            : Optional.empty(),
        replication.pairs(),
        features.contains("created-timestamp-zero-ingestion"),
        options.web().otlpReceiver() ? OtlpMode.ON : OtlpMode.OFF);
  }

  private static PipelineSettings pipeline(Options options, MemoryBudget memory) {
    PipelineSettings defaults = PipelineSettings.defaults();
    Options.Alerts alerts = options.alerts();
    return new PipelineSettings(
        options.storage().retention(),
        defaults.keepResolved(),
        alerts.startDelay(),
        options.cluster().timing().peerTimeout(),
        new AlertLimits.Bounds(
            alerts.limit(),
            alerts.perAlertnameLimit(),
            options.query().features().contains("alert-names-in-metrics"),
            () -> false,
            memory.pool(MemoryUse.ALERTS)),
        alerts.groupLimit(),
        alerts.maxSilences(),
        alerts.maxSilenceBytes(),
        new PipelineSettings.MetricLabels(
            options.query().features().contains("receiver-name-in-metrics"),
            options.query().features().contains("group-key-in-metrics")));
  }
}
