package tocsin.simulation;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import tocsin.alertmanagers.Alertmanagers;
import tocsin.alerts.AlertLimits;
import tocsin.cluster.ClusterTiming;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.http.Destinations;
import tocsin.http.Network;
import tocsin.labels.MatcherParser;
import tocsin.notify.Notification;
import tocsin.notify.Notifier;
import tocsin.notify.Receiver;
import tocsin.notify.SendResult;
import tocsin.oncall.Calendars;
import tocsin.pipeline.PipelineConfig;
import tocsin.pipeline.PipelineSettings;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineOptions;
import tocsin.rules.AlertSink;
import tocsin.rules.RuleFile;
import tocsin.server.calendar.CalendarDownloads;
import tocsin.server.files.OwnFile;
import tocsin.server.files.ServerFiles;
import tocsin.server.member.Member;
import tocsin.server.member.cluster.MeshPart;
import tocsin.server.member.configuration.Configuration;
import tocsin.server.member.environment.MemberSettings;
import tocsin.server.member.rules.RoutedStorages;
import tocsin.server.teams.TeamConfigs;
import tocsin.storage.ha.HaSettings;
import tocsin.storage.local.StoreSettings;
import tocsin.storage.replication.ReplicationSettings;
import tocsin.yaml.Problems;

/// What a scenario chooses about its members. A member reads it when it starts. Whatever is left
/// alone is as in a server without flags.
final class SimSetup {
  static final String EXTERNAL_URL = "http://tocsin";

  static final Network NETWORK =
      Network.neverUsed(
          new Network.Rules(
              Destinations.DEFAULT,
              Network.Limits.DEFAULT,
              "simulation",
              Map.of(),
              InstantSource.fixed(Instant.EPOCH)));

  private static final String ONE_RECEIVER =
      "{route: {receiver: pager}, receivers: [{name: pager}]}";

  /// Without rules, and with a receiver that has no integration.
  private static final Configuration EMPTY = configuration(ONE_RECEIVER, "{}", "groups: []");

  Configuration configuration = EMPTY;

  AlertLimits.Bounds alertLimits = PipelineSettings.defaults().alerts();

  /// What a member, by name, reads in place of [#configuration] when it starts.
  final Map<String, Configuration> ownConfigurations = new HashMap<>();

  /// Opens what a member waits for once it has the state of its peers.
  BiFunction<Member, SimEnvironment, MeshPart.Preparation> preparation = (_, _) -> _ -> {};

  /// The pipeline that a member, by name, runs for its routes.
  BiFunction<String, AlertmanagerFile.Read, PipelineConfig> notifiers =
      (_, routing) -> routing.pipeline();

  AlertSink alertmanagers = _ -> {};
  Calendars.Loader calendars = new CalendarDownloads(NETWORK);

  /// Opens a process's access to the external storages, by name.
  Function<SimEnvironment, Map<String, RoutedStorages.Served>> storages = _ -> Map.of();

  /// Opens a process's client for external Alertmanagers, which replaces [#alertmanagers].
  Function<SimEnvironment, Optional<Alertmanagers>> alertmanagerClient = _ -> Optional.empty();

  /// Whether a member knows the size of its cluster, as it does from `--cluster.peer`. Without
  /// that, it always sees a majority.
  boolean knowsClusterSize = true;

  /// The values of `--ha-tracker.cluster-label`.
  List<String> pairLabels = List.of();

  /// How far the members' clocks are ahead when they start.
  Map<String, Duration> skews = Map.of();

  /// Whether members run the shipped failure detection. Otherwise the network reports changes after
  /// fixed times, which is cheaper.
  boolean detectsFailures;

  /// Whether members randomize their waits. Without that, two runs can be compared step by step.
  boolean hasJitter = true;

  /// The time that each task takes, on the members that are short of CPU.
  Map<String, Duration> taskTimes = Map.of();

  /// Whether a member has the flag `--web.enable-config-api`.
  boolean hasTenants;

  /// The further sources of teams' configuration that a member, by name, has.
  BiConsumer<String, TeamConfigs> teamSources = (_, _) -> {};

  /// What a client does as soon as a member listens, before the member evaluates and notifies.
  FirstRequest firstRequest = _ -> {};

  /// A request that may block.
  interface FirstRequest {
    void sendTo(Member member) throws InterruptedException;
  }

  Duration peerTimeout = ClusterTiming.DEFAULT.peerTimeout();
  Duration lookback = EngineOptions.SERVER.lookback();
  Optional<ReplicationSettings> replication =
      Optional.of(ReplicationSettings.withCopyRate(32 << 20));
  Function<Path, StoreSettings> store =
      folder -> StoreSettings.of(folder).withLateWindow(Duration.ofHours(4));

  /// The time that one step of a rule evaluation takes.
  Function<RandomGenerator, Duration> evaluationTime =
      random -> Duration.ofMillis(random.nextLong(10));

  /// By member, the result of its requests instead of a delivery through [#deliverTo].
  final Map<String, SendResult> troubles = new HashMap<>();

  /// By member, how long its requests take instead of the receiver's latency.
  final Map<String, Duration> requestTimes = new HashMap<>();

  /// Makes every integration deliver to a listener, which also gets the sending member's name.
  void deliverTo(BiConsumer<String, Notification> listener) {
    notifiers =
        (member, routing) -> {
          Notifier notifier =
              sent -> {
                if (troubles.containsKey(member)) {
                  return troubles.get(member);
                }
                listener.accept(member, sent.notification());
                return new SendResult.Delivered(Map.of(), "ok");
              };
          PipelineConfig pipeline = routing.pipeline();
          return pipeline.withReceivers(
              pipeline.receivers().stream().map(each -> withNotifier(each, notifier)).toList());
        };
  }

  private static Receiver withNotifier(Receiver receiver, Notifier notifier) {
    return new Receiver(
        receiver.name(),
        receiver.integrations().stream().map(each -> each.sendingTo(notifier)).toList());
  }

  /// Parses `alertmanager.yml`, `tocsin.yml` and one rule file.
  static Configuration configuration(String routes, String own, String rules) {
    return configuration(routes, own, rules, NETWORK);
  }

  /// The same for integrations that make real requests.
  static Configuration configuration(String routes, String own, String rules, Network network) {
    var problems = new Problems();
    var reader =
        new AlertmanagerFile(
            new MatcherParser(MatcherParser.Mode.FALLBACK, "config"), EXTERNAL_URL, network);
    OwnFile tocsin = OwnFile.read(Path.of("tocsin.yml"), own, problems);
    ServerFiles files =
        ServerFiles.read(
                reader,
                Path.of("alertmanager.yml"),
                routes,
                tocsin,
                List.of(),
                () -> RuleFile.read("rules.yml", rules, _ -> {}, problems),
                problems)
            .orElseThrow(() -> new IllegalArgumentException(problems.report()));
    return new Configuration(Configuration.hash(routes), files, tocsin.settings(), "");
  }

  /// The same for a member that notifies nobody itself.
  static Configuration configuration(String own, String rules) {
    return configuration(ONE_RECEIVER, own, rules);
  }

  MemberSettings settings(Path directory, List<String> peers) {
    var pipeline = PipelineSettings.defaults();
    Engine.Limits limits = Engine.Limits.SERVER;
    return new MemberSettings(
        directory,
        EXTERNAL_URL,
        new MemberSettings.Cluster(peers, Duration.ofMinutes(1)),
        store.apply(directory.resolve("samples")),
        new MemberSettings.Ingestion(
            replication,
            new HaSettings("", pairLabels, Duration.ofSeconds(30)),
            false,
            MemberSettings.OtlpMode.OFF),
        new MemberSettings.Query(
            lookback,
            limits.timeout(),
            limits.maxConcurrency(),
            limits.maxWaiting(),
            limits.maxSeries(),
            limits.maxSamples(),
            Set.of()),
        new PipelineSettings(
            pipeline.retention(),
            pipeline.keepResolved(),
            pipeline.startDelay(),
            peerTimeout,
            alertLimits,
            pipeline.maxGroups(),
            pipeline.maxSilences(),
            pipeline.maxSilenceBytes()),
        false,
        hasTenants);
  }
}
