package tocsin.jepsen.oracle;

import static tocsin.jepsen.oracle.Script.during;
import static tocsin.jepsen.oracle.Script.occurrences;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import tocsin.labels.Labels;

/// The pushed workloads: processes that export by OTLP, and so end without stale markers.
final class Pods {
  static final String JOB = "otlp";

  /// Processes export in different parts of a step.
  static final int PARTS = 4;

  /// How much a busy process counts in a second.
  private static final int RATE = 10;

  private final Script script;
  private final Duration interval;
  private final Random random;
  private final Map<Labels, Long> firstExports = new HashMap<>();

  Pods(Script script, Duration interval, Random random) {
    this.script = script;
    this.interval = interval;
    this.random = random;
  }

  /// The samples of one part of a step. Parts are counted from the first export.
  List<Sample> export(long part, long now) {
    long step = script.stepAt(now) - script.delay(JOB);
    int pod = (int) (part % PARTS);
    var samples = new ArrayList<Sample>();
    // A rolling deploy replaces four pods, two steps apart.
    String shop = "shop-" + pod + "-" + occurrences(step, 4 + 2 * pod, 24);
    samples.add(counter("shop_requests_total", shop, now, RATE));
    // Three of four workers die, and return without a backlog.
    if (pod == 0 || !during(step, 26, 12, 48)) {
      samples.add(counter("worker_jobs_total", "worker-" + pod, now, RATE));
    }
    // Five hosts die two steps apart, for longer than the lookback.
    for (int host = pod; host < 5; host += PARTS) {
      if (!during(step, 2 * host, 24, 48)) {
        samples.add(new Sample(series("host_up", "host-" + host), now, 1));
      }
    }
    if (pod == 1 && !during(step, 6, 16, 48)) {
      samples.add(counter("batch_jobs_total", "batch", now, RATE));
    }
    if (pod == 2) {
      addCanary(samples, step, now);
    }
    // At a step of 15 s, this is the SDKs' default of one export a minute.
    if (part % (4 * PARTS) == 3) {
      samples.add(counter("slow_requests_total", "slow", now, RATE));
    }
    // A push every five minutes, and a pod that is pushed only once.
    if (part % (20 * PARTS) == 0) {
      samples.add(
          new Sample(series("backup_failed", "backup"), now, during(step, 0, 20, 60) ? 1 : 0));
    }
    if (pod == 0) {
      samples.add(new Sample(series("queue_length", "pod-" + part), now, 1));
    }
    if (random.nextInt(6) == 0) {
      samples.add(new Sample(series("irregular", "cron"), now, 1));
    }
    return samples;
  }

  /// A canary fails every request, and is removed before its alert's `for` has passed.
  private void addCanary(List<Sample> samples, long step, long now) {
    samples.add(counter("api_requests_total", "stable", now, RATE));
    samples.add(counter("api_errors_total", "stable", now, 0));
    if (during(step, 2, 4, 36)) {
      String canary = "canary-" + occurrences(step, 2, 36);
      samples.add(counter("api_requests_total", canary, now, RATE));
      samples.add(counter("api_errors_total", canary, now, RATE));
    }
  }

  Duration partLength() {
    return interval.dividedBy(PARTS);
  }

  private Sample counter(String metric, String instance, long now, int rate) {
    Labels series = series(metric, instance);
    long age = now - firstExports.computeIfAbsent(series, _ -> now);
    return new Sample(series, now, Exporter.COUNTER_START + rate * age / 1000.0);
  }

  private static Labels series(String metric, String instance) {
    return Labels.of(Labels.METRIC_NAME, metric, "instance", instance, "job", JOB);
  }
}
