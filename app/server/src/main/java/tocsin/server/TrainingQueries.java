package tocsin.server;

import java.util.List;
import tocsin.storage.codec.ProtoOut;
import tocsin.storage.codec.SeriesProto;

/// Typical samples and queries for the training run.
final class TrainingQueries {
  /// Queries over [#samples].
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

  private static final int SERIES = 40;
  private static final int SAMPLES = 80;
  private static final long INTERVAL = 15_000;
  private static final List<String> BOUNDS = List.of("0.1", "0.5", "1", "+Inf");

  private TrainingQueries() {}

  /// A remote write request whose last samples are at `end`.
  static byte[] samples(long end) {
    var message = new ProtoOut(1 << 20);
    for (int i = 0; i < SERIES; i++) {
      String status = i % 4 == 0 ? "500" : "200";
      String bound = BOUNDS.get(i % BOUNDS.size());
      message.message(1, series("requests_total", "status", status, i, end));
      message.message(1, series("memory", "job", "node", i, end));
      message.message(1, series("latency_bucket", "le", bound, i, end));
    }
    return SeriesProto.compress(message.toBytes());
  }

  /// `name` must sort after `instance`.
  private static ProtoOut series(String metric, String name, String value, int number, long end) {
    ProtoOut series =
        SeriesProto.series("__name__", metric, "instance", "host-" + number, name, value);
    for (int i = 0; i < SAMPLES; i++) {
      double sample = metric.equals("memory") ? i % 9 + number / 8.0 : 3.0 * i * (number + 1);
      long at = end - (SAMPLES - 1 - i) * INTERVAL;
      SeriesProto.addSample(series, at, sample);
    }
    return series;
  }
}
