package tocsin.server.member;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import tocsin.alert.Alert;
import tocsin.alertmanagers.Alertmanagers;
import tocsin.config.settings.PerSource;
import tocsin.mesh.wire.Lane;
import tocsin.problem.Absence;
import tocsin.problem.Absences;
import tocsin.problem.Detector;
import tocsin.problem.ListedProblem;
import tocsin.problem.detect.AlarmOutlet;
import tocsin.rules.RuleGroupSpec;
import tocsin.server.configs.ConfigService;
import tocsin.server.explain.RuleChangeRecorder;
import tocsin.server.explain.path.RoutingChanges;
import tocsin.server.member.alerts.OnCallPart;
import tocsin.server.member.alerts.PipelinePart;
import tocsin.server.member.alerts.SilencesPart;
import tocsin.server.member.cluster.MeshPart;
import tocsin.server.member.configuration.ActiveConfiguration;
import tocsin.server.member.configuration.Configuration;
import tocsin.server.member.configuration.StoredConfigsPart;
import tocsin.server.member.configuration.TeamUpdates;
import tocsin.server.member.environment.Environment;
import tocsin.server.member.environment.MemberSettings;
import tocsin.server.member.environment.StartException;
import tocsin.server.member.environment.Work;
import tocsin.server.member.health.MemberHealth;
import tocsin.server.member.memory.MemoryPart;
import tocsin.server.member.problems.ProblemsPart;
import tocsin.server.member.rules.RoutedStorages;
import tocsin.server.member.rules.RuleAlertSink;
import tocsin.server.member.rules.RuleWindows;
import tocsin.server.member.rules.RulesPart;
import tocsin.server.member.samples.QueryPart;
import tocsin.server.member.samples.SampleIngestion;
import tocsin.server.member.samples.StorePart;
import tocsin.server.member.sources.SourcesPart;

/// One member of a cluster: its store, rules, pipeline and replicated maps. It creates no thread or
/// socket and reads no clock of its own, so the server and the simulation run the same code.
///
/// [#open] recovers the member's state, and from then on it accepts alerts and samples. After
/// [#start], it waits for the state of its peers, and then evaluates rules and sends notifications.
/// The environment closes its components. Methods may block, and are thread-safe.
public final class Member {
  /// The shortest time between two searches for sources.
  private static final Duration SOURCE_SEARCH = Duration.ofSeconds(5);

  /// The pause after a search grows by this many times its duration, up to a minute.
  private static final int SEARCH_PAUSE = 50;

  private final MemberSettings settings;
  private final Environment environment;
  private final ActiveConfiguration config;
  private final StorePart store;
  private final MeshPart mesh;
  private final SampleIngestion ingestion;
  private final QueryPart queries;
  private final ConfigService stored;
  private final PipelinePart pipeline;
  private final SilencesPart silences;
  private final OnCallPart onCall;
  private final RulesPart rules;
  private final RuleWindows windows;
  private final MemberHealth health;
  private final MemoryPart memory;
  private final TeamsPart teams;
  private final AlarmOutlet alarms;
  private final ProblemsPart problems;
  private final RuleChangeRecorder changes;
  private final RoutingChanges routingChanges;

  /// Serializes changes of configuration and the end of start-up.
  private final ReentrantLock applying = new ReentrantLock();

  private Runnable rulesLoaded = () -> {};
  private volatile boolean running;
  private final SourcesPart sources;
  private List<RuleGroupSpec> evaluated = List.of();
  private boolean searching;

  private Member(MemberSettings settings, Environment environment, ActiveConfiguration config)
      throws StartException, InterruptedException {
    this.settings = settings;
    this.environment = environment;
    this.config = config;
    store = StorePart.open(settings.store(), environment);
    mesh = MeshPart.open(settings, environment);
    ingestion = new SampleIngestion(settings, config::settings, store, mesh, environment);
    queries = new QueryPart(settings.query(), config::settings, environment);
    stored = StoredConfigsPart.open(mesh, config.teams(), environment);
    // The pipeline must recover with the routes of all teams, or their groups would be lost.
    Configuration first = config.updateTeams();
    pipeline = PipelinePart.open(settings, first, mesh, environment);
    ingestion.recordRejectionsIn(pipeline.history());
    changes = new RuleChangeRecorder(pipeline.history()::add, environment.clock());
    routingChanges = new RoutingChanges(pipeline.history()::add, environment.clock());
    recordRouting(first);
    stored.onRefusal(changes::refused);
    silences =
        SilencesPart.open(pipeline, mesh, settings.externalUrl(), config.settings().silences());
    onCall = OnCallPart.open(pipeline, mesh, settings.externalUrl(), first.onCall(), environment);
    var alerts =
        new RuleAlertSink(pipeline, config::settings, environment.outputs(), this::sendAlarm);
    Absences absences = ProblemsPart.absences(config, pipeline, mesh);
    alarms = ProblemsPart.outlet(config, pipeline, alerts, absences, settings, environment);
    var storages =
        new RoutedStorages(
            store, queries, config::settings, settings.externalUrl(), environment.clock());

    rules =
        RulesPart.open(
            new RulesPart.Joined(storages, mesh, alerts, ingestion),
            config.settings(),
            settings.externalUrl(),
            environment);
    windows = new RuleWindows(store.store().retention(), queries, storages);
    health =
        new MemberHealth(mesh, store.store(), rules, config.teams(), pipeline.modes(), environment);
    if (!settings.shadowMode()) {
      mesh.channel(Alertmanagers.RELAY_CAPABILITY, Lane.BULK)
          .ifPresent(environment.outputs()::relayAlertsThrough);
    }
    sources =
        new SourcesPart(
            new SourcesPart.Joined(store, mesh, ingestion, pipeline, rules, alerts, absences),
            settings,
            environment);
    memory = MemoryPart.start(store.store(), mesh.self(), alerts, environment);
    teams = TeamsPart.open(config, store.store(), pipeline, rules, environment.clock());
    problems =
        new ProblemsPart(
            new ProblemsPart.Joined(
                config,
                store,
                mesh,
                ingestion,
                pipeline,
                onCall,
                rules,
                sources,
                teams.quotas(),
                health,
                absences),
            alarms,
            settings,
            environment);
  }

  private void sendAlarm(Alert alarm) {
    alarms.send(alarm);
  }

  /// Opens a member. Its components are registered with the environment, even if this fails.
  public static Member open(
      MemberSettings settings, Environment environment, ActiveConfiguration config)
      throws StartException, InterruptedException {
    return new Member(settings, environment, config);
  }

  /// Blocks for up to five seconds, until the peers fetch this member's samples. Call it before
  /// clients can connect. A peer's rule would otherwise see a scrape without the part that went
  /// here.
  public void awaitPeers() throws InterruptedException {
    mesh.awaitPeers(ingestion::isFollowed);
  }

  /// Begins to evaluate and to notify, in the background, once the peers' state has arrived.
  ///
  /// @param storages the external storages of the first configuration, by name
  /// @param listener is called whenever rules have been loaded
  public void start(Map<String, RoutedStorages.Served> storages, Runnable listener) {
    start(storages, listener, List.of(), _ -> {});
  }

  /// The same, with detectors for the problems of the process around the member.
  public void start(
      Map<String, RoutedStorages.Served> storages,
      Runnable listener,
      List<Detector> detectors,
      MeshPart.Preparation preparation) {
    problems.watch(Stream.concat(Stream.of(windows), detectors.stream()).toList());
    exclusively(() -> {
      rulesLoaded = listener;
      rules.storages().use(config.settings().storages(), storages);
    });
    Executor background = environment.executor("configuration", Work.CONFIGURATION);
    var updates = new TeamUpdates(background, environment, () -> exclusively(this::updateTeams));
    config.teams().onChange(updates::schedule);
    background.execute(() -> {
      try {
        mesh.awaitSettled(preparation);
      } catch (InterruptedException _) {
        return; // the member is stopping
      }
      ingestion.membershipSettled();
      exclusively(this::run);
    });
  }

  private void run() {
    updateTeams();
    silences.start();
    pipeline.start();
    onCall.start();
    running = true;
    load(config.current());
    sources.start();
    health.start();
    problems.start();
  }

  /// Replaces the server's configuration. The caller has done everything that can fail.
  ///
  /// @param storages its external storages, by name
  public void apply(Configuration files, Map<String, RoutedStorages.Served> storages) {
    exclusively(() -> {
      rules.storages().use(files.settings().storages(), storages);
      Configuration merged = config.use(files);
      recordRouting(merged);
      pipeline.use(merged);
      onCall.use(merged.onCall());
      silences.use(merged.settings().silences());
      load(merged);
    });
  }

  /// Applies the newest rules and routes of teams. Parts whose input is the same are left alone.
  private void updateTeams() {
    Configuration before = config.current();
    Configuration after = config.updateTeams();
    boolean rerouted = !after.routesLike(before);
    if (rerouted) {
      recordRouting(after);
      pipeline.use(after);
      onCall.use(after.onCall());
    }
    if (rerouted || !after.rules().equals(before.rules())) {
      load(after);
    } else if (running) {
      windows.apply(config.teams().isComplete());
    }
  }

  /// Comes before the pipeline's change, which can notify at once.
  private void recordRouting(Configuration next) {
    routingChanges.loaded(
        next.routing().pipeline(), next.reach(), config.teams().inForce().fragments());
  }

  private void load(Configuration configuration) {
    if (running) {
      pipeline.useEventSenders(configuration);
      sources.reloaded(config.teamLabel());
      evaluated = sources.expand(configuration);
      rules.use(configuration, evaluated);
      windows.loaded(configuration);
      windows.apply(config.teams().isComplete());
      changes.loaded(
          configuration.rules(),
          group -> stored.lastChange(group).orElse("a change to " + group.file()));
      rulesLoaded.run();
      if (!searching && !PerSource.split(configuration.settings().perSource()).isEmpty()) {
        searching = true;
        environment.executor("sources", Work.CONFIGURATION).execute(this::followSources);
      }
    }
  }

  private void followSources() {
    Duration pause = SOURCE_SEARCH;
    try {
      while (true) {
        environment.sleep(pause);
        long began = environment.monotonicNanos();
        exclusively(this::updateSources);
        pause = SOURCE_SEARCH.plusNanos(SEARCH_PAUSE * (environment.monotonicNanos() - began));
        pause = pause.toMinutes() > 0 ? Duration.ofMinutes(1) : pause;
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void updateSources() {
    try {
      List<RuleGroupSpec> groups = sources.expand(config.current());
      if (!groups.equals(evaluated)) {
        rules.use(config.current(), groups);
        evaluated = groups;
      }
    } catch (RuntimeException e) {
      LoggerFactory.getLogger(Member.class)
          .atError()
          .setCause(e)
          .log("Updating the sources of rules failed; it will be tried again");
    }
  }

  private void exclusively(Runnable change) {
    applying.lock();
    try {
      change.run();
    } finally {
      applying.unlock();
    }
  }

  /// Whether the member has stopped waiting for its peers, and evaluates and notifies.
  public boolean isRunning() {
    return running;
  }

  /// The time that this member uses, which may be its peers' and not the system's.
  public InstantSource clock() {
    return environment.clock();
  }

  /// Ends the alarm about something that is gone on purpose, on all members.
  public CompletableFuture<Void> retire(Absence absence, String author) {
    return problems.retire(absence, author);
  }

  public MemberSettings settings() {
    return settings;
  }

  public Environment environment() {
    return environment;
  }

  public SourcesPart sources() {
    return sources;
  }

  public ActiveConfiguration config() {
    return config;
  }

  public StorePart store() {
    return store;
  }

  public MeshPart mesh() {
    return mesh;
  }

  public SampleIngestion ingestion() {
    return ingestion;
  }

  public QueryPart queries() {
    return queries;
  }

  /// The rules and routes that are stored in the cluster.
  public ConfigService storedConfigs() {
    return stored;
  }

  public PipelinePart pipeline() {
    return pipeline;
  }

  public SilencesPart silences() {
    return silences;
  }

  public OnCallPart onCall() {
    return onCall;
  }

  public RulesPart rules() {
    return rules;
  }

  public MemberHealth health() {
    return health;
  }

  public MemoryPart memory() {
    return memory;
  }

  /// What is wrong now.
  public List<ListedProblem> problems() {
    return problems.current();
  }

  /// Notes that a post of alerts was refused as a whole, with a status such as `401
  /// (Unauthorized)`.
  public void postRefused(String address, String status) {
    problems.postRefused(address, status);
  }

  public TeamsPart teams() {
    return teams;
  }
}
