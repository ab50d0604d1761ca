package tocsin.storage.otlp;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.storage.otlp.OtlpReceiverTest.fixed;
import static tocsin.storage.otlp.OtlpReceiverTest.metric;
import static tocsin.storage.otlp.OtlpReceiverTest.number;
import static tocsin.storage.otlp.OtlpReceiverTest.out;
import static tocsin.storage.otlp.OtlpReceiverTest.request;
import static tocsin.storage.otlp.OtlpReceiverTest.sum;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.cluster.PeerChannel;
import tocsin.cluster.RendezvousHash;
import tocsin.labels.Matcher;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryUse;
import tocsin.promql.histogram.HistogramText;
import tocsin.promql.value.SampleBuffer;
import tocsin.storage.codec.ProtoOut;
import tocsin.storage.ingest.Metadata;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.StoreSettings;

/// Three members whose stores do not replicate at all, which is the worst replication lag.
final class OtlpDeltaTest {
  private static final long NOW = 1_767_268_800_000L;
  private static final int DELTA = 1;
  private static final OtlpOutcome STORED = new OtlpOutcome.Read(0, "");

  /// In the order in which they convert.
  private static final List<String> MEMBERS =
      RendezvousHash.order(List.of("a", "b"), "c", "otlp-deltas");

  @TempDir Path folder;
  private final Map<String, LocalStore> stores = new HashMap<>();
  private final Map<String, OtlpReceiver> receivers = new HashMap<>();
  private final Map<String, Function<byte[], CompletableFuture<byte[]>>> handlers = new HashMap<>();
  private final Set<String> unsettled = new HashSet<>();
  private final Map<String, Exception> failures = new HashMap<>();

  private final class Channel implements PeerChannel {
    private final String self;

    Channel(String self) {
      this.self = self;
    }

    @Override
    public Set<String> peers() {
      return MEMBERS.stream().filter(name -> !name.equals(self)).collect(Collectors.toSet());
    }

    @Override
    public CompletableFuture<byte[]> request(String peer, byte[] content, Duration timeout) {
      return failures.containsKey(peer)
          ? CompletableFuture.failedFuture(failures.get(peer))
          : handlers.get(peer).apply(content);
    }

    @Override
    public void serve(Function<byte[], CompletableFuture<byte[]>> handler) {
      handlers.put(self, handler);
    }
  }

  @BeforeEach
  void open() throws Exception {
    for (String name : MEMBERS) {
      var settings = StoreSettings.of(folder.resolve(name)).withLateWindow(Duration.ofHours(4));
      stores.put(name, LocalStore.open(settings, new PrometheusRegistry(), new Random(1)));
      receivers.put(
          name,
          receiver(name)
              .withSharedTotals(
                  name,
                  new Channel(name),
                  () -> !unsettled.contains(name),
                  MemoryBudget.unlimited().pool(MemoryUse.REQUESTS),
                  Runnable::run));
    }
  }

  private OtlpReceiver receiver(String name) {
    return new OtlpReceiver(
        stores.get(name),
        () -> Instant.ofEpochMilli(NOW),
        () -> OtlpTranslation.DEFAULT,
        new OtlpMetrics(new PrometheusRegistry()),
        new Metadata(MemoryBudget.unlimited()));
  }

  @AfterEach
  void close() throws Exception {
    for (LocalStore store : stores.values()) {
      store.close();
    }
  }

  private OtlpOutcome write(int member, byte[] request) {
    return receivers.get(MEMBERS.get(member)).write(request);
  }

  /// Sets the period of a point to the second that ends at `second`.
  private static ProtoOut during(int second, ProtoOut point) {
    long end = (NOW + 1000L * second) * 1_000_000;
    return fixed(fixed(point, 2, end - 1_000_000_000), 3, end);
  }

  private static byte[] orders(int second, double delta) {
    return request(metric("orders", "", 7, sum(DELTA, during(second, out().f64(4, delta)))));
  }

  /// The samples of all members, by milliseconds after [#NOW].
  private NavigableMap<Long, Object> samples(String name, Matcher... more) throws Exception {
    var matchers = new ArrayList<>(List.of(more));
    matchers.add(Matcher.equal("__name__", name));
    var all = new TreeMap<Long, Object>();
    for (LocalStore store : stores.values()) {
      try (var selector = store.prepare(matchers)) {
        for (var series : selector.select(0, Long.MAX_VALUE).series()) {
          var samples = new SampleBuffer();
          series.read(0, Long.MAX_VALUE, samples);
          for (int i = 0; i < samples.size(); i++) {
            var histogram = samples.histogram(i);
            Object value = histogram == null ? samples.value(i) : HistogramText.text(histogram);
            assertThat(all.put(samples.timestamp(i) - NOW, value)).isNull();
          }
        }
      }
    }
    return all;
  }

  private void assertRisesTo(double total) throws Exception {
    assertThat(samples("orders_total").values().stream().map(Double.class::cast).toList())
        .isSorted()
        .endsWith(total);
  }

  /// Deltas of 1 whose periods follow each other by 300 microseconds.
  private static byte[] burst(int from, int to) {
    var points = new ProtoOut[to - from];
    for (int i = from; i < to; i++) {
      long start = NOW * 1_000_000 + i * 300_000L;
      points[i - from] = fixed(fixed(out().f64(4, 1), 2, start), 3, start + 300_000);
    }
    return request(metric("orders", "", 7, sum(DELTA, points)));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 5, 20})
  void thePointsOfOneMillisecondAllCountButNotTheirRetries(int perRequest) throws Exception {
    for (int from = 0; from < 20; from += perRequest) {
      assertThat(write(from % 3, burst(from, from + perRequest))).isEqualTo(STORED);
      assertThat(write(0, burst(from, from + perRequest))).isEqualTo(STORED);
    }
    assertThat(write(1, burst(0, 20))).isEqualTo(STORED);
    assertRisesTo(20);
  }

  @Test
  void anotherMemberRecognizesTheRetryOfABurst() throws Exception {
    assertThat(write(0, burst(0, 20))).isEqualTo(STORED);
    unsettled.add(MEMBERS.get(0));
    assertThat(write(1, burst(0, 20))).isEqualTo(STORED);
    assertRisesTo(20);
  }

  @Test
  void totalsContinueWhicheverMemberReceivesOrConverts() throws Exception {
    assertThat(write(2, orders(1, 3))).isEqualTo(STORED);
    unsettled.add(MEMBERS.get(0));
    assertThat(write(0, orders(2, 1))).isEqualTo(STORED);
    unsettled.clear();
    assertThat(write(1, orders(3, 2))).isEqualTo(STORED);

    assertThat(samples("orders_total"))
        .isEqualTo(Map.of(1L, 0.0, 1000L, 3.0, 2000L, 4.0, 3000L, 6.0));
    assertThat(stores.get(MEMBERS.get(1)).seriesCount()).isPositive();
    assertThat(stores.get(MEMBERS.get(2)).seriesCount()).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5})
  void reorderedAndRepeatedPointsCountOnce(int seed) throws Exception {
    var random = new Random(seed);
    var requests = new ArrayList<byte[]>();
    int total = 0;
    for (int second = 1; second <= 40; second++) {
      int delta = random.nextInt(5);
      total += delta;
      requests.addAll(Collections.nCopies(1 + random.nextInt(2), orders(second, delta)));
    }
    Collections.shuffle(requests, random);

    for (byte[] request : requests) {
      unsettled.clear();
      unsettled.addAll(MEMBERS.subList(0, random.nextInt(3)));
      assertThat(write(random.nextInt(3), request)).isEqualTo(STORED);
    }

    assertRisesTo(total);
  }

  @Test
  void concurrentRequestsTakeTurns() throws Exception {
    var writes = new ArrayList<Callable<OtlpOutcome>>();
    for (int i = 1; i <= 200; i++) {
      int second = i;
      writes.add(() -> write(second % 3, orders(second, second)));
    }
    try (var threads = Executors.newFixedThreadPool(8)) {
      for (var outcome : threads.invokeAll(writes)) {
        assertThat(outcome.get()).isEqualTo(STORED);
      }
    }
    assertRisesTo(200 * 201 / 2.0);
  }

  @Test
  void totalsSurviveARestart() throws Exception {
    write(0, orders(1, 3));
    close();
    open();
    write(1, orders(2, 4));

    assertRisesTo(7);
  }

  @Test
  void aStoppedMemberIsSkippedButASilentOneIsNot() throws Exception {
    failures.put(MEMBERS.get(0), new ConnectException("refused"));
    assertThat(write(2, orders(1, 3))).isEqualTo(STORED);

    failures.put(MEMBERS.get(0), new TimeoutException("no response"));
    assertThat(write(2, orders(2, 1)))
        .isInstanceOf(OtlpOutcome.Failed.class)
        .asString()
        .contains("member " + MEMBERS.get(0), "no response");
    assertThat(write(2, request(metric("c", "", 7, sum(2, number(NOW, 1)))))).isEqualTo(STORED);

    failures.clear();
    unsettled.addAll(MEMBERS);
    assertThat(write(2, orders(2, 1))).isInstanceOf(OtlpOutcome.Failed.class);
    assertRisesTo(3);
  }

  @Test
  void pointsThatCannotCountAreReported() throws Exception {
    write(1, orders(1, 3));

    assertThat(write(1, orders(1, 4)).toString())
        .contains("rejected=1", "duplicate sample for timestamp");
    assertThat(write(1, orders(2, Double.NaN)).toString())
        .contains("rejected=1", "not a finite number");
    write(1, orders(3, 1));
    assertRisesTo(4);
  }

  private static byte[] histograms(int second, int scale, long low, long high) {
    var classic = fixed(out(), 4, low + high).f64(5, 10).f64s(7, new double[] {2});
    var exponential =
        fixed(out(), 4, low + high)
            .f64(5, 10)
            .zigzag(6, scale)
            .message(8, out().varint(2, low).varint(2, high));
    return request(
        metric(
            "classic", "", 9, sum(DELTA, during(second, fixed(fixed(classic, 6, low), 6, high)))),
        metric("native", "", 10, sum(DELTA, during(second, exponential))));
  }

  @Test
  void histogramsAreAddedUp() throws Exception {
    assertThat(write(0, histograms(1, 1, 1, 2))).isEqualTo(STORED);
    unsettled.add(MEMBERS.get(0));
    for (int second : new int[] {3, 2, 2, 3}) {
      assertThat(write(2, histograms(second, 0, 4, 8))).isEqualTo(STORED);
    }

    assertThat(samples("classic_bucket", Matcher.equal("le", "2")))
        .isEqualTo(Map.of(1L, 0.0, 1000L, 1.0, 2000L, 1.0, 2001L, 1.0, 3000L, 5.0, 3001L, 9.0));
    assertThat(samples("classic_count").lastEntry().getValue()).isEqualTo(27.0);
    assertThat(samples("classic_sum").lastEntry().getValue()).isEqualTo(30.0);
    assertThat(samples("native").lastEntry().getValue())
        .isEqualTo("{count:27, sum:30, (1,2]:11, (2,4]:16}");
  }

  @Test
  void aLargeRequestIsConvertedInParts() throws Exception {
    for (int second = 1; second <= 2; second++) {
      var points = new ProtoOut[10_000];
      for (int i = 0; i < points.length; i++) {
        points[i] = during(second, number(0, i, "n", "v" + i));
      }
      assertThat(write(2, request(metric("orders", "", 7, sum(DELTA, points))))).isEqualTo(STORED);
      unsettled.add(MEMBERS.get(0));
    }
    for (int i : new int[] {1, 7_000, 9_999}) {
      assertThat(samples("orders_total", Matcher.equal("n", "v" + i)).values())
          .containsExactly(0.0, 1.0 * i, 2.0 * i);
    }
  }

  @Test
  void theFirstPointOfAnEmptyStoreGetsItsZero() throws Exception {
    OtlpReceiver alone = receiver(MEMBERS.get(0));
    alone.write(orders(2, 3));

    assertThat(samples("orders_total")).isEqualTo(Map.of(1001L, 0.0, 2000L, 3.0));
  }

  @Test
  void aFirstPointWithoutAStartTimeGetsItsZeroToo() throws Exception {
    write(0, request(metric("orders", "", 7, sum(DELTA, number(NOW, 3)))));

    assertThat(samples("orders_total")).isEqualTo(Map.of(-1L, 0.0, 0L, 3.0));
  }

  @Test
  void theZeroAtTheStartLeavesRoomForTheEarlierPoint() throws Exception {
    OtlpReceiver alone = receiver(MEMBERS.get(0));
    alone.write(orders(2, 3));
    alone.write(orders(1, 4));

    assertThat(samples("orders_total"))
        .isEqualTo(Map.of(1000L, 0.0, 1001L, 0.0, 2000L, 3.0, 2001L, 7.0));
  }

  @Test
  void thePreviousTotalIsRepeatedAtTheStartOfAPointAfterAGap() throws Exception {
    write(0, orders(1, 3));
    unsettled.add(MEMBERS.get(0));
    for (int second : new int[] {300, 300, 301}) {
      assertThat(write(1, orders(second, 1))).isEqualTo(STORED);
    }
    assertThat(samples("orders_total"))
        .isEqualTo(Map.of(1L, 0.0, 1000L, 3.0, 299_001L, 3.0, 300_000L, 4.0, 301_000L, 5.0));
  }

  @Test
  void anUnreadableJsonPointIsReportedAndTheNextIsStored() throws Exception {
    String json =
        """
        {"resourceMetrics": [{"scopeMetrics": [{"metrics": [{"name": "orders", "sum": {
          "aggregationTemporality": 1, "isMonotonic": true, "dataPoints": [
            {"asInt": "many", "attributes": []}, {"asInt": 2, "timeUnixNano": %d000000}]}}]}]}]}
        """
            .formatted(NOW);
    byte[] request = OtlpJson.toProtobuf(json.getBytes(StandardCharsets.UTF_8), _ -> {});
    assertThat(write(1, request).toString()).contains("rejected=1", "expected a 64-bit integer");
    assertRisesTo(2);
  }
}
