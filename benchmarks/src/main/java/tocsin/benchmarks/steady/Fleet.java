package tocsin.benchmarks.steady;

import java.util.Arrays;
import java.util.Random;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tocsin.jepsen.process.WriteRequest;

/// Synthetic hosts and their rules. A host has 100 metrics of five series. As with real exporters,
/// many values are constant, and rules read a fifth of the metrics.
final class Fleet {
  static final int SERIES_PER_HOST = 500;
  private static final int DEVICES = 5;
  private static final int GROUPS = 10;

  /// Each group reads one counter and one gauge.
  private static final String GROUP =
"""
- name: subsystem#
  interval: 15s
  rules:
  - {record: 'instance:events#:rate5m', expr: 'sum without (device) (rate(events#_total[5m]))'}
  - {record: 'job:usage#:avg', expr: 'avg by (job) (usage#_bytes)'}
  - {alert: Busy#, expr: 'instance:events#:rate5m > 1e6', for: 5m}
  - {alert: Errors#, expr: 'rate(events#_total{device="dev0"}[2m]) / ignoring (device) rate(events#_total{device="dev1"}[2m]) > 100', for: 2m}
  - {alert: Filling#, expr: 'predict_linear(usage#_bytes{device=~"dev[01]"}[1h], 3600) < 0 and usage#_bytes < 1e3', for: 1h}
  - {alert: Stalled#, expr: '(increase(events#_total[5m]) == 0) * on (instance) group_left () setting0_info{device="dev0"}', for: 10m}
  - {alert: Missing#, expr: 'absent(usage#_bytes{job="node"})', for: 5m}
  - alert: High#
    expr: 'max by (instance) (usage#_bytes{instance=~".*00"}) > 0'
    annotations: {summary: '{{ $labels.instance }} uses {{ $value | humanize1024 }}B'}
""";

  private final Random random = new Random(1);

  static String rules() {
    return IntStream.range(0, GROUPS)
        .mapToObj(i -> GROUP.replace("#", Integer.toString(i)))
        .collect(Collectors.joining("", "groups:\n", ""));
  }

  /// Adds one scrape of a host.
  ///
  /// @param more names and values of further labels, which sort after `job`
  void scrape(int host, long timestamp, WriteRequest into, String... more) {
    scrape(host, _ -> timestamp, into, more);
  }

  /// The same with a timestamp for each series, by its number.
  void scrape(int host, IntToLongFunction timestamps, WriteRequest into, String... more) {
    for (int i = 0; i < SERIES_PER_HOST; i++) {
      long timestamp = timestamps.applyAsLong(i);
      int metric = i / DEVICES;
      String name =
          switch (metric % 3) {
            case 0 -> "setting" + metric / 3 + "_info";
            case 1 -> "events" + metric / 3 + "_total";
            default -> "usage" + metric / 3 + "_bytes";
          };
      long value =
          switch (metric % 3) {
            case 0 -> 1;
            case 1 -> timestamp / 100 + random.nextInt(100);
            default -> 1_000_000 + random.nextInt(1_000);
          };
      String[] labels = {
        "__name__", name, "device", "dev" + i % DEVICES, "instance", "host-" + host, "job", "node"
      };
      String[] all = Arrays.copyOf(labels, labels.length + more.length);
      System.arraycopy(more, 0, all, labels.length, more.length);
      into.add(timestamp, (double) value, all);
    }
  }
}
