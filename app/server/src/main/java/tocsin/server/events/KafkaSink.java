package tocsin.server.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import tocsin.config.alertmanager.EventOutput;

/// Produces events to a Kafka topic, keyed by the host name. Used by one thread.
final class KafkaSink implements EventSink {
  private final EventOutput.Kafka settings;
  private final byte[] key;
  private final Function<Map<String, Object>, Producer<byte[], byte[]>> connect;

  /// Created on first use, because creating it fails while no broker name resolves.
  private volatile @Nullable Producer<byte[], byte[]> producer;

  KafkaSink(EventOutput.Kafka settings, String instance) {
    this(
        settings,
        instance,
        properties ->
            new KafkaProducer<>(properties, new ByteArraySerializer(), new ByteArraySerializer()));
  }

  KafkaSink(
      EventOutput.Kafka settings,
      String instance,
      Function<Map<String, Object>, Producer<byte[], byte[]>> connect) {
    this.settings = settings;
    this.key = instance.getBytes(UTF_8);
    this.connect = connect;
  }

  private Map<String, Object> properties() {
    var properties = new HashMap<String, Object>();
    properties.put(
        "bootstrap.servers",
        settings.brokers().stream()
            .map(broker -> broker.matches(".*:\\d+") ? broker : broker + ":9092")
            .toList());
    properties.put("client.id", settings.clientId());
    properties.put(
        "acks",
        switch (settings.acks()) {
          case "none" -> "0";
          case "leader" -> "1";
          default -> "all";
        });
    properties.put("compression.type", settings.compression());
    properties.put("enable.metrics.push", false);
    settings
        .tls()
        .ifPresent(tls ->
            properties.putAll(
                Map.of(
                    "security.protocol",
                    "SSL",
                    "ssl.engine.factory.class",
                    KafkaTls.class,
                    KafkaTls.SETTINGS,
                    tls)));
    return properties;
  }

  @Override
  public byte[] encode(ProtoMessage event) {
    return settings.protobuf() ? event.toBinary() : event.toJson();
  }

  @Override
  public void write(List<byte[]> events) throws IOException, InterruptedException {
    Producer<byte[], byte[]> current = producer;
    if (current == null) {
      current = connect.apply(properties());
      producer = current;
    }
    try {
      var pending = new ArrayList<Future<?>>();
      for (byte[] event : events) {
        Future<?> sent = current.send(new ProducerRecord<>(settings.topic(), key, event));
        // Without a reachable broker, each further send would block for a minute.
        if (sent.isDone()) {
          sent.get();
        } else {
          pending.add(sent);
        }
      }
      for (Future<?> sent : pending) {
        sent.get();
      }
    } catch (ExecutionException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  @Override
  public void close() {
    Optional.ofNullable(producer).ifPresent(open -> open.close(Duration.ZERO));
  }
}
