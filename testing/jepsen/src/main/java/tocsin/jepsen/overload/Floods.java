package tocsin.jepsen.overload;

import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.WriteRequest;

/// Sends a multiple of what the members can hold, in turn to each, and counts the responses.
/// Thread-safe.
final class Floods {
  private static final int BATCH = 250;

  /// Below what a member reserves for one series or alert, so the floods are at least as large as
  /// intended.
  private static final int ITEM_BYTES = 900;

  private static final List<String> QUERIES =
      List.of(
          "count_values without () (\"v\", flood + time())",
          "count(flood * flood * flood)",
          "avg by (id) (flood)",
          "count(max_over_time(flood[1h:1s]))");

  private final List<Member> members;
  private final int factor;
  private final String padding;
  private final Map<String, Long> responses = new ConcurrentHashMap<>();

  Floods(List<Member> members, int factor, int padding) {
    this.members = members;
    this.factor = factor;
    this.padding = "x".repeat(padding);
  }

  /// Groups whose rules each return all of the flood, or a tenth of it.
  static String ruleGroups(int factor) {
    return IntStream.range(0, factor)
        .mapToObj(i ->
"""
- name: flood%1$d
  interval: 15s
  rules:
  - {alert: All%1$d, expr: flood}
  - {alert: Tenth%1$d, expr: 'flood{shard="%2$d"}'}
  - {record: 'copy:%1$d', expr: flood * flood}
"""
                .formatted(i, i % 10))
        .collect(Collectors.joining());
  }

  /// Counts by flood and status. Status 0 means no response.
  Map<String, Long> responses() {
    return new TreeMap<>(responses);
  }

  void series() {
    for (long batch = batches("series", ITEM_BYTES + padding.length()); batch > 0; batch--) {
      var request = new WriteRequest();
      for (int i = 0; i < BATCH; i++) {
        request.add(
            System.currentTimeMillis(),
            1,
            "__name__",
            "flood",
            "id",
            batch + "-" + i + padding,
            "shard",
            Integer.toString(i % 10));
      }
      send(
          "series", batch, member -> Http.postSamples(member.uri("/api/v1/write"), request.body()));
    }
  }

  void alerts() {
    for (long batch = batches("alerts", ITEM_BYTES + 2 * padding.length()); batch > 0; batch--) {
      var alerts = new StringJoiner(",", "[", "]");
      for (int i = 0; i < BATCH; i++) {
        alerts.add(
            "{\"labels\":{\"alertname\":\"Flood\",\"id\":\"" + batch + "-" + i + padding + "\"}}");
      }
      send("alerts", batch, member -> Http.post(member.uri("/api/v2/alerts"), alerts.toString()));
    }
  }

  /// Sends all queries at once. Most need more than the whole query budget.
  void queries() {
    long now = Instant.now().getEpochSecond();
    try (var clients = Executors.newVirtualThreadPerTaskExecutor()) {
      IntStream.range(0, 2 * factor * members.size())
          .forEach(i -> {
            String path =
                "/api/v1/query_range?step=1&start=%d&end=%d&query=%s"
                    .formatted(
                        now - 20,
                        now,
                        URLEncoder.encode(QUERIES.get(i % QUERIES.size()), StandardCharsets.UTF_8));
            clients.execute(() -> send("queries", i, member -> Http.get(member.uri(path))));
          });
    }
  }

  private long batches(String use, int itemBytes) {
    String metric = "tocsin_memory_limit_bytes{use=\"" + use + "\"}";
    double limit =
        Http.get(members.getFirst().uri("/metrics"))
            .body()
            .lines()
            .filter(line -> line.startsWith(metric))
            .mapToDouble(line -> Double.parseDouble(line.substring(metric.length())))
            .sum();
    return (long) (factor * limit / itemBytes / BATCH);
  }

  private void send(String flood, long turn, Function<Member, Http.Answer> request) {
    int status;
    try {
      status = request.apply(members.get((int) (turn % members.size()))).status();
    } catch (UncheckedIOException _) {
      status = 0;
    }
    responses.merge(flood + " " + status, 1L, Long::sum);
  }
}
