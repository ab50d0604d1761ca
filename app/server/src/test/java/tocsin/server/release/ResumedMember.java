package tocsin.server.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntPredicate;
import tocsin.alert.Alert;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.config.settings.Settings;
import tocsin.durable.DurableLog;
import tocsin.history.MemoryHistory;
import tocsin.http.Destinations;
import tocsin.http.Network;
import tocsin.labels.Labels;
import tocsin.labels.MatcherParser;
import tocsin.mesh.Mesh;
import tocsin.mesh.MeshTiming;
import tocsin.notify.Integration;
import tocsin.notify.Notification;
import tocsin.notify.Notifier;
import tocsin.notify.Peers;
import tocsin.notify.Receiver;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.oncall.BuiltInAlerts;
import tocsin.oncall.Calendars;
import tocsin.oncall.Heartbeats;
import tocsin.oncall.OnCallConfig;
import tocsin.oncall.OnCallHost;
import tocsin.oncall.OnCallMetrics;
import tocsin.oncall.ScheduleNotices;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.PipelineConfig;
import tocsin.pipeline.PipelineSettings;
import tocsin.problem.ProblemSettings;
import tocsin.problem.detect.AlarmOutlet;
import tocsin.problem.detect.ProblemMonitor;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineMetrics;
import tocsin.promql.eval.EngineOptions;
import tocsin.promql.eval.Result;
import tocsin.promql.source.SourceException;
import tocsin.receipt.FollowUp;
import tocsin.rules.AlertChanges;
import tocsin.rules.AlertSink;
import tocsin.rules.GroupOwnership;
import tocsin.rules.RuleDependencies;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleMetrics;
import tocsin.rules.RuleSettings;
import tocsin.rules.SampleSink;
import tocsin.rules.promql.EmbeddedStoreExpressions;
import tocsin.rules.schedule.RuleManager;
import tocsin.server.member.alerts.OnCallPart;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.StoreSettings;
import tocsin.testkit.MemoryLog;
import tocsin.testkit.SimLoop;
import tocsin.yaml.Problems;

/// The store, the rules, the pipeline and the schedules of a member that continues from a fixture,
/// in virtual time and at the fixture's own date. It uses only the released types of rules, so it
/// does not change with their internal state.
final class ResumedMember implements AutoCloseable {
  private static final String URL = "http://tocsin.example";

  /// Nothing connects to it.
  private static final String MOCK = "http://127.0.0.1";

  private final PrometheusRegistry registry = new PrometheusRegistry();
  private final List<Notification> notifications = new ArrayList<>();
  private final SimLoop loop;
  private final LocalStore store;
  private final Mesh mesh;
  private final DataFixture fixture;
  private final AlertPipeline pipeline;
  private final Map<String, FollowUp.Result> outcomes = new HashMap<>();

  /// Takes the texts of `alertmanager.yml`, `tocsin.yml` and `rules.yml`.
  ResumedMember(
      String name,
      DataFixture fixture,
      Duration downtime,
      String alertmanager,
      String tocsin,
      String rules)
      throws IOException {
    Path data = fixture.data();
    var problems = new Problems();
    Settings own = Settings.read(Path.of("tocsin.yml"), tocsin.replace("MOCK", MOCK), problems);
    assertThat(problems.isEmpty()).as(problems::report).isTrue();
    this.fixture = fixture;
    this.loop = new SimLoop(fixture.stopped().plus(downtime).truncatedTo(ChronoUnit.SECONDS));
    this.store =
        LocalStore.open(
            StoreSettings.of(data.resolve("samples")).withLateWindow(Duration.ofHours(4)),
            registry,
            new Random(1));
    this.mesh =
        new Mesh(
            new StoredMap.NoPeers(name, List.of()),
            map -> copyOfLog(data.resolve("state").resolve(map)),
            MeshTiming.defaults(),
            registry,
            Optional.empty());
    this.pipeline =
        new AlertPipeline(
            new AlertPipeline.Dependencies(
                loop,
                Runnable::run,
                mesh,
                Peers.alone(name),
                new MemoryHistory(0),
                () -> "unused",
                new Random(1)),
            PipelineSettings.defaults(),
            captured(alertmanager.replace("MOCK", MOCK))
                .with(own.outgoing().terms())
                .withTenants("namespace"),
            registry);
    startOnCall(Peers.alone(name), own.onCall(), own.problems());
    pipeline.open();
    startRules(name, rules, new Sink(pipeline, loop));
  }

  /// No fetch ever finishes, so only the stored calendars have shifts.
  private void startOnCall(Peers peers, OnCallConfig config, ProblemSettings problems) {
    OnCallHost host = pipeline.onCallHost();
    host.use(config);
    pipeline.use(pipeline.config());
    BuiltInAlerts notices = host.notices(URL);
    var metrics = new OnCallMetrics(registry, host.rosters(), loop::now);
    var calendars =
        new Calendars(
            mesh,
            loop,
            peers,
            host.rosters(),
            (_, _, _, _) -> {
              throw new AssertionError("no fetch runs");
            },
            _ -> {},
            metrics);
    var part =
        new OnCallPart(
            loop,
            new Heartbeats(mesh, loop, peers, notices, metrics),
            calendars,
            new ScheduleNotices(mesh, loop, host.rosters(), calendars::problems, notices));
    part.heartbeats().use(config.heartbeats());
    calendars.use(config.schedules());
    part.start();
    new ProblemMonitor(
            new AlarmOutlet(
                new ProblemMonitor.Dependencies(loop, pipeline, host, peers, URL),
                () -> ProblemMonitor.Config.of(problems)),
            registry)
        .start();
  }

  private void startRules(String name, String text, AlertSink alerts) {
    var engine =
        new Engine(store, EngineOptions.SERVER, Engine.Limits.SERVER, new EngineMetrics(registry));
    var manager =
        RuleManager.open(
            new RuleDependencies(
                loop,
                loop,
                mesh,
                new EmbeddedStoreExpressions(engine, engine::lookback),
                store.own(loop::now),
                alerts,
                (template, _) -> template,
                new Alone(name),
                new RuleMetrics(registry)),
            RuleSettings.defaults(URL));
    loop.settle();
    var problems = new Problems();
    var updated = manager.join().update(RuleFile.read("rules.yml", text, _ -> {}, problems));
    loop.settle();
    assertThat(problems.isEmpty()).as(problems::report).isTrue();
    assertThat(updated).isCompleted();
  }

  /// The configuration, with each notifier replaced by one that records and accepts.
  private PipelineConfig captured(String text) {
    var network =
        Network.neverUsed(
            new Network.Rules(
                Destinations.DEFAULT, Network.Limits.DEFAULT, "test", Map.of(), loop::now));
    PipelineConfig config =
        new AlertmanagerFile(new MatcherParser(MatcherParser.Mode.FALLBACK, "config"), URL, network)
            .read(Path.of("alertmanager.yml"), text, new Problems())
            .orElseThrow()
            .pipeline();
    return config.withReceivers(config.receivers().stream().map(this::captured).toList());
  }

  private Receiver captured(Receiver receiver) {
    return new Receiver(
        receiver.name(),
        receiver.labels(),
        receiver.integrations().stream()
            .map(each ->
                new Integration(
                    each.name(), each.index(), each.sendResolved(), false, 0, new Provider()))
            .toList());
  }

  /// Runs until a second. The senders deliver what the store lacks, and are punctual afterwards.
  ///
  /// @param loads when each metric is 1
  void run(Map<String, IntPredicate> loads, int until) throws SourceException {
    var senders = new TreeMap<>(loads);
    for (var sender : senders.entrySet()) {
      int stored = ReleasedDataTest.samples(store, sender.getKey(), fixture.origin()).size();
      for (int second = stored; second < fixture.second(loop.now()); second++) {
        write(sender.getKey(), sender.getValue(), second);
      }
    }
    while (fixture.second(loop.now()) < until) {
      senders.forEach((metric, load) -> write(metric, load, fixture.second(loop.now())));
      loop.advance(Duration.ofSeconds(1));
    }
  }

  private void write(String metric, IntPredicate load, int second) {
    var sample =
        new SampleSink.Sample(
            Labels.of(Labels.METRIC_NAME, metric),
            fixture.origin().plusSeconds(second).toEpochMilli(),
            load.test(second) ? 1 : 0);
    assertThat(store.append(List.of(sample))).isEmpty();
  }

  /// Sets what the provider of a call or message reports when it is polled.
  void report(String id, FollowUp.Result outcome) {
    outcomes.put(id, outcome);
  }

  /// The notifications of a rule's alert, with the times of their incidents.
  List<String> pages(String name) {
    var pages = new ArrayList<String>();
    for (Notification notification : notifications) {
      for (Alert alert : notification.alerts()) {
        if (alert.name().equals(name)) {
          pages.add(
              alert.isResolved(notification.now())
                  ? "resolved " + fixture.span(alert.startsAt(), alert.endsAt())
                  : "firing from " + fixture.evaluation(alert.startsAt()));
        }
      }
    }
    return pages;
  }

  /// Makes a change on the pipeline's loop, which must complete within a second.
  void apply(Function<AlertPipeline, CompletableFuture<?>> change) {
    var results = new ArrayList<CompletableFuture<?>>();
    loop.execute(() -> results.add(change.apply(pipeline)));
    loop.advance(Duration.ofSeconds(1));
    assertThat(results).hasSize(1);
    assertThat(results.getFirst()).isCompleted();
  }

  Instant now() {
    return loop.now();
  }

  AlertPipeline pipeline() {
    return pipeline;
  }

  LocalStore store() {
    return store;
  }

  /// What the receivers have got since the start.
  List<Notification> notifications() {
    return notifications;
  }

  @Override
  public void close() throws IOException {
    mesh.close();
    store.close();
  }

  private final class Provider implements Notifier, FollowUp {
    @Override
    public SendResult send(SendRequest request) {
      notifications.add(request.notification());
      return new SendResult.Delivered(Map.of(), "");
    }

    @Override
    public Optional<FollowUp> followUp() {
      return Optional.of(this);
    }

    @Override
    public Duration lifetime() {
      return Duration.ofMinutes(15);
    }

    @Override
    public Result poll(String id) {
      return outcomes.getOrDefault(id, new Pending());
    }
  }

  private record Sink(AlertPipeline pipeline, SimLoop loop) implements AlertSink {
    @Override
    public void accept(List<Alert> alerts) {
      loop.execute(() -> {
        var _ = pipeline.putFromRules(alerts);
      });
    }

    @Override
    public void acceptMissed(List<Alert> incidents) {
      loop.execute(() -> {
        var _ = pipeline.putMissed(incidents);
      });
    }

    @Override
    public void acceptChanges(AlertChanges changes) {
      loop.execute(() -> {
        pipeline.rewound(changes.rewound());
        pipeline.hold(changes.held());
        pipeline.foundLate(changes.foundLate());
      });
      acceptMissed(changes.overtaken());
      AlertSink.super.acceptChanges(changes);
    }
  }

  private record Alone(String self) implements GroupOwnership {
    @Override
    public List<String> order(String group) {
      return List.of(self);
    }
  }

  private static MemoryLog copyOfLog(Path folder) throws IOException {
    var records = new ArrayList<byte[]>();
    if (Files.exists(folder)) {
      assertThat(DurableLog.read(folder, records::add)).as("corrupt bytes").isZero();
    }
    var log = new MemoryLog(Integer.MAX_VALUE);
    log.compact(records);
    return log;
  }
}
