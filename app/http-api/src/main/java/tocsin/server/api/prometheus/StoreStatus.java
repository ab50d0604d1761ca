package tocsin.server.api.prometheus;

import com.google.common.collect.Ordering;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tocsin.labels.Labels;
import tocsin.promql.source.LabelCounter;

/// Collects cardinality statistics.
final class StoreStatus implements LabelCounter {
  private static final Comparator<Map.Entry<String, Long>> LARGEST =
      Map.Entry.<String, Long>comparingByValue()
          .reversed()
          .thenComparing(Map.Entry.comparingByKey());

  private final Map<String, Long> byMetric = new HashMap<>();
  private final Map<String, List<Map.Entry<String, Long>>> byLabel = new HashMap<>();

  @Override
  public void count(String name, String value, int series) {
    if (name.equals(Labels.METRIC_NAME)) {
      byMetric.put(value, (long) series);
    }
    byLabel.computeIfAbsent(name, _ -> new ArrayList<>()).add(Map.entry(value, (long) series));
  }

  /// The response of `/status/tsdb`.
  ///
  /// @param head additional head statistics
  Map<String, Object> tree(int series, Map<String, Object> head, int limit) {
    var values = new HashMap<String, Long>();
    var bytes = new HashMap<String, Long>();
    var pairs = new HashMap<String, Long>();
    byLabel.forEach((name, counts) -> {
      values.put(name, (long) counts.size());
      bytes.put(
          name,
          counts.stream()
              .mapToLong(each -> each.getKey().getBytes(StandardCharsets.UTF_8).length)
              .sum());
      // Only the largest pairs of each label can be among the largest of all.
      Ordering.from(LARGEST)
          .leastOf(counts, limit)
          .forEach(pair -> pairs.put(name + "=" + pair.getKey(), pair.getValue()));
    });
    var stats = new LinkedHashMap<String, Object>();
    stats.put("numSeries", series);
    stats.put("numLabelPairs", byLabel.values().stream().mapToInt(List::size).sum());
    stats.putAll(head);
    var tree = new LinkedHashMap<String, Object>();
    tree.put("headStats", stats);
    tree.put("seriesCountByMetricName", largest(byMetric, limit));
    tree.put("labelValueCountByLabelName", largest(values, limit));
    tree.put("memoryInBytesByLabelName", largest(bytes, limit));
    tree.put("seriesCountByLabelValuePair", largest(pairs, limit));
    return tree;
  }

  private static List<Map<String, Object>> largest(Map<String, Long> counts, int limit) {
    return Ordering.from(LARGEST).leastOf(counts.entrySet(), limit).stream()
        .map(entry -> {
          var item = new LinkedHashMap<String, Object>();
          item.put("name", entry.getKey());
          item.put("value", entry.getValue());
          return (Map<String, Object>) item;
        })
        .toList();
  }
}
