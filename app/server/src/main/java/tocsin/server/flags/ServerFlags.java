package tocsin.server.flags;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tocsin.server.log.LogFormat;
import tocsin.server.log.LogLevel;
import tocsin.server.member.environment.MemberSettings;

/// The flags of the server: Alertmanager's, unchanged, and Tocsin's own. Filled in by picocli, then
/// turned into `Options`. The name of a mixin is its heading in the help.
@Command(
    name = "tocsin",
    description =
        "Sends alerts from Prometheus, or from its own rules, to PagerDuty, Slack, mail and"
            + " other receivers.",
    customSynopsis = {"tocsin [<flags>]", "       tocsin COMMAND [<flags>] [<arguments>]"},
    sortOptions = false)
public class ServerFlags {
  @Option(
      names = "--config.file",
      paramLabel = "FILE",
      description = "Routes and receivers, in the format of Alertmanager.")
  String configFile = "alertmanager.yml";

  @Option(
      names = "--tocsin.config",
      paramLabel = "FILE",
      description = "Tocsin's own configuration file: storages, rule evaluation and delivery.")
  String tocsinConfig = "";

  @Option(
      names = "--tocsin.config.optional",
      negatable = true,
      description = "Use the defaults while the file of --tocsin.config does not exist.")
  boolean tocsinConfigOptional;

  @Option(
      names = "--rules",
      paramLabel = "GLOB",
      description = "Rule files to evaluate. May be repeated.")
  List<String> rules = new ArrayList<>();

  @Option(
      names = "--prometheus.url",
      paramLabel = "URL",
      description =
          "The Prometheus that sends alerts. Messages, an alert's page and explain read"
              + " its samples. Repeat for an HA pair.")
  List<String> prometheusUrls = new ArrayList<>();

  @Option(
      names = "--kubernetes.directory",
      paramLabel = "DIRECTORY",
      description = "Where 'kubernetes sync' or 'convert' writes objects. May be repeated.")
  List<String> kubernetes = new ArrayList<>();

  @Option(
      names = "--config.auto-reload-interval",
      description = "How often to check configuration files for changes; 0s for never.")
  Duration reloadInterval = Duration.ZERO;

  @Option(
      names = "--config.keep-last-valid",
      negatable = true,
      defaultValue = "true",
      fallbackValue = "true",
      description =
          "Start from a copy of the last valid configuration files while they are"
              + " invalid. If the flag is given, invalid files raise a critical alert"
              + " at once.")
  boolean keepLastValid = true;

  @Option(
      names = "--log.level",
      paramLabel = "LEVEL",
      description = "Minimum log level: debug, info, warn or error.")
  String logLevel = "info";

  @Option(
      names = "--log.format",
      paramLabel = "FORMAT",
      description = "Log format: logfmt or json.")
  String logFormat = "logfmt";

  @Option(
      names = "--enable-feature",
      paramLabel = "LIST",
      description = {
        "Features, separated by commas. May be repeated.",
        "Alerts: alert-names-in-metrics, receiver-name-in-metrics, group-key-in-metrics,"
            + " classic-mode, utf8-strict-mode, event-recorder.",
        "PromQL: promql-experimental-functions,"
            + " promql-binop-fill-modifiers, promql-delayed-name-removal,"
            + " use-start-timestamps, type-and-unit-labels.",
        "Ingestion: created-timestamp-zero-ingestion.",
        "No effect: auto-gomemlimit and auto-gomaxprocs (the JVM follows container limits),"
            + " otlp-deltatocumulative, promql-duration-expr and"
            + " promql-extended-range-selectors (always on), and"
            + " Prometheus's features for its storage engine, scraping and UI."
      })
  List<String> features = new ArrayList<>();

  @Option(
      names = "--query.lookback-delta",
      description = "How far a selector looks back for the latest sample.")
  Duration lookback = Duration.ofMinutes(5);

  @Option(names = "--query.timeout", description = "Maximum duration of a query.")
  Duration queryTimeout = Duration.ofMinutes(2);

  @Option(names = "--query.max-concurrency", description = "Maximum number of concurrent queries.")
  int maxQueries = 20;

  @Option(names = "--query.max-waiting", description = "Maximum number of queued queries.")
  int maxWaiting = 1_000;

  @Option(
      names = "--query.max-series",
      description = "Maximum number of series that a query may select.")
  long maxSeries = 2_000_000;

  @Option(
      names = "--query.max-samples",
      description = "Maximum number of samples that a query may hold in memory.")
  long maxSamples = 50_000_000;

  @Mixin(name = "Storage and alerts")
  StorageFlags storage = new StorageFlags();

  @Mixin(name = "Sample replication and HA pairs")
  ReplicationFlags replication = new ReplicationFlags();

  @Mixin(name = "HTTP")
  WebFlags web = new WebFlags();

  @Mixin(name = "Memory")
  MemoryFlags memory = new MemoryFlags();

  @Mixin(name = "Rules")
  RuleFlags alerting = new RuleFlags();

  @Mixin(name = "Cluster")
  ClusterFlags cluster = new ClusterFlags();

  @Mixin(name = "External Alertmanagers")
  AlertmanagerFlags alertmanagers = new AlertmanagerFlags();

  @Mixin(name = "Shadow mode")
  ShadowFlags shadow = new ShadowFlags();

  @Mixin(name = InertFlags.HEADING)
  InertFlags inert = new InertFlags();

  @Option(names = "--version", description = "Show the version.")
  boolean version;

  @Option(
      names = {"-h", "--help", "--help-long", "--help-man"},
      usageHelp = true,
      description = "Show this help.")
  boolean help;

  private Options.LastValid lastValid(boolean isGiven) {
    if (!keepLastValid) {
      return Options.LastValid.OFF;
    }
    return isGiven ? Options.LastValid.KEPT_WITH_CRITICAL_ALERT : Options.LastValid.KEPT;
  }

  /// Validates the flags.
  ///
  /// @param texts their values as text, for display
  /// @param ignored warnings about flags that are repeated, or known only by their prefix
  /// @param isGiven whether the command line has a flag
  /// @throws IllegalArgumentException if a value is invalid
  Options options(
      SequencedMap<String, String> texts, List<String> ignored, Predicate<String> isGiven) {
    if (configFile.isEmpty()) {
      throw new IllegalArgumentException("tocsin: Options.ConfigFile is required");
    }
    if (tocsinConfigOptional && tocsinConfig.isEmpty()) {
      throw new IllegalArgumentException("--tocsin.config.optional needs --tocsin.config");
    }
    inert.check();
    return new Options(
        Path.of(configFile),
        path(tocsinConfig),
        tocsinConfigOptional,
        reloadInterval,
        lastValid(isGiven.test("--config.keep-last-valid")),
        List.copyOf(rules),
        prometheusUrls.stream().map(ServerUrls::prometheus).toList(),
        kubernetes.stream().map(Path::of).toList(),
        alerting.alerting(),
        storage.storage(isGiven),
        replication.options(),
        web.options(),
        cluster.options(),
        storage.alerts(),
        query(),
        memory.options(),
        alertmanagers.limits(),
        shadow.options(),
        new Options.Log(
            choice("log.level", logLevel, LogLevel.class),
            choice("log.format", logFormat, LogFormat.class)),
        Features.matchers(Features.read(features)),
        texts,
        Stream.of(
                ignored.stream(),
                web.warnings(),
                cluster.warnings().stream(),
                Features.warnings(Features.read(features)))
            .flatMap(each -> each)
            .toList());
  }

  private MemberSettings.Query query() {
    positive("query.lookback-delta", lookback);
    positive("query.timeout", queryTimeout);
    if (maxQueries < 1 || maxSamples < 1 || maxSeries < 1) {
      throw new IllegalArgumentException(
          "--query.max-concurrency, --query.max-series and --query.max-samples must be"
              + " positive");
    }
    if (maxWaiting < 0) {
      throw new IllegalArgumentException("--query.max-waiting must not be negative");
    }
    return new MemberSettings.Query(
        lookback,
        queryTimeout,
        maxQueries,
        maxWaiting,
        maxSeries,
        maxSamples,
        Features.read(features));
  }

  static void positive(String name, Duration value) {
    if (!value.isPositive()) {
      throw new IllegalArgumentException("--" + name + " must be positive");
    }
  }

  static Optional<Path> path(String text) {
    return text.isEmpty() ? Optional.empty() : Optional.of(Path.of(text));
  }

  private static <E extends Enum<E>> E choice(String flag, String text, Class<E> type) {
    var names = new ArrayList<String>();
    for (E constant : type.getEnumConstants()) {
      String name = constant.name().toLowerCase(java.util.Locale.ROOT);
      if (name.equals(text)) {
        return constant;
      }
      names.add(name);
    }
    throw new IllegalArgumentException(
        "enum value for flag --%s must be one of %s, got '%s'"
            .formatted(flag, String.join(",", names), text));
  }
}
