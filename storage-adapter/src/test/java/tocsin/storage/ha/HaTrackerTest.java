package tocsin.storage.ha;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Seeded.forAll;
import static tocsin.testkit.Seeded.several;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.labels.Labels;
import tocsin.memory.MemoryBudget;
import tocsin.promql.value.StaleMarker;
import tocsin.replica.Stamp;
import tocsin.replica.Versioned;
import tocsin.rules.SampleSink;
import tocsin.storage.codec.ProtoOut;
import tocsin.storage.codec.SeriesProto;
import tocsin.storage.head.RefusedSeriesException;
import tocsin.storage.ingest.IngestMetrics;
import tocsin.storage.ingest.Metadata;
import tocsin.storage.ingest.RemoteWriteReceiver;
import tocsin.storage.ingest.WriteOutcome;
import tocsin.storage.local.Contents;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.StoreSettings;
import tocsin.testkit.PeerNetwork;
import tocsin.testkit.SimLoop;

final class HaTrackerTest {
  private static final HaSettings SETTINGS =
      new HaSettings("replica", List.of("cluster"), Duration.ofSeconds(30));
  private final SimLoop loop = new SimLoop(Instant.parse("2026-01-01T00:00:00Z"));
  private final PeerNetwork network = new PeerNetwork(loop, Duration.ofMillis(5));
  private final List<SampleSink.Sample> stored = new ArrayList<>();
  private final HaTracker a = start("a");
  private final HaTracker b = start("b");

  private HaTracker start(String member) {
    return new HaTracker(
        SETTINGS,
        network.start(member),
        HaTracker.Peers.NONE,
        loop,
        stored::addAll,
        new PrometheusRegistry());
  }

  private static boolean accepts(HaTracker member, String cluster, String replica)
      throws RefusedSeriesException {
    return member.filter().apply(Labels.of("cluster", cluster, "replica", replica)).isPresent();
  }

  private void pass(int seconds) {
    loop.advance(Duration.ofSeconds(seconds));
  }

  @Test
  void theElectedReplicaStaysWhileItWritesToAnyMember() throws Exception {
    for (int i = 0; i < 20; i++) {
      assertThat(accepts(a, "eu", "1")).isTrue();
      pass(10);
      assertThat(accepts(b, "eu", "0")).isFalse();
    }
    assertThat(accepts(b, "us", "0")).isTrue();
    assertThat(accepts(b, "eu", "")).isTrue();
  }

  @Test
  void aSilentReplicaIsReplacedOnAllMembersAndDoesNotTakeOverAgain() throws Exception {
    assertThat(accepts(a, "eu", "0")).isTrue();
    pass(29);
    assertThat(accepts(b, "eu", "1")).isFalse();
    pass(2);
    assertThat(accepts(b, "eu", "1")).isTrue();
    pass(1);
    assertThat(accepts(a, "eu", "0")).isFalse();
    network.crash("a");
    assertThat(accepts(start("a"), "eu", "0")).isFalse();
  }

  @Test
  void aSeriesThatEndsDuringAFailoverIsMarkedStale() throws Exception {
    assertThat(accepts(a, "eu", "0")).isTrue();
    pass(10);
    a.filter().declinedStaleMarker(Labels.of("cluster", "eu", "replica", "1"), 7);
    pass(21);
    assertThat(stored).isEmpty();
    assertThat(accepts(b, "eu", "1")).isTrue();
    pass(1);
    assertThat(stored)
        .containsExactly(new SampleSink.Sample(Labels.of("cluster", "eu"), 7, StaleMarker.VALUE));
  }

  @Test
  void concurrentElectionsConverge() throws Exception {
    assertThat(accepts(a, "eu", "1")).isTrue();
    assertThat(accepts(b, "eu", "0")).isTrue();
    pass(1);
    for (HaTracker member : List.of(a, b)) {
      assertThat(accepts(member, "eu", "0")).isTrue();
      assertThat(accepts(member, "eu", "1")).isFalse();
    }
  }

  @Test
  void remoteWriteStoresOneReplicaWithoutItsLabel(@TempDir Path folder) throws Exception {
    var registry = new PrometheusRegistry();
    try (var store = LocalStore.open(StoreSettings.of(folder), registry, new Random(1))) {
      var receiver =
          new RemoteWriteReceiver(
                  store,
                  loop::now,
                  new IngestMetrics(registry),
                  new Metadata(MemoryBudget.unlimited()))
              .withHaTracker(a);
      for (int replica = 0; replica < 2; replica++) {
        var series = SeriesProto.series("__name__", "up", "replica", "r" + replica, "zone", "z");
        SeriesProto.addSample(series, 1000 + replica, 1);
        assertThat(receiver.writeV1(new ProtoOut(128).message(1, series).toBytes()))
            .isEqualTo(new WriteOutcome.Written(1, 0, 0));
      }
      assertThat(Contents.of(store))
          .isEqualTo(Map.of(Labels.of("__name__", "up", "zone", "z").toString(), "1000=1.0 "));
    }
  }

  @Test
  void remoteWriteStoresAStandbyFromWhereItIsFarAhead(@TempDir Path folder) throws Exception {
    var registry = new PrometheusRegistry();
    try (var store = LocalStore.open(StoreSettings.of(folder), registry, new Random(1))) {
      var receiver =
          new RemoteWriteReceiver(
                  store,
                  loop::now,
                  new IngestMetrics(registry),
                  new Metadata(MemoryBudget.unlimited()))
              .withHaTracker(a);
      long now = loop.now().toEpochMilli();
      var lagging = SeriesProto.series("__name__", "up", "replica", "r0");
      SeriesProto.addSample(lagging, now - 60_000, 1);
      receiver.writeV1(new ProtoOut(128).message(1, lagging).toBytes());
      var punctual = SeriesProto.series("__name__", "up", "replica", "r1");
      SeriesProto.addSample(punctual, now - 50_000, 2);
      SeriesProto.addSample(punctual, now, 3);
      receiver.writeV1(new ProtoOut(128).message(1, punctual).toBytes());
      assertThat(Contents.of(store).values())
          .containsExactly((now - 60_000) + "=1.0 " + now + "=3.0 ");
    }
  }

  @Test
  void mergeIsCommutativeAssociativeAndIdempotent() {
    forAll(
        300,
        several(3, draw -> election(draw.random())),
        entries -> {
          var schema = ElectionSchema.MAP;
          var x = entries.get(0);
          var y = entries.get(1);
          var z = entries.get(2);
          assertThat(schema.merge(x, y)).isEqualTo(schema.merge(y, x));
          assertThat(schema.merge(schema.merge(x, y), z))
              .isEqualTo(schema.merge(x, schema.merge(y, z)));
          assertThat(schema.merge(x, x)).isEqualTo(x);
          assertThat(schema.values().decode(schema.values().encode(x.value())))
              .isEqualTo(x.value());
        });
  }

  private static Versioned<Election> election(RandomGenerator random) {
    return new Versioned<>(
        new Election(
            random.nextInt(2), "r" + random.nextInt(2), Instant.ofEpochSecond(random.nextInt(2))),
        Stamp.of(random.nextInt(3), 0, "a"));
  }
}
