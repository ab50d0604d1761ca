package tocsin.server.member.environment;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tocsin.pipeline.PipelineSettings;
import tocsin.server.files.PromqlFlags;
import tocsin.storage.ha.HaSettings;
import tocsin.storage.local.StoreSettings;
import tocsin.storage.replication.ReplicationSettings;

/// The settings that are fixed while a member runs.
///
/// @param directory the data directory, which the caller has locked
/// @param externalUrl where people reach this installation
/// @param shadowMode whether notifications are compared with an Alertmanager's, and not sent
/// @param hasTenants whether it serves the configuration API, whose tenants are grouped apart
public record MemberSettings(
    Path directory,
    String externalUrl,
    Cluster cluster,
    StoreSettings store,
    Ingestion ingestion,
    Query query,
    PipelineSettings pipeline,
    boolean shadowMode,
    boolean hasTenants) {
  /// How a member waits for its peers.
  ///
  /// @param peers as they were configured
  /// @param settleTimeout the longest wait for their state at start-up
  public record Cluster(List<String> peers, Duration settleTimeout) {}

  /// How samples are accepted and copied.
  ///
  /// @param replication empty if samples are not copied to peers
  /// @param zerosAtStarts whether a counter gets a zero at its start timestamp
  public record Ingestion(
      Optional<ReplicationSettings> replication,
      HaSettings pairs,
      boolean zerosAtStarts,
      OtlpMode otlp) {
    /// Without replication, senders write to every member, and each keeps its own totals.
    public boolean sharesDeltas() {
      return otlp == OtlpMode.ON && replication.isPresent();
    }
  }

  /// Whether the OTLP receiver runs.
  public enum OtlpMode {
    OFF,
    ON
  }

  /// Query settings.
  ///
  /// @param features all values of `--enable-feature`
  public record Query(
      Duration lookback,
      Duration timeout,
      int maxConcurrency,
      int maxWaiting,
      long maxSeries,
      long maxSamples,
      Set<String> features) {
    /// Copies the names.
    public Query {
      features = Set.copyOf(features);
    }

    /// The flags that decide what an expression means.
    public PromqlFlags promql() {
      return new PromqlFlags(lookback, features);
    }
  }
}
