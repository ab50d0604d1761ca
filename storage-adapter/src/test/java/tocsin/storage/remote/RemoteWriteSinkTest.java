package tocsin.storage.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.airlift.compress.v3.snappy.SnappyJavaDecompressor;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.memory.MemoryBudget;
import tocsin.promql.value.SampleBuffer;
import tocsin.rules.SampleSink.Receipt;
import tocsin.rules.SampleSink.Refused;
import tocsin.rules.SampleSink.Sample;
import tocsin.storage.ingest.IngestMetrics;
import tocsin.storage.ingest.Metadata;
import tocsin.storage.ingest.RemoteWriteReceiver;
import tocsin.storage.ingest.WriteOutcome;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.StoreSettings;
import tocsin.storage.remote.Transport.Answer;
import tocsin.testkit.MemoryLog;
import tocsin.testkit.SimLoop;

class RemoteWriteSinkTest {
  @TempDir Path folder;

  private final SimLoop loop = new SimLoop();
  private final MemoryLog disk = new MemoryLog(4);
  private final ArrayDeque<Integer> statuses = new ArrayDeque<>();
  private final List<String> sent = new ArrayList<>();
  private final List<byte[]> messages = new ArrayList<>();

  private Answer post(URI target, Map<String, String> headers, byte[] body, Duration timeout)
      throws IOException {
    int status = statuses.isEmpty() ? 204 : statuses.remove();
    sent.add(loop.monotonicNanos() / 1_000_000 + "ms: " + status);
    if (status == 0) {
      throw new IOException("connection reset");
    }
    if (status == 204) {
      messages.add(body);
    }
    return new Answer(status, "", status == 429 ? "7" : "", new byte[0]);
  }

  private RemoteWriteSink sink(int maxPending) {
    return sink(maxPending, 2, this::post);
  }

  private RemoteWriteSink sink(int maxPending, int perRequest, Transport transport) {
    var settings =
        new RemoteWriteSettings(
            "there",
            URI.create("http://there:9090/api/v1/write"),
            () -> Labels.of("cluster", "x"),
            Duration.ofSeconds(30),
            perRequest,
            1,
            50,
            maxPending);
    var metrics = new RemoteWriteMetrics(new PrometheusRegistry());
    return RemoteWriteSink.start(settings, disk, loop, Runnable::run, transport, metrics);
  }

  private List<Refused> append(RemoteWriteSink sink, int samples) {
    var batch = new ArrayList<Sample>();
    for (int i = 0; i < samples; i++) {
      batch.add(new Sample(Labels.of("__name__", "r", "n", "" + i), 1000, i));
    }
    var answer = sink.offer(List.of(batch));
    loop.settle();
    return answer.join().getFirst().refused();
  }

  @Test
  void acknowledgedSamplesAreRetriedInOrder() throws Exception {
    statuses.addAll(List.of(0, 503, 429));
    RemoteWriteSink sink = sink(100);
    assertThat(append(sink, 3)).isEmpty();
    loop.advance(Duration.ofSeconds(20));

    assertThat(sent)
        .containsExactly("0ms: 0", "30ms: 503", "90ms: 429", "7090ms: 204", "7090ms: 204");
    assertThat(stored())
        .containsExactly(
            "{__name__=\"r\", cluster=\"x\", n=\"0\"} 0.0",
            "{__name__=\"r\", cluster=\"x\", n=\"1\"} 1.0",
            "{__name__=\"r\", cluster=\"x\", n=\"2\"} 2.0");
  }

  @Test
  void aTestOfWhatWasSentIgnoresLaterSamples() {
    statuses.addAll(List.of(429, 204, 429));
    RemoteWriteSink sink = sink(100);
    append(sink, 2);
    BooleanSupplier first = sink.whenSent();
    append(sink, 2);
    assertThat(first.getAsBoolean()).isFalse();
    loop.advance(Duration.ofSeconds(8));

    assertThat(first.getAsBoolean()).isTrue();
    assertThat(sink.whenSent().getAsBoolean()).isFalse();
  }

  /// Decodes the accepted messages as a receiver would.
  private List<String> stored() throws Exception {
    var seen = new ArrayList<String>();
    try (LocalStore store =
        LocalStore.open(StoreSettings.of(folder), new PrometheusRegistry(), new Random(1))) {
      var receiver =
          new RemoteWriteReceiver(
              store,
              loop::now,
              new IngestMetrics(new PrometheusRegistry()),
              new Metadata(MemoryBudget.unlimited()));
      for (byte[] packed : messages) {
        assertThat(receiver.writeV1(unpacked(packed))).isInstanceOf(WriteOutcome.Written.class);
      }
      try (var selector = store.prepare(List.of(Matcher.equal("__name__", "r")))) {
        for (var series : selector.select(0, 2000).series()) {
          var into = new SampleBuffer();
          series.read(0, 2000, into);
          seen.add(series.labels() + " " + into.value(0));
        }
      }
    }
    return seen;
  }

  @Test
  void aTenantKeepsItsShareWhenAnotherHasFilledTheQueue() {
    statuses.addAll(Collections.nCopies(20, 503));
    List<RemoteWriteSink> tenants = List.of(sink(8), sink(8));
    tenants.forEach(each -> each.shareCapacity(tenants));

    assertThat(append(tenants.getFirst(), 10)).hasSize(2);
    assertThat(append(tenants.getLast(), 6)).hasSize(2);
  }

  @Test
  void theQueueSurvivesARestartAndRejectsWhenFull() {
    statuses.addAll(List.of(503, 503, 503));
    RemoteWriteSink sink = sink(4);
    assertThat(append(sink, 4)).isEmpty();
    List<Refused> refused = append(sink, 1);
    assertThat(refused).hasSize(1);
    assertThat(refused.getFirst().message()).isEqualTo("4 samples wait to be sent, at most 4");
    sink.close();
    loop.advance(Duration.ofMinutes(2));
    assertThat(messages).isEmpty();

    statuses.clear();
    sink(4);
    loop.advance(Duration.ofSeconds(1));
    assertThat(messages).hasSize(2);
    sink(4);
    loop.advance(Duration.ofSeconds(1));
    assertThat(messages).hasSize(2);
  }

  @Test
  void metadataIsSentEveryMinute() throws Exception {
    append(sink(100), 3);
    loop.advance(Duration.ofSeconds(59));
    int before = messages.size();
    loop.advance(Duration.ofSeconds(1));
    assertThat(messages).hasSize(before + 1);
    assertThat(new String(unpacked(messages.getLast()), StandardCharsets.UTF_8))
        .contains("r")
        .contains("Written by rules of Tocsin.");
  }

  private static byte[] unpacked(byte[] packed) {
    var snappy = new SnappyJavaDecompressor();
    byte[] message = new byte[snappy.getUncompressedLength(packed, 0)];
    snappy.decompress(packed, 0, packed.length, message, 0, message.length);
    return message;
  }

  @Test
  void rejectedSamplesAreNotRetried() {
    statuses.add(400);
    assertThat(append(sink(100), 3)).isEmpty();
    loop.advance(Duration.ofSeconds(50));
    assertThat(sent).hasSize(2);
    assertThat(messages).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {413, 429})
  void aRequestAboveTheBurstSizeIsSplit(int status) throws Exception {
    Transport limited =
        (target, headers, body, timeout) ->
            unpacked(body).length > 1_000
                ? new Answer(status, "", "", new byte[0])
                : post(target, headers, body, timeout);
    append(sink(1_000, 2_000, limited), 500);
    loop.advance(Duration.ofSeconds(20));

    assertThat(stored()).hasSize(500);
    assertThat(
            new String(unpacked(WriteMessage.joined(messages)), StandardCharsets.UTF_8)
                .split("cluster", -1))
        .as("no sample is sent twice")
        .hasSize(501);
  }

  @Test
  void aReceiptHasTheProblemOfItsOwnResult() {
    statuses.addAll(List.of(503, 400, 204, 400));
    List<Sample> one = List.of(new Sample(Labels.of("__name__", "r"), 1000, 1));
    var answer = sink(100).offer(List.of(one, one));
    loop.settle();
    List<Receipt> receipts = answer.join();
    assertThat(receipts.getFirst().settled()).isNotDone();
    assertThat(receipts.getFirst().problem().get().orElseThrow()).contains("queued", "503");

    loop.advance(Duration.ofSeconds(1));
    assertThat(receipts).allMatch(receipt -> receipt.settled().isDone());
    assertThat(receipts.getFirst().problem().get()).isEmpty();
    assertThat(receipts.getLast().problem().get().orElseThrow()).contains("rejected", "400");
  }
}
