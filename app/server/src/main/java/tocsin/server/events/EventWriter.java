package tocsin.server.events;

import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tocsin.config.alertmanager.EventOutput;
import tocsin.config.alertmanager.EventOutput.Named;
import tocsin.http.HttpSender;
import tocsin.http.Network;

/// Encodes events on a thread of its own and passes them to the configured outputs. Recording never
/// blocks.
final class EventWriter implements AutoCloseable {
  private static final int CAPACITY = 8192;
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(5);
  private static final EventOutput.Batch AVAILABLE =
      new EventOutput.Batch(1024, 1 << 20, Duration.ZERO);
  private static final EventOutput.Batch SINGLE = new EventOutput.Batch(1, 0, Duration.ZERO);

  private final String instance;
  private final IntSupplier position;
  private final Network network;
  private final EventMetrics metrics;
  private final ThreadPoolExecutor encoder =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(CAPACITY),
          Thread.ofVirtual().name("event-encoder").factory());
  private volatile Map<Named, OutputQueue> outputs = Map.of();

  EventWriter(String instance, IntSupplier position, Network network, PrometheusRegistry registry) {
    this.instance = instance;
    this.position = position;
    this.network = network;
    this.metrics = EventMetrics.register(registry);
    GaugeWithCallback.builder()
        .name("alertmanager_event_recorder_queue_length")
        .help("Events waiting to be encoded.")
        .callback(gauge -> gauge.call(encoder.getQueue().size()))
        .register(registry);
  }

  /// Replaces the outputs. Unchanged ones keep their queues.
  ///
  /// @throws IllegalArgumentException if one cannot be created; the old outputs then stay
  void use(List<Named> configured) {
    Map<Named, OutputQueue> old = outputs;
    var next = new HashMap<>(old);
    next.keySet().retainAll(configured);
    try {
      configured.forEach(output -> next.computeIfAbsent(output, this::open));
      outputs = Map.copyOf(next);
    } finally {
      drain(
          Stream.concat(old.values().stream(), next.values().stream())
              .filter(queue -> !outputs.containsValue(queue))
              .toList());
    }
  }

  private OutputQueue open(Named named) {
    String name = named.name();
    return switch (named.output()) {
      // The file is opened for each batch, so it can be rotated at any time.
      case EventOutput.File(Path path) ->
          lineOutput(
              name,
              events ->
                  Files.write(
                      path, lines(events), StandardOpenOption.CREATE, StandardOpenOption.APPEND));
      case EventOutput.Stdout() -> lineOutput(name, events -> System.out.write(lines(events)));
      case EventOutput.Webhook webhook ->
          new OutputQueue(
                  name,
                  new WebhookSink(webhook, new HttpSender(webhook.http(), network)),
                  CAPACITY,
                  webhook.batch().orElse(SINGLE),
                  metrics)
              .start(webhook.workers());
      case EventOutput.Kafka kafka ->
          new OutputQueue(
                  name, new KafkaSink(kafka, instance), kafka.bufferSize(), AVAILABLE, metrics)
              .start(1);
    };
  }

  private OutputQueue lineOutput(String name, EventSink sink) {
    return new OutputQueue(name, sink, CAPACITY, AVAILABLE, metrics).start(1);
  }

  private static byte[] lines(List<byte[]> events) {
    var lines = new ByteArrayOutputStream();
    for (byte[] event : events) {
      lines.writeBytes(event);
      lines.write('\n');
    }
    return lines.toByteArray();
  }

  void record(EventType type, Supplier<ProtoMessage> payload) {
    if (outputs.isEmpty()) {
      return;
    }
    Instant now = Instant.now();
    try {
      encoder.execute(() -> write(type, now, payload.get()));
    } catch (RejectedExecutionException _) {
      metrics.dropped().labelValues(type.label()).inc();
    }
  }

  private void write(EventType type, Instant at, ProtoMessage payload) {
    var event =
        new ProtoMessage()
            .timestamp(1, "@timestamp", at)
            .string(2, "instance", instance)
            .message(3, "data", type.wrap(payload))
            .uint32(4, "clusterPosition", position.getAsInt());
    outputs.values().forEach(output -> output.offer(type, event));
  }

  private static void drain(Collection<OutputQueue> queues) {
    Instant deadline = Instant.now().plus(DRAIN_TIMEOUT);
    queues.forEach(OutputQueue::beginClose);
    queues.forEach(queue -> queue.finishClose(deadline));
  }

  @Override
  public void close() {
    encoder.close();
    drain(outputs.values());
  }
}
