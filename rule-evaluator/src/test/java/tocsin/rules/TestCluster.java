package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongToDoubleFunction;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tocsin.alert.Alert;
import tocsin.cluster.RendezvousHash;
import tocsin.labels.Labels;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryPool;
import tocsin.memory.MemoryUse;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineMetrics;
import tocsin.promql.eval.EngineOptions;
import tocsin.rules.SampleSink.Refused;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.promql.EmbeddedStoreExpressions;
import tocsin.rules.schedule.RuleManager;
import tocsin.testkit.PeerNetwork;
import tocsin.testkit.SimLoop;
import tocsin.testkit.Skewed;
import tocsin.yaml.Problems;

/// Members with the real query engine and a store each, in virtual time. Groups run every 15 s.
final class TestCluster {
  final SimLoop loop = new SimLoop();
  final PeerNetwork network = new PeerNetwork(loop, Duration.ofMillis(5));
  final List<Alert> sent = new ArrayList<>();
  final List<Alert> overtaken = new ArrayList<>();
  final List<Alert> foundLate = new ArrayList<>();
  final List<Alert> rewound = new ArrayList<>();
  final Pager pager = new Pager(loop);
  RuleSettings.Operation operation = RuleSettings.Operation.DEFAULT;

  /// How long each query or write takes.
  Supplier<Duration> pace = () -> Duration.ZERO;

  Duration tolerance = Duration.ofMinutes(5);
  MemoryBudget budget = MemoryBudget.unlimited();
  MemoryPool caches = MemoryBudget.unlimited().pool(MemoryUse.CACHES);
  private final Instant start = loop.now();
  private final Map<String, PushedStore> stores = new TreeMap<>();
  private final Map<String, List<Runnable>> undelivered = new TreeMap<>();

  final class Member implements GroupOwnership, SampleSink, AlertSink {
    final PrometheusRegistry registry = new PrometheusRegistry();
    final List<Sample> written = new ArrayList<>();
    final List<Alert> sentHere = new ArrayList<>();
    final RuleManager manager;
    long coverage = SampleCoverage.ALL;
    boolean informed = true;
    private final String name;
    private final Skewed process = new Skewed(loop, Duration.ZERO);

    private Member(String name) {
      this.name = name;
      PushedStore store = store(name);
      var engine =
          new Engine(
              store,
              EngineOptions.SERVER,
              Engine.Limits.SERVER.withMemory(Engine.Limits.SERVER.evaluations(), caches),
              new EngineMetrics(registry));
      manager =
          await(
              RuleManager.open(
                  new RuleDependencies(
                      process,
                      task -> process.after(pace.get(), task),
                      network.start(name),
                      new EmbeddedStoreExpressions(engine, () -> tolerance),
                      this,
                      this,
                      (text, _) -> text,
                      this,
                      new RuleMetrics(registry)),
                  new RuleSettings(
                      Duration.ofSeconds(15),
                      Duration.ZERO,
                      Duration.ofMinutes(1),
                      "http://tocsin",
                      Labels.EMPTY,
                      operation),
                  () -> coverage,
                  budget));
      loop.advance(Duration.ofMillis(20));
    }

    @Override
    public void accept(List<Alert> alerts) {
      sent.addAll(alerts);
      sentHere.addAll(alerts);
      pager.accept(alerts);
    }

    /// As in the pipeline, the firing version is valid from now, however old the evaluation is.
    @Override
    public void acceptMissed(List<Alert> incidents) {
      for (Alert incident : incidents) {
        accept(
            List.of(
                incident
                    .endingAt(loop.now().plusSeconds(60))
                    .heardAt(incident.updatedAt().minusMillis(1))));
        accept(List.of(incident));
      }
    }

    @Override
    public void acceptChanges(AlertChanges changes) {
      overtaken.addAll(changes.overtaken());
      foundLate.addAll(changes.foundLate());
      rewound.addAll(changes.rewound());
      AlertSink.super.acceptChanges(changes);
    }

    @Override
    public List<Refused> append(List<Sample> samples) {
      written.addAll(samples);
      samples.forEach(store(name)::append);
      replicate(samples, false);
      return List.of();
    }

    @Override
    public List<Refused> replace(List<Sample> samples) {
      samples.forEach(store(name)::replace);
      replicate(samples, true);
      return List.of();
    }

    /// Every member records for itself, but only the owner writes the series of alerts.
    private void replicate(List<Sample> samples, boolean correction) {
      for (Sample sample : samples) {
        if (sample.labels().get(Labels.METRIC_NAME).startsWith("ALERTS")) {
          stores.forEach((peer, store) -> {
            if (!peer.equals(name)) {
              deliver(
                  undelivered.containsKey(name) ? name : peer,
                  () -> store.fromPeer(sample, correction));
            }
          });
        }
      }
    }

    @Override
    public boolean isInMajority() {
      return 2 * network.seenBy(name).size() > network.size();
    }

    @Override
    public String self() {
      return name;
    }

    @Override
    public List<String> order(String group) {
      return RendezvousHash.order(network.seenBy(name), name, group);
    }

    @Override
    public boolean isInformed() {
      return informed;
    }

    @Override
    public void watch(Runnable listener) {
      network.watch(listener);
    }

    Member load(String file, String yaml) {
      var problems = new Problems();
      List<RuleGroupSpec> groups = RuleFile.read(file, yaml, _ -> {}, problems);
      assertThat(problems.report()).isEmpty();
      await(manager.update(groups));
      return this;
    }

    void kill() {
      process.die();
      network.crash(name);
      store(name).reopen();
    }

    List<RuleGroupView> groups() {
      return await(manager.groups());
    }

    List<String> owners() {
      return groups().stream().map(group -> group.owner().orElseThrow().member()).toList();
    }

    Map<Labels, AlertState> alerts() {
      return groups().stream()
          .flatMap(group -> group.rules().stream())
          .flatMap(rule -> rule.alerts().stream())
          .collect(Collectors.toMap(RuleAlert::labels, alert -> alert.state().orElseThrow()));
    }

    /// The sum of a gauge or counter over all its labels.
    double metric(String metric) {
      return registry.scrape(metric::equals).get(0).getDataPoints().stream()
          .mapToDouble(point ->
              point instanceof CounterSnapshot.CounterDataPointSnapshot counter
                  ? counter.getValue()
                  : ((GaugeSnapshot.GaugeDataPointSnapshot) point).getValue())
          .sum();
    }
  }

  Member start(String name) {
    return new Member(name);
  }

  /// Stops a member, and leaves its maps and samples to another name, as a restore does.
  void moveData(Member from, String to) {
    start(to).kill();
    from.kill();
    stores.put(to, stores.remove(from.name));
  }

  PushedStore store(String name) {
    return stores.computeIfAbsent(name, _ -> new PushedStore());
  }

  /// Delivers one request of a sender to every member.
  void push(List<Sample> samples) {
    stores.forEach((name, store) -> deliver(name, () -> store.push(samples)));
  }

  private void deliver(String name, Runnable delivery) {
    if (undelivered.containsKey(name)) {
      undelivered.get(name).add(delivery);
    } else {
      delivery.run();
    }
  }

  /// Separates a member from its peers and from all senders.
  void cutOff(String name) {
    network.cutOff(name, true);
    undelivered.putIfAbsent(name, new ArrayList<>());
  }

  /// Reconnects a member. The samples that it missed follow a second later.
  void heal(String name) {
    network.cutOff(name, false);
    loop.after(Duration.ofSeconds(1), () -> undelivered.remove(name).forEach(Runnable::run));
  }

  <T> T await(CompletableFuture<T> future) {
    loop.settle();
    return future.resultNow();
  }

  void pass(long seconds) {
    loop.advance(Duration.ofSeconds(seconds));
  }

  /// Scrapes a series every 15 s for 20 minutes. Both functions take the scrape time in seconds.
  ///
  /// @param arrival when the sample reaches the members' stores
  void scrape(Labels series, LongToDoubleFunction value, LongUnaryOperator arrival) {
    for (long second = 0; second < 1200; second += 15) {
      var sample =
          new Sample(series, start.plusSeconds(second).toEpochMilli(), value.applyAsDouble(second));
      loop.after(
          Duration.between(loop.now(), start.plusSeconds(arrival.applyAsLong(second))),
          () -> push(List.of(sample)));
    }
  }

  /// The distinct firings and resolutions that were sent, with their times.
  Set<String> events() {
    return sent.stream()
        .map(alert ->
            alert.labels()
                + " fired "
                + alert.startsAt()
                + (alert.isResolved(alert.updatedAt()) ? " resolved " + alert.endsAt() : ""))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
