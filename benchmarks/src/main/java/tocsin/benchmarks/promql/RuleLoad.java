package tocsin.benchmarks.promql;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import tocsin.storage.codec.ByteOut;

/// Counters, and rules that read them, for the benchmarks that run real members.
final class RuleLoad {
  private static final int SERIES = 500;

  /// Half are recording rules, which aggregate as real ones do.
  private static final String[] SHAPES = {
    "record: r%d, expr: 'sum by (job) (rate(m_%d_total[5m]))'",
    "alert: A%d, expr: 'sum(rate(m_%d_total{path=~\"/api/[0-4]\"}[5m])) < 0', for: 5m",
    "record: r%d, expr: 'sum by (job, path) (rate(m_%d_total[5m]))'",
    "alert: A%d, expr: 'rate(m_%d_total[5m]) > 1e9', for: 2m",
    "record: r%d, expr: 'max_over_time(sum(rate(m_%d_total[1m]))[5m:1m])'",
    "alert: A%d, expr: 'avg_over_time(m_%d_total[5m]) < 0'",
    "record: r%d, expr: 'quantile(0.99, m_%d_total)'",
    "alert: A%d, expr: 'absent(m_%d_total{job=\"job-1\"})', for: 1m"
  };

  private final List<byte[]> series = new ArrayList<>();
  private final double[] values;
  private final Random random = new Random(7);

  /// Each metric has 500 series.
  RuleLoad(int metrics) {
    for (int i = 0; i < metrics * SERIES; i++) {
      series.add(
          Server.labels(
              "__name__", "m_" + i / SERIES + "_total",
              "instance", "host-" + i % 50,
              "job", "job-" + i % 5,
              "path", "/api/" + i % SERIES / 50));
    }
    values = new double[series.size()];
  }

  static String rules(int rules, int groups, int metrics) {
    var text = new StringBuilder("groups:\n");
    for (int i = 0; i < rules; i++) {
      if (i % (rules / groups) == 0) {
        text.append("- name: g").append(i / (rules / groups)).append("\n  rules:\n");
      }
      String rule = SHAPES[i % SHAPES.length].formatted(i, i / SHAPES.length % metrics);
      text.append("  - {").append(rule).append("}\n");
    }
    return text.toString();
  }

  void scrape(long at, List<Server> members) throws IOException, InterruptedException {
    var message = new ByteOut(1 << 20);
    for (int i = 0; i < values.length; i++) {
      values[i] += random.nextInt(40);
      Server.series(message, series.get(i), new long[] {at}, new double[] {values[i]});
      if (message.size() > 500_000 || i == values.length - 1) {
        for (Server member : members) {
          member.write(message);
        }
        message = new ByteOut(1 << 20);
      }
    }
  }
}
