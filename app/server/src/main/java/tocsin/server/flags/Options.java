package tocsin.server.flags;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import tocsin.alertmanagers.Alertmanagers;
import tocsin.labels.Matcher;
import tocsin.labels.MatcherParser;
import tocsin.memory.MemoryUse;
import tocsin.server.log.LogFormat;
import tocsin.server.log.LogLevel;
import tocsin.server.member.environment.MemberSettings;
import tocsin.storage.ha.HaSettings;
import tocsin.storage.local.RetentionLimits;

/// The validated flags.
///
/// @param configFile `alertmanager.yml`
/// @param tocsinConfig `tocsin.yml`, if given
/// @param tocsinConfigOptional whether that file may be missing
/// @param reloadInterval how often to check the files for changes; zero for never
/// @param lastValid whether to start from a saved copy if the files are invalid
/// @param rules rule file globs, in addition to those in `tocsin.yml`
/// @param prometheusUrls equivalent servers with the samples behind posted alerts
/// @param kubernetes the directories with converted Kubernetes objects
/// @param alertmanagers the queue limits for external Alertmanagers
/// @param matchers the syntax of matchers and label names
/// @param flags all values as text, by flag name without dashes
/// @param warnings about flags that have no effect
public record Options(
    Path configFile,
    Optional<Path> tocsinConfig,
    boolean tocsinConfigOptional,
    Duration reloadInterval,
    LastValid lastValid,
    List<String> rules,
    List<URI> prometheusUrls,
    List<Path> kubernetes,
    Alerting alerting,
    Storage storage,
    Replication replication,
    Web web,
    Cluster cluster,
    Alerts alerts,
    MemberSettings.Query query,
    Memory memory,
    Alertmanagers.Limits alertmanagers,
    Shadow shadow,
    Log log,
    MatcherParser.Mode matchers,
    SequencedMap<String, String> flags,
    List<String> warnings) {

  /// Rule flags, which override `tocsin.yml`.
  public record Alerting(
      Optional<Duration> outageTolerance,
      Optional<Duration> gracePeriod,
      Optional<Duration> resendDelay) {}

  /// Whether the last valid files start a member, and how invalid ones are reported.
  public enum LastValid {
    OFF,
    /// Invalid files are reported like a refused reload.
    KEPT,
    /// They raise `TocsinConfigInvalid`, which the routes of the flag's users may match.
    KEPT_WITH_CRITICAL_ALERT
  }

  /// Whether `TocsinConfigInvalid` reports invalid files.
  public boolean alertsOnInvalidFiles() {
    return lastValid == LastValid.KEPT_WITH_CRITICAL_ALERT;
  }

  /// Storage settings.
  ///
  /// @param retention applies to expired silences and the notification log
  public record Storage(Path path, Duration retention, Samples samples, History history) {}

  /// Limits of the alert history.
  ///
  /// @param retention zero for no age limit
  public record History(Duration retention, long bytes) {}

  /// Settings of the embedded store.
  ///
  /// @param lateWindow the out-of-order window
  /// @param exemplars the number kept in memory
  public record Samples(RetentionLimits retention, Duration lateWindow, int exemplars) {}

  /// Sample replication and HA deduplication.
  ///
  /// @param catchUpRate in bytes per second; 0 for no limit
  public record Replication(boolean enabled, long catchUpRate, HaSettings pairs) {}

  /// HTTP server settings.
  ///
  /// @param routePrefix defaults to the path of `externalUrl`
  /// @param getConcurrency the limit on concurrent GET requests; 0 for the number of processors, at
  ///   least 8
  /// @param timeout the request timeout; zero for none
  /// @param adminApi whether the TSDB admin API is enabled
  /// @param otlpReceiver whether OTLP ingestion is enabled
  /// @param corsOrigins the other sites that may use the APIs
  public record Web(
      List<HostPort> listen,
      Optional<String> externalUrl,
      Optional<String> routePrefix,
      Optional<Path> configFile,
      int getConcurrency,
      Duration timeout,
      boolean adminApi,
      boolean otlpReceiver,
      boolean configApi,
      Optional<HostPort> probeListen,
      List<Matcher> corsOrigins) {}

  /// Cluster settings.
  ///
  /// @param listen empty if clustering is off
  /// @param name empty for a generated name
  public record Cluster(
      Optional<HostPort> listen,
      Optional<HostPort> advertise,
      List<String> peers,
      Optional<String> name,
      String label,
      MeshSecurity security,
      Timing timing) {}

  /// Cluster security. Certificates and secrets exclude each other.
  ///
  /// @param clearText whether encryption is turned off
  /// @param publicAddress whether a public address may be advertised
  public record MeshSecurity(
      Optional<Path> tlsConfig, List<Path> secretFiles, boolean clearText, boolean publicAddress) {}

  /// Cluster intervals and timeouts.
  public record Timing(
      Duration peerTimeout,
      Duration resolveTimeout,
      Duration gossipInterval,
      Duration pushPullInterval,
      Duration tcpTimeout,
      Duration probeTimeout,
      Duration probeInterval,
      Duration settleTimeout,
      Duration reconnectInterval,
      Duration reconnectTimeout) {}

  /// Size limits for one posted alert; 0 means no limit.
  public record AlertSize(int maxLabels, int maxNameBytes, int maxValueBytes, int maxBytes) {}

  /// Limits and intervals for alerts and silences; a limit of 0 means none.
  public record Alerts(
      int limit,
      int perAlertnameLimit,
      int groupLimit,
      AlertSize size,
      Duration startDelay,
      int maxSilences,
      int maxSilenceBytes,
      boolean logSilences) {}

  /// Logging settings.
  public record Log(LogLevel level, LogFormat format) {}

  /// The memory budget in bytes, and the limits that flags override.
  public record Memory(long budget, Map<MemoryUse, Long> limits) {}

  /// Shadow mode settings.
  ///
  /// @param alertmanagers the replicas of the Alertmanager to follow
  public record Shadow(List<URI> alertmanagers, Optional<Path> httpConfig) {
    public boolean enabled() {
      return !alertmanagers.isEmpty();
    }
  }

  /// Whether the member probably serves more than its own machine, as the demo does not.
  public boolean isOpenToOthers() {
    return !kubernetes.isEmpty() || web.listen().stream().anyMatch(HostPort::isEveryInterface);
  }
}
