package tocsin.server;

import java.time.Instant;
import java.util.List;
import tocsin.storage.codec.ProtoOut;
import tocsin.storage.codec.SeriesProto;

/// Typical samples, queries and rules for the training runs.
final class TrainingQueries {
  /// Queries over [#history].
  static final List<String> ALL =
      List.of(
          "requests_total",
          "sum by (job) (rate(requests_total[5m]))",
          "sum(rate(requests_total{status=~\"5..\"}[5m])) /" + " sum(rate(requests_total[5m]))",
          "rate(requests_total[1m]) * on (instance) group_left (job) memory",
          "histogram_quantile(0.99, sum by (le) (rate(latency_bucket[5m])))",
          "topk(3, memory) or memory > 10 unless memory{job=\"none\"}",
          "avg_over_time(memory[10m]) + max_over_time(memory[10m]) - memory offset 5m",
          "absent(nothing) and count(memory) by (job) > 0",
          "predict_linear(memory[10m], 3600) < deriv(memory[10m])",
          "label_replace(abs(-memory), \"host\", \"$1\", \"instance\", \"(.*)-.*\")",
          "max_over_time(sum(rate(requests_total[1m]))[10m:1m])",
          "quantile_over_time(0.9, memory[10m]) and on () vector(time() % 7)");

  private static final int SERIES = 12;
  private static final int SAMPLES = 80;
  private static final long INTERVAL = 15_000;
  private static final List<String> BOUNDS = List.of("0.1", "0.5", "1", "+Inf");

  private TrainingQueries() {}

  /// A rule file with a recording rule and an alerting rule for each query.
  static String rules() {
    var rules = new StringBuilder("groups:\n- name: training\n  interval: 1s\n  rules:\n");
    for (int i = 0; i < ALL.size(); i++) {
      rules.append(
"""
  - {record: 'job:r%1$d', expr: '%2$s'}
  - alert: A%1$d
    expr: |
      %2$s
    for: 2s
    labels: {severity: page}
    annotations: {summary: "{{ if $labels.job }}{{ $labels.job }}{{ end }} is at {{ $value | humanize }}"}
"""
              .formatted(i, ALL.get(i)));
    }
    return rules.toString();
  }

  /// A remote write request with enough samples before `end` for every query.
  static byte[] history(Instant end) {
    return samples(end.toEpochMilli() - INTERVAL, SAMPLES);
  }

  /// A remote write request with one sample for each series.
  static byte[] scrape(Instant at) {
    return samples(at.toEpochMilli(), 1);
  }

  private static byte[] samples(long end, int count) {
    var message = new ProtoOut(1 << 16);
    for (int i = 0; i < SERIES; i++) {
      String status = i % 4 == 0 ? "500" : "200";
      String bound = BOUNDS.get(i % BOUNDS.size());
      message.message(1, series("up", "job", "node", i, end, count));
      message.message(1, series("requests_total", "status", status, i, end, count));
      message.message(1, series("memory", "job", "node", i, end, count));
      message.message(1, series("latency_bucket", "le", bound, i, end, count));
    }
    return SeriesProto.compress(message.toBytes());
  }

  /// `name` must sort after `instance`.
  private static ProtoOut series(
      String metric, String name, String value, int number, long end, int count) {
    ProtoOut series =
        SeriesProto.series("__name__", metric, "instance", "host-" + number, name, value);
    for (int i = count - 1; i >= 0; i--) {
      long at = end - i * INTERVAL;
      long second = at / 1000;
      double sample =
          switch (metric) {
            case "up" -> 1;
            case "memory" -> second % 9 + number / 8.0;
            default -> (double) second * (number + 1);
          };
      SeriesProto.addSample(series, at, sample);
    }
    return series;
  }
}
