package tocsin.mesh;

import io.prometheus.metrics.core.datapoints.GaugeDataPoint;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.durable.NotDurableException;
import tocsin.durable.RecordLog;
import tocsin.loop.EventLoop;

/// Writes a map's records to its log in batches. Failed writes are retried at each tick, and
/// nothing counts as durable until they succeed. Confined to the map's loop.
final class LogWriter<K> {
  private static final Logger LOG = LoggerFactory.getLogger(LogWriter.class);

  private static final int AGAIN_AT_ONCE = 4_096;
  private static final int LARGEST_BATCH = 4_096;

  private final String map;
  private final EventLoop loop;
  private final RecordLog log;
  private final MeshMetrics metrics;
  private final GaugeDataPoint unloggedGauge;
  private final Function<K, byte[]> encoded;

  /// The next batch and its keys.
  private List<byte[]> batch = new ArrayList<>();

  private List<K> batchKeys = new ArrayList<>();

  /// Keys whose latest record is not on disk, with the serial number of the failure.
  private final Map<K, Long> refused = new LinkedHashMap<>();

  private long refusals;

  /// Results from the disk thread. A full loop rejects tasks, but must not miss a failure. The
  /// disk's queue bounds the length.
  private final Queue<Answer<K>> answers = new ConcurrentLinkedQueue<>();

  /// The number of retries in flight.
  private int inFlight;

  private boolean failing;

  private sealed interface Answer<K> {}

  private record Refused<K>(List<K> keys, Exception failure) implements Answer<K> {}

  /// The result of [#appendAhead].
  private record Ahead<K>(K key, @Nullable Exception failure, Consumer<Optional<Exception>> then)
      implements Answer<K> {}

  /// The result of retrying a numbered failure.
  private record Again<K>(K key, long refusal, @Nullable Exception failure) implements Answer<K> {}

  /// Creates a writer; `encoded` returns a key's current record, or nothing if it has expired.
  LogWriter(
      String map, EventLoop loop, RecordLog log, MeshMetrics metrics, Function<K, byte[]> encoded) {
    this.map = map;
    this.loop = loop;
    this.log = log;
    this.metrics = metrics;
    this.unloggedGauge = metrics.unlogged.labelValues(map);
    this.encoded = encoded;
  }

  void append(K key, byte[] bytes) {
    batch.add(bytes);
    batchKeys.add(key);
    if (batch.size() == LARGEST_BATCH) {
      send(_ -> {});
    }
  }

  /// Logs records that are not applied yet, and calls back on the loop with the error, if any. They
  /// are never retried. After an error, the current record of `key` probes the disk instead.
  void appendAhead(K key, List<byte[]> records, Consumer<Optional<Exception>> then) {
    log.append(
        records,
        failure -> {
          answers.add(new Ahead<>(key, failure, then));
          later(this::hear);
        });
  }

  /// Submits the batch.
  ///
  /// @param then called on the loop with the result
  private void send(Consumer<@Nullable Exception> then) {
    List<K> keys = batchKeys;
    List<byte[]> records = batch;
    batch = new ArrayList<>();
    batchKeys = new ArrayList<>();
    log.append(
        records,
        failure -> {
          if (failure != null) {
            answers.add(new Refused<>(keys, failure));
          }
          later(() -> {
            hear();
            then.accept(failure);
          });
        });
  }

  private void hear() {
    for (Answer<K> next = answers.poll(); next != null; next = answers.poll()) {
      switch (next) {
        case Refused<K>(List<K> keys, Exception failure) -> {
          keys.forEach(this::isRefused);
          isTroubled(failure);
        }
        case Ahead<K>(K key, var failure, var then) -> {
          if (failure != null) {
            isRefused(key);
            isTroubled(failure);
          }
          then.accept(
              Optional.ofNullable(failure)
                  .map(cause -> new NotDurableException(log.trouble().orElse(cause.toString()))));
        }
        case Again<K>(K key, long refusal, var failure) -> {
          inFlight--;
          if (failure == null) {
            refused.remove(key, refusal);
          } else {
            isTroubled(failure);
          }
        }
      }
    }
  }

  private void isRefused(K key) {
    refusals++;
    refused.put(key, refusals);
  }

  private void isTroubled(Exception failure) {
    if (!failing) {
      failing = true;
      LOG.atError()
          .addKeyValue("map", map)
          .addKeyValue("err", String.valueOf(failure.getMessage()))
          .log("Writing to disk failed; accepted changes will stay in memory and be" + " retried");
    }
  }

  /// The current disk error, if any.
  Optional<String> trouble() {
    return failing ? Optional.of(log.trouble().orElse("disk write failed")) : Optional.empty();
  }

  /// Calls back on the loop when everything appended so far is durable, or with the error.
  void whenDurable(Consumer<Optional<Exception>> then) {
    send(failure -> {
      if (failure == null && refused.isEmpty()) {
        then.accept(Optional.empty());
      } else {
        String reason = trouble().orElse(String.valueOf(failure));
        then.accept(Optional.of(new NotDurableException(reason)));
      }
    });
  }

  /// If the loop is full or closed, the task is dropped and its waiter times out or retries.
  private void later(Runnable task) {
    try {
      loop.execute(task);
    } catch (RejectedExecutionException e) {
      metrics.refused.labelValues("loop").inc();
    }
  }

  /// Whether there is nothing to flush or retry.
  boolean isIdle() {
    return batch.isEmpty() && !failing && answers.isEmpty();
  }

  /// Flushes the batch and retries failed writes.
  void tick() {
    hear();
    if (!batch.isEmpty()) {
      send(_ -> {});
    }
    if (!refused.isEmpty()) {
      writeAgain();
    } else if (failing && log.trouble().isEmpty()) {
      failing = false;
      LOG.atInfo().addKeyValue("map", map).log("Writing to disk has recovered");
    }
    unloggedGauge.set(refused.size());
  }

  /// Probes with one record while the disk is failing. Records are retried separately, so an
  /// oversized one blocks no others.
  private void writeAgain() {
    if (inFlight > 0) {
      return;
    }
    int max = log.trouble().isPresent() ? 1 : AGAIN_AT_ONCE;
    List<Map.Entry<K, Long>> first =
        refused.entrySet().stream().limit(max).map(Map.Entry::copyOf).toList();
    for (Map.Entry<K, Long> each : first) {
      K key = each.getKey();
      long refusal = each.getValue();
      // Move it to the end, so that the next probe uses another record.
      refused.remove(key);
      byte[] bytes = encoded.apply(key);
      if (bytes.length > 0) {
        refused.put(key, refusal);
        inFlight++;
        log.append(
            bytes,
            failure -> {
              answers.add(new Again<>(key, refusal, failure));
              later(this::hear);
            });
      }
    }
  }
}
