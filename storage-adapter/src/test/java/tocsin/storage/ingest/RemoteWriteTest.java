package tocsin.storage.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.memory.MemoryBudget;
import tocsin.promql.value.FloatHistogram;
import tocsin.promql.value.SampleBuffer;
import tocsin.rules.SampleSink;
import tocsin.storage.Mutants;
import tocsin.storage.ingest.WriteOutcome.Refused;
import tocsin.storage.ingest.WriteOutcome.Written;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.StoreSettings;

class RemoteWriteTest {
  private static final long NOW = 1_767_225_600_000L;

  @TempDir Path folder;
  private LocalStore store;
  private Metadata metadata;
  private RemoteWriteReceiver receiver;

  @BeforeEach
  void open() throws IOException {
    store = LocalStore.open(StoreSettings.of(folder), new PrometheusRegistry(), new Random(1));
    metadata = new Metadata(MemoryBudget.unlimited());
    var metrics = new IngestMetrics(new PrometheusRegistry());
    receiver = new RemoteWriteReceiver(store, () -> Instant.ofEpochMilli(NOW), metrics, metadata);
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  /// A protobuf message, by hand.
  static final class Proto {
    final ByteArrayOutputStream out = new ByteArrayOutputStream();

    Proto varint(int field, long value) {
      raw((long) field << 3);
      raw(value);
      return this;
    }

    Proto raw(long value) {
      long rest = value;
      while ((rest & ~0x7fL) != 0) {
        out.write((int) (rest & 0x7f) | 0x80);
        rest >>>= 7;
      }
      out.write((int) rest);
      return this;
    }

    Proto f64(int field, double value) {
      raw(field << 3 | 1);
      out.writeBytes(
          ByteBuffer.allocate(8).order(ByteOrder.LITTLE_ENDIAN).putDouble(value).array());
      return this;
    }

    Proto bytes(int field, byte[] bytes) {
      raw(field << 3 | 2);
      raw(bytes.length);
      out.writeBytes(bytes);
      return this;
    }

    Proto text(int field, String text) {
      return bytes(field, text.getBytes(StandardCharsets.UTF_8));
    }

    Proto message(int field, Proto message) {
      return bytes(field, message.out.toByteArray());
    }

    byte[] done() {
      return out.toByteArray();
    }
  }

  static Proto series(String... labels) {
    var series = new Proto();
    for (int i = 0; i < labels.length; i += 2) {
      series.message(1, new Proto().text(1, labels[i]).text(2, labels[i + 1]));
    }
    return series;
  }

  static Proto sample(double value, long at) {
    return new Proto().f64(1, value).varint(2, at);
  }

  @Test
  void aBacklogThatExceedsTheMemoryBudgetIsRetriedUntilAllIsStored() throws Exception {
    store.close();
    var settings = StoreSettings.of(folder).withLateWindow(Duration.ofHours(4));
    var budget = new MemoryBudget(200_000, Map.of());
    store = LocalStore.openChecked(settings, new PrometheusRegistry(), new Random(1), budget);
    Instant now = Instant.ofEpochMilli(NOW);
    receiver =
        new RemoteWriteReceiver(
            store, () -> now, new IngestMetrics(new PrometheusRegistry()), metadata);
    store.replica().flushHead(NOW, now);
    int failures = 0;
    for (int request = 0; request < 100; request++) {
      Proto backlog = series("__name__", "m");
      for (int i = 1; i <= 500; i++) {
        backlog.message(2, sample(1, NOW - 500L * request - i));
      }
      byte[] message = new Proto().message(1, backlog).done();
      WriteOutcome outcome = receiver.writeV1(message);
      if (outcome instanceof WriteOutcome.Failed(String reason)) {
        assertThat(reason).contains("memory budget");
        failures++;
        store.maintain(now);
        outcome = receiver.writeV1(message);
      }
      assertThat(outcome).isEqualTo(new WriteOutcome.Written(500, 0, 0));
    }
    assertThat(failures).isPositive();
    assertThat(values("m")).hasSize(50_000);
  }

  private List<Double> values(String name) throws Exception {
    var values = new ArrayList<Double>();
    try (var selector = store.prepare(List.of(Matcher.equal(Labels.METRIC_NAME, name)))) {
      for (var series : selector.select(0, Long.MAX_VALUE).series()) {
        var into = new SampleBuffer();
        series.read(0, Long.MAX_VALUE, into);
        for (int i = 0; i < into.size(); i++) {
          values.add(into.value(i));
        }
      }
    }
    return values;
  }

  @Test
  void versionOneIsStored() throws Exception {
    byte[] message =
        new Proto()
            .message(
                1,
                series("__name__", "up", "job", "käse", "empty", "")
                    .message(2, sample(1, NOW))
                    .message(2, sample(2, NOW + 1000)))
            .message(3, new Proto().varint(1, 2).text(2, "up").text(4, "Is it?"))
            .done();

    assertThat(receiver.writeV1(message)).isEqualTo(new Written(2, 0, 0));
    assertThat(receiver.writeV1(message)).isEqualTo(new Written(2, 0, 0));
    assertThat(values("up")).containsExactly(1.0, 2.0);
    assertThat(store.seriesCount()).isEqualTo(1);
    assertThat(store.names(0, NOW).orElseThrow()).containsExactlyInAnyOrder("__name__", "job");
    assertThat(store.names(NOW + 1000, Long.MAX_VALUE).orElseThrow()).isEmpty();
    assertThat(metadata.of("up")).containsExactly(new Metadata.Description("gauge", "Is it?", ""));
  }

  @Test
  void invalidUtf8IsRejected() {
    var label = new Proto().text(1, "n").bytes(2, new byte[] {'a', (byte) 0xff});
    byte[] broken = new Proto().message(1, series("__name__", "m").message(1, label)).done();
    byte[] odd = new Proto().message(1, series("__name__", "m", "n", "a\uFFFD")).done();
    assertThat(((Refused) receiver.writeV1(broken)).reasons())
        .containsExactly("invalid UTF-8 in labels");
    assertThat(receiver.writeV1(odd)).isEqualTo(new Written(0, 0, 0));
  }

  /// Sorting labels is quadratic, so their number must be limited first.
  @Test
  void labelsBeyondTheLimitAreNotParsed() throws Exception {
    var labels = new ArrayList<String>(List.of("__name__", "m"));
    for (int i = 99_999; i >= 0; i--) {
      labels.addAll(List.of("l%05d".formatted(i), "x"));
    }
    byte[] message = new Proto().message(1, series(labels.toArray(new String[0]))).done();
    assertThat(((Refused) receiver.writeV1(message)).reasons().getFirst())
        .contains("labels, at most 900");
  }

  /// A message of version 2 whose symbols are the metric `m`, the text, and names for it.
  private static Proto naming(String text, int names) {
    var message = new Proto().text(4, "").text(4, "__name__").text(4, "m").text(4, text);
    for (int i = 0; i < names; i++) {
      message.text(4, "n" + i);
    }
    return message;
  }

  private static Proto refs(int names) {
    var refs = new Proto();
    for (int i = 0; i < names; i++) {
      refs.raw(4 + i).raw(3);
    }
    return refs;
  }

  @Test
  void helpIsTruncatedAtACharacterBoundary() {
    String help = "a" + "ä".repeat(500_000);
    String cut = "a" + "ä".repeat(2047);
    byte[] first = new Proto().message(3, new Proto().text(2, "one").text(4, help)).done();
    var described = new Proto().varint(3, 3).varint(4, 3);
    var series = new Proto().bytes(1, new byte[] {1, 2}).message(2, sample(1, NOW));
    byte[] second = naming(help, 0).message(5, series.message(5, described)).done();

    receiver.writeV1(first);
    assertThat(receiver.writeV2(second)).isEqualTo(new Written(1, 0, 0));
    assertThat(metadata.of("one")).containsExactly(new Metadata.Description("unknown", cut, ""));
    assertThat(metadata.of("m")).containsExactly(new Metadata.Description("unknown", cut, cut));
  }

  /// Oversized labels are truncated while parsing, and could then equal those of another series.
  @Test
  void oversizedLabelsDoNotMatchAnExistingSeries() throws Exception {
    byte[] shown = naming("x".repeat(256), 1).message(5, named(1)).done();
    byte[] tooLarge = naming("x".repeat(200_000), 1).message(5, named(1)).done();
    byte[] together = naming("x".repeat(16_000), 5).message(5, named(5)).done();

    assertThat(receiver.writeV2(shown)).isEqualTo(new Written(1, 0, 0));
    for (byte[] message : List.of(tooLarge, together)) {
      assertThat(((Refused) receiver.writeV2(message)).reasons())
          .singleElement()
          .asString()
          .startsWith("series {__name__=\"m\", n0=\"xxx")
          .endsWith("labels of more than 65536 characters")
          .hasSizeLessThan(400);
    }
    assertThat(values("m")).hasSize(1);
  }

  private static Proto named(int names) {
    var refs = new Proto().raw(1).raw(2);
    refs.out.writeBytes(refs(names).done());
    return new Proto().message(1, refs).message(2, sample(1, NOW));
  }

  /// Decoding every reference would take gigabytes.
  @Test
  void anExemplarMayReferenceALargeSymbolOften() {
    var exemplar = new Proto().message(1, refs(20_000)).f64(2, 1).varint(3, NOW);
    var series = new Proto().bytes(1, new byte[] {1, 2}).message(2, sample(1, NOW));
    byte[] message =
        naming("x".repeat(1_000_000), 20_000).message(5, series.message(4, exemplar)).done();
    assertThat(receiver.writeV2(message)).isNotInstanceOf(WriteOutcome.Failed.class);
  }

  @Test
  void invalidSamplesAreReportedAndTheRestStored() throws Exception {
    byte[] message =
        new Proto()
            .message(
                1,
                series("__name__", "a")
                    .message(2, sample(1, NOW))
                    .message(2, sample(2, NOW - 1000))
                    .message(2, sample(3, NOW + 700_000)))
            .message(1, series("__name__", "b").message(2, sample(4, NOW)))
            .done();

    var refused = (Refused) receiver.writeV1(message);
    assertThat(refused.samples()).isEqualTo(2);
    assertThat(refused.reasons())
        .containsExactly(
            "out of order sample for series {__name__=\"a\"}",
            "out of bounds: timestamp is too far in the future for series" + " {__name__=\"a\"}");
    assertThat(values("b")).containsExactly(4.0);
  }

  /// Prometheus scrapes this member, or evaluates the same rules, and sends the same series.
  @Test
  void aConflictWithRuleOutputIsNotAClientError() throws Exception {
    var own = new SampleSink.Sample(Labels.of("__name__", "up"), NOW, 1);
    assertThat(store.own(() -> Instant.ofEpochMilli(NOW)).append(List.of(own))).isEmpty();
    byte[] message =
        new Proto()
            .message(
                1,
                series("__name__", "up")
                    .message(2, sample(2, NOW - 1000))
                    .message(2, sample(3, NOW + 1000)))
            .done();
    assertThat(receiver.writeV1(message)).isInstanceOf(Written.class);
    assertThat(values("up")).containsExactly(1.0, 3.0);
  }

  private static byte[] versionTwo() {
    var histogram =
        new Proto()
            .varint(1, 7)
            .f64(3, 18.5)
            .varint(4, 2)
            .f64(5, 0.001)
            .varint(6, 1)
            .message(11, new Proto().varint(1, 0).varint(2, 2))
            .bytes(12, new byte[] {4, 4})
            .varint(15, NOW);
    return new Proto()
        .message(
            5,
            new Proto()
                .bytes(1, new byte[] {1, 2, 3, 4})
                .message(2, sample(5, NOW))
                .message(5, new Proto().varint(1, 1).varint(3, 5)))
        .message(
            5,
            new Proto()
                .bytes(1, new byte[] {1, 6})
                .message(3, histogram)
                .message(3, new Proto().varint(1, 9).varint(15, NOW + 1)))
        .message(5, new Proto().bytes(1, new byte[] {1, 9}).message(2, sample(1, 1)))
        .text(4, "")
        .text(4, "__name__")
        .text(4, "total")
        .text(4, "job")
        .text(4, "api")
        .text(4, "A help.")
        .text(4, "latency")
        .done();
  }

  @Test
  void versionTwoIsStoredWithHistogramsAndMetadata() throws Exception {
    var refused = (Refused) receiver.writeV2(versionTwo());
    assertThat(refused.samples()).isEqualTo(1);
    assertThat(refused.histograms()).isEqualTo(1);
    assertThat(refused.reasons()).hasSize(2);
    assertThat(refused.reasons().get(0)).contains("should equal the number of observations");
    assertThat(refused.reasons().get(1)).startsWith("parsing labels for series [1, 9]");
    assertThat(values("total")).containsExactly(5.0);
    assertThat(values("latency")).containsExactly(18.5);
    assertThat(metadata.of("total"))
        .containsExactly(new Metadata.Description("counter", "A help.", ""));
  }

  private static byte[] started(String counter, String histogram) {
    var none = new Proto().varint(1, 0).varint(15, NOW).varint(17, NOW - 3000);
    return new Proto()
        .message(
            5,
            new Proto()
                .bytes(1, new byte[] {1, 2})
                .message(2, sample(5, NOW).varint(3, NOW - 3000))
                .message(2, sample(6, NOW + 1000).varint(3, NOW - 3000)))
        .message(5, new Proto().bytes(1, new byte[] {1, 3}).message(3, none))
        .text(4, "")
        .text(4, "__name__")
        .text(4, counter)
        .text(4, histogram)
        .done();
  }

  @Test
  void aZeroIsStoredAtTheStartTimestampIfEnabled() throws Exception {
    assertThat(receiver.writeV2(started("a", "b"))).isEqualTo(new Written(2, 1, 0));
    assertThat(values("a")).containsExactly(5.0, 6.0);
    assertThat(values("b")).hasSize(1);

    RemoteWriteReceiver other = receiver.withZerosAtStarts();
    assertThat(other.writeV2(started("c", "d"))).isEqualTo(new Written(2, 1, 0));
    assertThat(values("c")).containsExactly(0.0, 5.0, 6.0);
    assertThat(values("d")).hasSize(2);
    assertThat(other.writeV2(started("a", "b"))).isEqualTo(new Written(2, 1, 0));
    assertThat(values("a")).containsExactly(5.0, 6.0);
  }

  @Test
  void malformedRequestsAreRejected() {
    byte[] good =
        new Proto()
            .message(1, series("__name__", "up", "job", "x").message(2, sample(1, NOW)))
            .done();
    Mutants.refused(
        good, bad -> assertThat(receiver.writeV1(bad)).isNotInstanceOf(WriteOutcome.Failed.class));
    Mutants.refused(
        versionTwo(),
        bad -> assertThat(receiver.writeV2(bad)).isNotInstanceOf(WriteOutcome.Failed.class));
    byte[] claimsMuch = new Proto().raw(1 << 3 | 2).raw(1L << 40).done();
    assertThat(receiver.writeV1(claimsMuch)).isInstanceOf(Refused.class);
  }

  @Test
  void versionOneReportsSeriesWithInvalidLabels() throws Exception {
    byte[] message =
        new Proto()
            .message(1, series("job", "nameless").message(2, sample(1, NOW)))
            .message(1, series("__name__", "m", "a", "1", "a", "2").message(2, sample(2, NOW)))
            .message(1, series("__name__", "m").message(2, sample(3, NOW)))
            .done();

    assertThat(((Refused) receiver.writeV1(message)).reasons())
        .containsExactly(
            "invalid metric name or labels, got {job=\"nameless\"}",
            "invalid labels for series, labels {__name__=\"m\", a=\"1\", a=\"2\"},"
                + " duplicated label");
    assertThat(values("m")).containsExactly(3.0);
  }

  @Test
  void aBodyOfTheOtherVersionIsRefused() {
    byte[] first =
        new Proto().message(1, series("__name__", "m").message(2, sample(1, NOW))).done();

    assertThat(((Refused) receiver.writeV2(first)).reasons().getFirst())
        .contains("remote write 1.0");
    assertThat(((Refused) receiver.writeV1(started("a", "b"))).reasons().getFirst())
        .contains("remote write 2.0");
  }

  @Test
  void anExemplarMayComeInAnEntryOfItsOwn() {
    var exemplar = new Proto().message(1, refs(1)).f64(2, 1).varint(3, NOW);
    byte[] message =
        naming("abc", 1)
            .message(5, named(0))
            .message(5, new Proto().bytes(1, new byte[] {1, 2}).message(4, exemplar))
            .done();
    byte[] empty = naming("abc", 0).message(5, new Proto().bytes(1, new byte[] {1, 2})).done();

    assertThat(receiver.writeV2(message)).isEqualTo(new Written(1, 0, 1));
    assertThat(receiver.writeV2(empty)).isInstanceOf(Refused.class);
  }

  /// One observation in each of the buckets -4, -3, 0, 1, 4, 5 and 17, on both sides.
  private static byte[] fineHistogram(int schema, boolean floats, int buckets) {
    var histogram = floats ? new Proto().f64(2, 14) : new Proto().varint(1, 14);
    histogram.varint(4, 2L * schema).varint(15, NOW);
    for (int side : new int[] {8, 11}) {
      for (int[] span : new int[][] {{7, 2}, {4, 2}, {4, 2}, {22, 1}}) {
        histogram.message(side, new Proto().varint(1, span[0]).varint(2, span[1]));
      }
      for (int i = 0; i < buckets; i++) {
        var _ = floats ? histogram.f64(side + 2, 1) : histogram.varint(side + 1, i == 0 ? 2 : 0);
      }
    }
    return new Proto().message(1, series("__name__", "h").message(4, histogram)).done();
  }

  @ParameterizedTest
  @CsvSource({
    "10, false, '[-1, 2] [4, 1] [1.0, 2.0, 2.0, 1.0, 1.0]'",
    "10, true, '[-1, 2] [4, 1] [1.0, 2.0, 2.0, 1.0, 1.0]'",
    "52, false, '[0] [2] [3.0, 4.0]'",
    "40, true, '[0] [2] [3.0, 4.0]'"
  })
  void reservedSchemasAreReduced(int schema, boolean floats, String expected) throws Exception {
    assertThat(receiver.writeV1(fineHistogram(schema, floats, 7))).isEqualTo(new Written(0, 1, 0));

    var samples = new SampleBuffer();
    try (var selector = store.prepare(List.of(Matcher.equal(Labels.METRIC_NAME, "h")))) {
      selector.select(0, NOW).series().getFirst().read(0, NOW, samples);
    }
    FloatHistogram stored = samples.histogram(0);
    assertThat(stored.schema()).isEqualTo(8);
    assertThat(
            String.join(
                " ",
                Arrays.toString(stored.positiveSpans().offsets()),
                Arrays.toString(stored.positiveSpans().lengths()),
                Arrays.toString(stored.positiveBuckets())))
        .isEqualTo(expected);
    assertThat(stored.negativeSpans()).isEqualTo(stored.positiveSpans());
    assertThat(stored.negativeBuckets()).isEqualTo(stored.positiveBuckets());
  }

  @Test
  void otherSchemasAndInvalidFineHistogramsAreRefused() {
    assertThat(((Refused) receiver.writeV1(fineHistogram(53, false, 7))).reasons().getFirst())
        .contains("invalid schema");
    assertThat(((Refused) receiver.writeV1(fineHistogram(10, false, 6))).reasons().getFirst())
        .contains("spans need 7 buckets");
  }
}
