package tocsin.benchmarks.promql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Measures what a rewind costs the current evaluations. A sender is punctual, then stops, and then
/// delivers its backlog as fast as the member accepts it.
///
/// Arguments: rules, groups, metrics (of 500 series each), the rule file that the member watches,
/// seconds before and of the lag, and `http://host:port,pid` of the member.
public final class Rewind {
  private static final Duration STEP = Duration.ofSeconds(15);
  private static final int HISTORY = 24;
  private static final Duration MAX_SETTLE = Duration.ofSeconds(15);
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final String REWINDS = "tocsin_rule_rewinds_total";

  private final Server member;
  private final RuleLoad load;
  private final Set<Slot> evaluations = new HashSet<>();
  private final NavigableMap<Instant, Double> settle = new TreeMap<>();
  private Map<String, Double> metrics = Map.of();
  private Instant nextScrape = Instant.now().minus(STEP.multipliedBy(HISTORY));
  private Instant nextPoll = Instant.now();
  private double peakReserved;

  private Rewind(Server member, RuleLoad load) {
    this.member = member;
    this.load = load;
  }

  /// Runs the benchmark.
  public static void main(String[] arguments) throws Exception {
    int rules = Integer.parseInt(arguments[0]);
    int groups = Integer.parseInt(arguments[1]);
    int metrics = Integer.parseInt(arguments[2]);
    var run = new Rewind(new Server(arguments[6]), new RuleLoad(metrics));
    run.sendDueScrapes();
    Files.writeString(Path.of(arguments[3]), RuleLoad.rules(rules, groups, metrics));
    run.member.reload();
    run.measure(Integer.parseInt(arguments[4]), Integer.parseInt(arguments[5]));
  }

  private void measure(int punctualSeconds, int lagSeconds)
      throws IOException, InterruptedException {
    Instant loaded = Instant.now();
    Instant lagging = loaded.plusSeconds(punctualSeconds);
    runUntil(lagging, true);
    Instant returned = lagging.plusSeconds(lagSeconds);
    runUntil(returned, false);
    Map<String, Double> before = metrics;
    double cpu = member.cpuSeconds();
    sendDueScrapes();
    Instant delivered = Instant.now();
    Instant rewound = awaitRewinds(before);
    // The evaluations that were due meanwhile may still have to start.
    runUntil(rewound.plusSeconds((long) metric("tocsin_rule_settle_seconds") + 3), true);
    evaluations.addAll(Slot.read(member));

    report("punctual, after the first evaluations", loaded.plus(STEP), lagging);
    report("during the lag", lagging, returned.minus(MAX_SETTLE));
    report("during the backlog and the rewinds", returned.minus(MAX_SETTLE), rewound);
    System.out.printf(
        "backlog delivered in %.1f s and evaluated after %.1f s: %.0f rewinds of groups"
            + " took %.1f s for %.0f rule evaluations; %.1f CPU seconds in all%n",
        seconds(returned, delivered),
        seconds(returned, rewound),
        increase(before, REWINDS),
        increase(before, "tocsin_rule_rewind_seconds_total"),
        increase(before, "tocsin_rule_deferred_evaluations_total"),
        member.cpuSeconds() - cpu);
    System.out.printf(
        "memory: at most %.0f of the budget's %.0f MiB reserved, %.0f reservations"
            + " rejected, peak %d MiB resident; %.0f rule evaluations failed, %.0f"
            + " missed%n",
        peakReserved / (1 << 20),
        metric("tocsin_memory_budget_bytes") / (1 << 20),
        metric("tocsin_memory_rejections_total"),
        member.peakMegabytes(),
        metric("prometheus_rule_evaluation_failures_total"),
        metric("prometheus_rule_group_iterations_missed_total"));
  }

  /// Returns the first time after the backlog at which no rewind waited or ran.
  private Instant awaitRewinds(Map<String, Double> before)
      throws IOException, InterruptedException {
    Instant deadline = Instant.now().plus(TIMEOUT);
    do {
      if (Instant.now().isAfter(deadline)) {
        throw new IllegalStateException("the rewinds have not ended after " + TIMEOUT);
      }
      runUntil(Instant.now().plusSeconds(2), true);
    } while (increase(before, REWINDS) == 0 || metric("tocsin_rule_rewind_lag_seconds") > 0);
    return Instant.now();
  }

  private void runUntil(Instant end, boolean sending) throws IOException, InterruptedException {
    while (Instant.now().isBefore(end)) {
      if (sending) {
        sendDueScrapes();
      }
      poll();
      Thread.sleep(50);
    }
  }

  private void sendDueScrapes() throws IOException, InterruptedException {
    while (nextScrape.isBefore(Instant.now())) {
      load.scrape(nextScrape.toEpochMilli(), List.of(member));
      nextScrape = nextScrape.plus(STEP);
      poll();
    }
  }

  /// Reads the evaluation history and the metrics, each summed over its labels, once a second.
  private void poll() throws IOException, InterruptedException {
    if (Instant.now().isBefore(nextPoll)) {
      return;
    }
    nextPoll = Instant.now().plusSeconds(1);
    var sums = new HashMap<String, Double>();
    for (String line : member.get("/metrics").lines().toList()) {
      if (line.startsWith("tocsin_") || line.startsWith("prometheus_rule_")) {
        String value = line.substring(line.lastIndexOf(' ')).replace("Inf", "Infinity");
        sums.merge(line.split("[{ ]", 2)[0], Double.parseDouble(value), Double::sum);
      }
    }
    metrics = sums;
    settle.put(Instant.now(), metric("tocsin_rule_settle_seconds"));
    peakReserved = Math.max(peakReserved, metric("tocsin_memory_used_bytes"));
    evaluations.addAll(Slot.read(member));
  }

  private double metric(String name) {
    return metrics.getOrDefault(name, 0.0);
  }

  private double increase(Map<String, Double> before, String name) {
    return metric(name) - before.getOrDefault(name, 0.0);
  }

  private void report(String phase, Instant from, Instant to) {
    List<Slot> slots =
        evaluations.stream()
            .filter(slot -> slot.due().isAfter(from) && !slot.due().isAfter(to))
            .toList();
    System.out.printf(
        "%s: %d evaluations, %d not on schedule; longest delay %.2f s, and %.2f s beyond"
            + " settle%n",
        phase,
        slots.size(),
        slots.stream().filter(slot -> !slot.outcome().equals("on_time")).count(),
        slots.stream().mapToDouble(Slot::late).max().orElse(Double.NaN),
        slots.stream().mapToDouble(slot -> slot.late() - settleOf(slot)).max().orElse(Double.NaN));
  }

  /// The highest reading from just before an evaluation was due until just after it started.
  private double settleOf(Slot slot) {
    Instant from = Optional.ofNullable(settle.floorKey(slot.due())).orElse(slot.due());
    Instant started = slot.due().plusMillis((long) (slot.late() * 1000));
    return settle.subMap(from, started.plusSeconds(1)).values().stream().reduce(0.0, Math::max);
  }

  private static double seconds(Instant from, Instant to) {
    return Duration.between(from, to).toMillis() / 1e3;
  }
}
