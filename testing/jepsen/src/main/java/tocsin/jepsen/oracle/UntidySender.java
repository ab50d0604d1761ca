package tocsin.jepsen.oracle;

import static tocsin.jepsen.oracle.Script.during;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import tocsin.labels.Labels;

/// Sends the series whose timestamps are not those of their arrival, by remote write. The oracle
/// sees each sample from the time at which it was sent, as a Prometheus that scraped it would.
final class UntidySender implements AutoCloseable {
  static final String JOB = "untidy";

  /// The age of a cloud exporter's samples in steps: three minutes at the usual interval.
  static final int CLOUD_AGE = 12;

  /// The length of a spike in steps, which is half of its rule's `for`.
  static final int SPIKE = 4;

  private static final int BATCH = 5;
  private static final Map<String, String> HEADERS =
      Map.of("Content-Type", "application/x-protobuf", "Content-Encoding", "snappy");

  private final long started = System.currentTimeMillis();
  private final long step;
  private final Random random;
  private final ExportQueue queue;
  private long round;
  private long lastJittered;

  UntidySender(Duration interval, Random random, LoadBalancer balancer) {
    this.step = interval.toMillis();
    this.random = random;
    this.queue = new ExportQueue(balancer);
    queue.every(interval, this::export);
  }

  private void export() {
    long now = System.currentTimeMillis();
    int errors = during(round, 6, SPIKE, 4 * SPIKE) ? 200 : 1;
    send(now, List.of(sample("cloud_errors", now - CLOUD_AGE * step, errors)));
    // Five at a time, and at least ten minutes old.
    if (round % BATCH == 0) {
      send(
          now,
          LongStream.range(0, BATCH)
              .mapToObj(i -> sample("cloud_up", now - (44 - i) * step, 1))
              .toList());
    }
    // Up to 20 s old, as cAdvisor's are.
    long jittered = now - random.nextLong(4 * step / 3);
    if (jittered > lastJittered) {
      lastJittered = jittered;
      send(now, List.of(sample("container_seconds_total", jittered, (jittered - started) / 1e3)));
    }
    // This clock loses six seconds in a minute.
    send(now, List.of(sample("slow_clock_up", now - (now - started) / 10, 1)));
    round++;
  }

  private static Sample sample(String metric, long timestamp, double value) {
    return new Sample(Labels.of(Labels.METRIC_NAME, metric, "job", JOB), timestamp, value);
  }

  private void send(long now, List<Sample> samples) {
    var request =
        new LoadBalancer.Request(
            JOB, "/api/v1/write", HEADERS, RemoteWrite.encode(samples), samples, now);
    queue.add(request);
  }

  @Override
  public void close() {
    queue.close();
  }
}
