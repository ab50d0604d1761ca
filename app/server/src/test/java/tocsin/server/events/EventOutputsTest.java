package tocsin.server.events;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.config.alertmanager.EventOutput;
import tocsin.http.Tls;

class EventOutputsTest {
  private static final ProtoMessage EVENT =
      new ProtoMessage().string(1, "a", "b").uint32(2, "c", 300);
  private final EventMetrics metrics = EventMetrics.register(new PrometheusRegistry());

  @ParameterizedTest
  @CsvSource({"2, 1000", "100, 37"})
  void batchesKeepTheirLimitsAndOverflowIsCounted(int maxEvents, int maxBytes) {
    var sizes = new ArrayList<Integer>();
    var queue =
        new OutputQueue(
            "test",
            events -> sizes.add(events.size()),
            5,
            new EventOutput.Batch(maxEvents, maxBytes, Duration.ofHours(1)),
            metrics);
    for (int i = 0; i < 7; i++) {
      queue.offer(EventType.ALERT_CREATED, EVENT);
    }
    queue.start(1).beginClose();
    queue.finishClose(Instant.now().plusSeconds(30));
    assertThat(sizes).containsExactly(2, 2, 1);
    assertThat(metrics.outputDrops().labelValues("test").get()).isEqualTo(2);
  }

  @Test
  void kafkaGetsProtobufKeyedByTheHost() throws Exception {
    var producer =
        new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer());
    var properties = new HashMap<String, Object>();
    var sink =
        new KafkaSink(
            new EventOutput.Kafka(
                List.of("broker"),
                "events",
                "id",
                true,
                "leader",
                "zstd",
                1,
                Optional.of(Tls.DEFAULT)),
            "host",
            given -> {
              properties.putAll(given);
              return producer;
            });
    sink.write(List.of(sink.encode(EVENT)));
    assertThat(properties)
        .containsEntry("bootstrap.servers", List.of("broker:9092"))
        .containsEntry("acks", "1")
        .containsEntry("security.protocol", "SSL");
    assertThat(producer.history().getFirst().key()).asString(UTF_8).isEqualTo("host");
    assertThat(producer.history().getFirst().value()).asHexString().isEqualTo("0A016210AC02");
  }

  /// The root POM gives Kafka newer codecs than it was built with.
  @ParameterizedTest
  @ValueSource(strings = {"gzip", "snappy", "lz4", "zstd"})
  void kafkaCompressesWithTheShippedCodecs(String codec) {
    byte[] event = "alert ".repeat(1_000).getBytes(UTF_8);

    var batch = MemoryRecords.withRecords(Compression.of(codec).build(), new SimpleRecord(event));

    assertThat(batch.sizeInBytes()).isLessThan(event.length / 2);
    assertThat(batch.records().iterator().next().value()).isEqualTo(ByteBuffer.wrap(event));
  }
}
