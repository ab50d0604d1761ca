package tocsin.storage.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.cluster.PeerChannel;
import tocsin.labels.Labels;
import tocsin.memory.MemoryBudget;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineMetrics;
import tocsin.promql.eval.EngineOptions;
import tocsin.promql.eval.Prepared;
import tocsin.promql.eval.Result;
import tocsin.promql.value.StaleMarker;
import tocsin.storage.codec.ProtoOut;
import tocsin.storage.codec.SeriesProto;
import tocsin.storage.ingest.IngestMetrics;
import tocsin.storage.ingest.Metadata;
import tocsin.storage.ingest.RemoteWriteReceiver;
import tocsin.storage.ingest.WriteOutcome;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.StoreSettings;
import tocsin.testkit.PeerNetwork;
import tocsin.testkit.SimLoop;

/// Replicas without a flag, on two members. One store stands for their replicated ones.
final class DefaultReplicasTest {
  private static final int INTERVAL = 15;

  private final SimLoop loop = new SimLoop(Instant.parse("2026-01-01T00:00:00Z"));
  private final PeerNetwork network = new PeerNetwork(loop, Duration.ofMillis(5));
  private final Map<String, Function<byte[], CompletableFuture<byte[]>>> handlers = new HashMap<>();
  private HaSettings settings =
      new HaSettings("", List.of("cluster", "prometheus"), Duration.ofSeconds(30));
  private boolean upgraded = true;
  private boolean met = true;
  private LocalStore store;
  private Engine engine;
  private RemoteWriteReceiver a;
  private RemoteWriteReceiver b;

  @BeforeEach
  void open(@TempDir Path folder) throws IOException {
    store = LocalStore.open(StoreSettings.of(folder), new PrometheusRegistry(), new Random(1));
    engine =
        new Engine(
            store,
            EngineOptions.SCRIPTS,
            Engine.Limits.SERVER,
            new EngineMetrics(new PrometheusRegistry()));
    startBoth();
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  private void startBoth() {
    a = start("a", "b");
    b = start("b", "a");
  }

  private RemoteWriteReceiver start(String member, String peer) {
    var registry = new PrometheusRegistry();
    var peers = new HaTracker.Peers(Optional.of(new Channel(member, peer)), () -> met && upgraded);
    var tracker =
        new HaTracker(settings, network.start(member), peers, loop, store::append, registry);
    store.joinReplicas(settings.defaultLabels(), tracker::usesDefaultLabels);
    return new RemoteWriteReceiver(
            store, loop::now, new IngestMetrics(registry), new Metadata(MemoryBudget.unlimited()))
        .withHaTracker(tracker);
  }

  private final class Channel implements PeerChannel {
    private final String self;
    private final String peer;

    Channel(String self, String peer) {
      this.self = self;
      this.peer = peer;
    }

    @Override
    public Set<String> peers() {
      return Set.of(peer);
    }

    @Override
    public CompletableFuture<byte[]> request(String to, byte[] content, Duration timeout) {
      return handlers.get(to).apply(content);
    }

    @Override
    public void serve(Function<byte[], CompletableFuture<byte[]>> handler) {
      handlers.put(self, handler);
    }
  }

  private static Labels replica(String name, String... others) {
    return Labels.of(others).with("prometheus", "main").with("prometheus_replica", name);
  }

  private long now() {
    return loop.now().toEpochMilli();
  }

  private void send(RemoteWriteReceiver to, Labels labels, String name, long at, double value) {
    var pairs = new ArrayList<String>();
    labels.with("__name__", name).forEachLabel((k, v) -> pairs.addAll(List.of(k, v)));
    var series = SeriesProto.series(pairs.toArray(String[]::new));
    SeriesProto.addSample(series, at, value);
    assertThat(to.writeV1(new ProtoOut(128).message(1, series).toBytes()))
        .isEqualTo(new WriteOutcome.Written(1, 0, 0));
  }

  private static Labels target(Labels sender, String instance) {
    return sender.with("job", "web").with("instance", instance);
  }

  /// Sends a counter that rises by 1 a second, and then `up`. Takes a second.
  private void scrape(RemoteWriteReceiver to, Labels sender, String... instances) {
    for (String instance : instances) {
      send(to, target(sender, instance), "requests_total", now(), now() / 1000.0);
      send(to, target(sender, instance), "up", now(), 1);
    }
    loop.advance(Duration.ofSeconds(1));
  }

  private void rounds(int count, Runnable round) {
    for (int i = 0; i < count; i++) {
      Instant next = loop.now().plusSeconds(INTERVAL);
      round.run();
      loop.advance(Duration.between(loop.now(), next));
    }
  }

  private static List<Result.Sample> samples(Result result) {
    return ((Result.Value.Vector) result.value()).samples();
  }

  private List<Result.Sample> query(String text) {
    return samples(engine.instant(text, now(), Engine.QueryOptions.none()));
  }

  private List<Double> values(String text) {
    return query(text).stream().map(Result.Sample::value).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"prometheus_replica", "__replica__"})
  void aPairCountsOnceAlsoIfEachReplicaWritesToAnotherMember(String label) {
    rounds(
        12,
        () -> {
          for (int i = 0; i < 2; i++) {
            Labels sender = Labels.of(label, "r" + i);
            RemoteWriteReceiver to = i == 0 ? a : b;
            send(to, sender, "job:load:sum", now(), i);
            send(to, target(sender, "federated"), "load", now(), i);
            scrape(to, sender, "web-1", "web-2");
          }
        });
    assertThat(store.headValues(label)).isEmpty();
    assertThat(values("sum(up)")).containsExactly(2.0);
    assertThat(values("count_over_time(requests_total[61s])")).containsExactly(4.0, 4.0);
    assertThat(values("max_over_time(job:load:sum[1m])")).containsExactly(0.0);
    assertThat(values("max_over_time(load[1m])")).containsExactly(0.0);
  }

  @Test
  void agentsLoseNoSampleOfTheirOwnTargets() {
    rounds(
        8,
        () -> {
          scrape(a, replica("x"), "shared", "node-x");
          scrape(b, replica("y"), "shared", "node-y");
          scrape(a, replica("z"), "shared", "node-z");
        });
    assertThat(values("count_over_time({instance=~'node.*', __name__='requests_total'}[1h])"))
        .containsExactly(8.0, 8.0, 8.0);
    assertThat(values("count_over_time(up{instance='shared'}[61s])")).containsExactly(4.0);
  }

  @Test
  void pairsThatDifferInAnyLabelLoseNoSampleAlsoWithTheSameNamesAndTargets() {
    rounds(
        8,
        () -> {
          scrape(a, replica("0", "region", "eu"), "web-1");
          scrape(a, replica("1", "region", "eu"), "web-1");
          scrape(a, replica("1", "region", "us"), "web-1");
          send(a, replica("1", "region", "us"), "job:load:sum", now(), 1);
        });
    assertThat(values("count_over_time(up{region='us'}[1h])")).containsExactly(8.0);
    assertThat(values("count_over_time(job:load:sum[1h])")).containsExactly(8.0);
    assertThat(values("count(up)")).containsExactly(2.0);
  }

  @Test
  void aSecondPairWithOtherNamesIsDeduplicatedToo() {
    rounds(
        8,
        () -> {
          for (String name : List.of("eu-0", "eu-1", "us-0", "us-1")) {
            scrape(a, replica(name, "region", name.substring(0, 2)), "web-1");
          }
        });
    assertThat(values("count_over_time(up[61s])")).containsExactly(4.0, 4.0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theStandbyTakesOverATargetThatTheElectedReplicaLoses(boolean withStaleMarker) {
    rounds(
        4,
        () -> {
          scrape(a, replica("0"), "web-1", "web-2");
          scrape(b, replica("1"), "web-1", "web-2");
        });
    if (withStaleMarker) {
      send(a, target(replica("0"), "web-2"), "up", now(), StaleMarker.VALUE);
    }
    rounds(
        withStaleMarker ? 2 : 3,
        () -> {
          scrape(a, replica("0"), "web-1");
          scrape(b, replica("1"), "web-1", "web-2");
        });
    assertThat(values("time() - timestamp(up{instance='web-2'})")).containsExactly(14.0);
  }

  /// Sends a counter that rises by 1 a second from a start of the replica's own, and no `up`.
  private void count(RemoteWriteReceiver to, String replica, String instance) {
    double value = now() / 1000.0 + 1000 * Integer.parseInt(replica);
    send(to, target(replica(replica), instance), "requests_total", now(), value);
    loop.advance(Duration.ofSeconds(6));
  }

  @Test
  void replicasWithoutUpDoNotAlternate() {
    rounds(
        8,
        () -> {
          count(a, "0", "web-1");
          count(b, "1", "web-1");
          send(b, target(replica("1"), "web-1"), "only_here", now(), 1);
        });
    assertThat(values("resets(requests_total[1h])")).containsExactly(0.0);
    assertThat(values("count_over_time(only_here[1h])")).containsExactly(8.0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"localhost:9100", "127.0.0.1:9090", "[::1]:9100", "http://localhost/a"})
  void eachReplicaKeepsItsOwnHostAlsoThroughAFailover(String host) {
    Runnable both =
        () -> {
          count(a, "0", host);
          count(b, "1", host);
        };
    rounds(4, both);
    rounds(6, () -> count(b, "1", host));
    rounds(4, both);
    assertThat(values("count_over_time(requests_total[1h])")).containsExactlyInAnyOrder(8.0, 14.0);
    assertThat(values("resets(requests_total[1h])")).containsExactly(0.0, 0.0);
    assertThat(values("count(requests_total)")).containsExactly(1.0);

    rounds(24, () -> count(b, "1", host));
    assertThat(query("requests_total{instance='%s'}".formatted(host))).hasSize(1);
  }

  @Test
  void theFlagsStandbyKeepsItsOwnHostToo() {
    settings = new HaSettings("replica", List.of("cluster"), Duration.ofSeconds(30));
    startBoth();
    scrape(a, Labels.of("replica", "0"), "localhost:9100");
    scrape(a, Labels.of("replica", "1"), "localhost:9100");
    assertThat(query("up").stream().map(each -> each.labels().get("instance")))
        .containsExactly("localhost:9100", "localhost@1:9100");
  }

  @Test
  void aRestartedMemberLearnsTheTargetsFromItsPeer() {
    rounds(
        4,
        () -> {
          scrape(a, replica("0"), "web-1");
          scrape(a, replica("1"), "web-1");
        });
    network.crash("b");
    met = false;
    b = start("b", "a");
    loop.advance(Duration.ofSeconds(1));
    send(b, target(replica("1"), "web-1"), "up", now(), 0);
    assertThat(values("up")).containsExactly(1.0);
    assertThat(store.headValues("prometheus_replica")).isEmpty();
  }

  @Test
  void aSampleThatTheTwinHasOvertakenIsNoError() {
    send(a, target(replica("0"), "web-1"), "other", now() - 9_000, 1);
    send(a, target(replica("1"), "web-1"), "load", now(), 2);
    send(a, target(replica("0"), "web-1"), "load", now() - 1_000, 3);
    assertThat(values("load")).containsExactly(2.0);
  }

  @Test
  void theRecordedSeriesOfShardsStayApart() {
    List<String> shards = List.of("k8s", "k8s-shard-1", "k8s-shard-2");
    rounds(
        6,
        () ->
            shards.forEach(shard -> {
              for (int i = 0; i < 2; i++) {
                send(a, replica(shard + "-" + i), "job:load:sum", now(), 1);
                scrape(a, replica(shard + "-" + i), shard);
              }
            }));
    assertThat(values("sum(job:load:sum)")).containsExactly(3.0);
    assertThat(values("count by (prometheus_replica) (up)")).containsExactly(3.0);
  }

  @Test
  void aLabelThatIdentifiesAPairIsKept() {
    settings = new HaSettings("", List.of("prometheus_replica"), Duration.ofSeconds(30));
    startBoth();
    scrape(a, replica("0"), "web-1");
    scrape(a, replica("1"), "web-1");
    assertThat(values("count by (prometheus_replica) (up)")).containsExactly(1.0, 1.0);
  }

  @Test
  void theFlagsLabelAndTheDefaultOnesHaveTheirOwnElections() {
    settings = new HaSettings("replica", List.of("cluster"), Duration.ofSeconds(30));
    startBoth();
    scrape(a, replica("0"), "web-1");
    scrape(a, Labels.of("replica", "1"), "web-2");
    assertThat(values("count by (replica, prometheus_replica) (up)")).containsExactly(2.0);
  }

  @Test
  void aMemberThatHasNotMetItsPeersKeepsTheLabel() {
    met = false;
    scrape(a, replica("0"), "web-1");
    assertThat(query("up").getFirst().labels().get("prometheus_replica")).isEqualTo("0");
  }

  @Test
  void replicasThatOnlyABlockHoldsAreStillJoined() throws IOException {
    upgraded = false;
    rounds(4, () -> scrape(a, replica("0"), "web-1"));
    upgraded = true;
    rounds(4 * 240, () -> scrape(a, replica("0"), "web-1"));
    // The first call closes the range, and the second writes its block.
    store.maintain(loop.now());
    store.maintain(loop.now());

    assertThat(store.headValues("prometheus_replica")).isEmpty();
    assertThat(values("count_over_time(up[5h])")).containsExactly(4 + 4 * 240.0);
  }

  /// The labels go between two targets' scrapes, and rules are evaluated in between.
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void atTheUpgradeNothingCountsTwiceAndWindowsKeepTheirSamples(int replicas) {
    var expected = new HashMap<Prepared, Double>();
    Map.of(
            "sum(up)", 2.0,
            "sum(rate(requests_total[5m]))", 2.0,
            "min(rate(requests_total[1m]))", 1.0,
            "count(rate(requests_total[1h]) * up)", 2.0,
            "min(increase(requests_total[1h])) / 3600", 1.0,
            "count(up and up offset 30m)", 2.0,
            "count(up{instance='web-1'} * ignoring (instance) up{instance='web-2'})", 1.0)
        .forEach((text, value) -> expected.put(engine.prepare(text), value));
    Runnable evaluate =
        () ->
            expected.forEach((rule, value) -> {
              List<Result.Sample> result = samples(rule.instant(now(), Engine.QueryOptions.none()));
              if (upgraded) {
                assertThat(result).hasSize(1);
                assertThat(result.getFirst().value()).isCloseTo(value, within(0.001));
              }
            });
    Runnable round =
        () -> {
          for (String instance : List.of("web-1", "web-2")) {
            for (int i = 0; i < replicas; i++) {
              scrape(i == 0 ? a : b, replica("r" + i), instance);
              evaluate.run();
            }
          }
        };
    upgraded = false;
    rounds(250, round);
    assertThat(values("sum(up)")).containsExactly(2.0 * replicas);
    upgraded = true;
    evaluate.run();
    rounds(30, round);
    assertThat(values("time() - timestamp(up{prometheus_replica='r0'} offset 5m) > 450"))
        .hasSize(2);
  }
}
