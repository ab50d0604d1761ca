package tocsin.benchmarks.steady;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Waiting;
import tocsin.jepsen.process.WriteRequest;

/// Days of history for rules with long windows: burn rates, predictions and a subquery.
///
/// The arguments are `rules`, `history` or `measure`, then the series, the days, and each [Stack].
public final class LongWindowLoad {
  private static final long HISTORY_STEP = Duration.ofMinutes(1).toMillis();
  private static final long HISTORY_BATCH = Duration.ofMinutes(30).toMillis();
  private static final Duration LIVE_STEP = Duration.ofSeconds(15);
  private static final int WARM_UP_ROUNDS = 12;
  private static final int MEASURED_ROUNDS = 8;
  private static final int PODS_PER_SERVICE = 5;
  private static final int PODS_PER_REQUEST = 250;
  private static final List<String> OUTCOMES = List.of("ok", "rejected", "failed");

  /// Counters are functions of the time since this one, so that each run continues the last.
  private static final long ORIGIN = 1_700_000_000_000L;

  private final int pods;
  private final int days;
  private final List<Stack> stacks;

  private LongWindowLoad(int series, int days, List<Stack> stacks) {
    this.pods = series / (OUTCOMES.size() + 1);
    this.days = days;
    this.stacks = stacks;
  }

  /// Runs one phase of the benchmark.
  public static void main(String[] arguments) {
    var load =
        new LongWindowLoad(
            Integer.parseInt(arguments[1]),
            Integer.parseInt(arguments[2]),
            Arrays.stream(arguments).skip(3).map(Stack::parse).toList());
    switch (arguments[0]) {
      case "rules" -> load.printRules();
      case "history" -> load.sendHistory();
      case "measure" -> load.measure();
      default -> throw new IllegalArgumentException("unknown phase " + arguments[0]);
    }
  }

  private static String errorRatio(String window) {
    return "sum by (service) (rate(calls_total{outcome=\"failed\"}[%s])) / sum by (service) (rate(calls_total[%s]))"
        .formatted(window, window);
  }

  private List<String> expressions() {
    String all = days + "d";
    return List.of(
        errorRatio("5m"),
        errorRatio("30m"),
        errorRatio("1h"),
        errorRatio("6h"),
        errorRatio("1d"),
        errorRatio(all),
        "min_over_time(volume_free_bytes[" + all + "])",
        "avg_over_time(volume_free_bytes[" + all + "])",
        "stddev_over_time(volume_free_bytes[1d])",
        "predict_linear(volume_free_bytes[6h], 86400)",
        "predict_linear(volume_free_bytes[" + all + "], 7 * 86400)",
        "sum by (service) (resets(calls_total[1d]))",
        "max_over_time(sum by (service) (rate(calls_total[10m]))[" + all + ":5m])",
        "sum by (service) (increase(calls_total[1h] offset 1d))");
  }

  private void printRules() {
    System.out.println("groups:\n- name: long\n  interval: 15s\n  rules:");
    List<String> all = expressions();
    for (int i = 0; i < all.size(); i++) {
      System.out.printf("  - {record: 'long:rule%d', expr: '%s'}%n", i, all.get(i));
    }
  }

  private void sendHistory() {
    long from = System.currentTimeMillis() - Duration.ofDays(days).toMillis();
    while (from < System.currentTimeMillis()) {
      long to = Math.min(from + HISTORY_BATCH, System.currentTimeMillis());
      long[] times = LongStream.iterate(from, at -> at <= to, at -> at + HISTORY_STEP).toArray();
      send(times);
      from = times[times.length - 1] + HISTORY_STEP;
    }
    // Meanwhile the stores write their blocks.
    run(WARM_UP_ROUNDS);
    for (String query : List.of(errorRatio(days + "d"), expressions().get(6))) {
      System.out.println("first query: " + query);
      stacks.forEach(stack -> printFirstQuery(stack, query));
    }
  }

  private static void printFirstQuery(Stack stack, String query) {
    String path = "/api/v1/query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8);
    long start = System.nanoTime();
    Http.get(stack.stores().getFirst().resolve(path), Duration.ofMinutes(2)).required();
    System.out.printf("%-16s %6d ms%n", stack.name(), (System.nanoTime() - start) / 1_000_000);
  }

  private void measure() {
    run(WARM_UP_ROUNDS);
    Stack.measure(stacks, () -> run(MEASURED_ROUNDS));
    List<List<JsonNode>> seconds =
        stacks.stream()
            .map(stack -> stack.rules().at("/data/groups/0/rules").findValues("evaluationTime"))
            .toList();
    System.out.println("milliseconds of the last evaluation, in the same order:");
    List<String> all = expressions();
    for (int i = 0; i < all.size(); i++) {
      for (List<JsonNode> ofStack : seconds) {
        System.out.printf("%9.1f", ofStack.get(i).asDouble() * 1e3);
      }
      System.out.println("  " + all.get(i));
    }
  }

  private void run(int rounds) {
    for (int i = 0; i < rounds; i++) {
      long now = System.currentTimeMillis();
      send(new long[] {now});
      Waiting.pause(
          LIVE_STEP.minusMillis(Math.min(LIVE_STEP.toMillis(), System.currentTimeMillis() - now)));
    }
  }

  private void send(long[] times) {
    for (int first = 0; first < pods; first += PODS_PER_REQUEST) {
      var request = new WriteRequest();
      IntStream.range(first, Math.min(pods, first + PODS_PER_REQUEST))
          .forEach(pod -> add(request, pod, times));
      byte[] body = request.body();
      stacks.forEach(stack -> stack.write(body));
    }
  }

  private static void add(WriteRequest request, int pod, long[] times) {
    String name = "pod-" + pod;
    String service = "service-" + pod / PODS_PER_SERVICE;
    for (String outcome : OUTCOMES) {
      double perSecond = 30 / Math.pow(15, OUTCOMES.indexOf(outcome));
      request.add(
          times,
          at -> Math.floor(perSecond * ((at - ORIGIN) / 1e3 + 600 * Math.sin(at / 1e6 + pod))),
          "__name__",
          "calls_total",
          "outcome",
          outcome,
          "pod",
          name,
          "service",
          service);
    }
    request.add(
        times,
        at -> Math.floor(1e12 - (at - ORIGIN) / 1e3 * (pod % 100) + 1e6 * Math.cos(at / 4e5 + pod)),
        "__name__",
        "volume_free_bytes",
        "pod",
        name,
        "service",
        service);
  }
}
