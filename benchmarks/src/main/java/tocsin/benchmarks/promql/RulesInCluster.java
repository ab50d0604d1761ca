package tocsin.benchmarks.promql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;

/// Measures rule evaluation delay in a cluster, before and after one member is killed.
///
/// Arguments: rules, groups, metrics (of 500 series each), the rule file that the members watch,
/// seconds before and after the kill, and `http://host:port,pid` of each member. The last member is
/// killed. With `peer` for the seconds after the kill, the servers are Prometheus servers, and only
/// their cost is measured.
public final class RulesInCluster {
  private static final int STEP = 15_000;
  private static final int HISTORY = 24;
  private static final int WARM_UP_SECONDS = 120;

  private final List<Server> members;
  private final RuleLoad load;

  private RulesInCluster(int metrics, List<String> members) {
    this.members = new ArrayList<>(members.stream().map(Server::new).toList());
    this.load = new RuleLoad(metrics);
  }

  /// Runs the benchmark.
  public static void main(String[] arguments) throws Exception {
    int rules = Integer.parseInt(arguments[0]);
    int groups = Integer.parseInt(arguments[1]);
    int metrics = Integer.parseInt(arguments[2]);
    List<String> members = Arrays.asList(arguments).subList(6, arguments.length);
    var run = new RulesInCluster(metrics, members);
    long now = System.currentTimeMillis();
    for (int i = HISTORY; i > 0; i--) {
      run.load.scrape(now - (long) i * STEP, run.members);
    }
    Files.writeString(Path.of(arguments[3]), RuleLoad.rules(rules, groups, metrics));
    for (Server member : run.members) {
      member.reload();
    }
    if (arguments[5].equals("peer")) {
      run.measurePeer(Integer.parseInt(arguments[4]));
      return;
    }
    run.measure("first two evaluations", WARM_UP_SECONDS);
    run.measure("next two evaluations", WARM_UP_SECONDS);
    run.measure("steady", Integer.parseInt(arguments[4]));
    String last = members.getLast();
    run.members.removeLast();
    long pid = Long.parseLong(last.split(",", -1)[1]);
    ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
    run.measure("after a member was killed", Integer.parseInt(arguments[5]));
  }

  private void measure(String phase, int seconds) throws IOException, InterruptedException {
    Instant start = Instant.now();
    report("%s, %.2f cores".formatted(phase, cores(seconds)), start);
  }

  /// Prometheus needs one interval to start all groups, and no other warm-up.
  private void measurePeer(int seconds) throws IOException, InterruptedException {
    feed(60);
    double before = ruleEvaluations();
    double cores = cores(seconds);
    System.out.printf(
        "Prometheus, %.2f cores: %.0f rule evaluations a minute on each server%n",
        cores, (ruleEvaluations() - before) / members.size() * 60 / seconds);
  }

  private double ruleEvaluations() throws IOException, InterruptedException {
    double sum = 0;
    for (Server member : members) {
      sum +=
          member
              .get("/metrics")
              .lines()
              .filter(line -> line.startsWith("prometheus_rule_evaluations_total{"))
              .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
              .sum();
    }
    return sum;
  }

  private double cores(int seconds) throws IOException, InterruptedException {
    Instant start = Instant.now();
    double before = cpu();
    feed(seconds);
    return (cpu() - before) / Duration.between(start, Instant.now()).toMillis() * 1e3;
  }

  private double cpu() throws IOException {
    double sum = 0;
    for (Server member : members) {
      sum += member.cpuSeconds();
    }
    return sum;
  }

  private void feed(int seconds) throws IOException, InterruptedException {
    long end = System.currentTimeMillis() + seconds * 1_000L;
    while (System.currentTimeMillis() < end) {
      long next = System.currentTimeMillis() + STEP;
      load.scrape(System.currentTimeMillis(), members);
      while (System.currentTimeMillis() < Math.min(next, end)) {
        LockSupport.parkNanos(50_000_000);
      }
    }
  }

  private void report(String when, Instant since) throws IOException, InterruptedException {
    List<Slot> all = Slot.read(members.getFirst());
    List<Slot> slots = all.stream().filter(each -> each.due().isAfter(since)).toList();
    double[] late = slots.stream().mapToDouble(Slot::late).sorted().toArray();
    Map<String, Integer> by = new TreeMap<>();
    slots.forEach(slot -> by.merge(slot.member() + " " + slot.outcome(), 1, Integer::sum));
    System.out.printf(
        "%s: %d evaluations, delay ms p50 %.0f p90 %.0f p99 %.0f max %.0f;" + " missed %d; %s%n",
        when,
        late.length,
        at(late, 0.5),
        at(late, 0.9),
        at(late, 0.99),
        at(late, 1),
        gaps(all),
        by);
  }

  private static double at(double[] sorted, double share) {
    return sorted.length == 0
        ? Double.NaN
        : 1e3 * sorted[(int) Math.min(sorted.length - 1, sorted.length * share)];
  }

  /// Counts missed evaluations.
  private static long gaps(List<Slot> slots) {
    Map<String, List<Instant>> groups = new HashMap<>();
    slots.forEach(
        slot -> groups.computeIfAbsent(slot.group(), _ -> new ArrayList<>()).add(slot.due()));
    long gaps = 0;
    for (List<Instant> due : groups.values()) {
      due.sort(null);
      for (int i = 1; i < due.size(); i++) {
        gaps += Math.max(0, Duration.between(due.get(i - 1), due.get(i)).toSeconds() / 60 - 1);
      }
    }
    return gaps;
  }
}
