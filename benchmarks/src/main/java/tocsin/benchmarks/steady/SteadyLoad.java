package tocsin.benchmarks.steady;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import tocsin.jepsen.process.Waiting;
import tocsin.jepsen.process.WriteRequest;

/// Sends the same samples to several stacks, and prints the CPU time and memory of each.
///
/// Without arguments, it prints the rules. Otherwise they are: series, warm-up seconds, measured
/// seconds, and each [Stack]. With `series/sites`, the hosts are spread over that many values of
/// the label `site`, and all have the same `zone`.
public final class SteadyLoad {
  private static final long INTERVAL_MILLIS = 15_000;

  /// Fills the rules' five-minute ranges before the warm-up.
  private static final long HISTORY_MILLIS = 300_000;

  /// 2,000 samples, Prometheus's default batch.
  private static final int HOSTS_PER_REQUEST = 4;

  private final Fleet fleet = new Fleet();
  private final int hosts;
  private final int sites;
  private final List<Stack> stacks;
  private long roundStart = System.currentTimeMillis() - HISTORY_MILLIS;

  private SteadyLoad(int hosts, int sites, List<Stack> stacks) {
    this.sites = sites;
    this.hosts = hosts;
    this.stacks = stacks;
  }

  /// Runs the benchmark.
  public static void main(String[] arguments) {
    if (arguments.length == 0) {
      System.out.print(Fleet.rules());
      return;
    }
    String[] size = arguments[0].split("/", -1);
    var load =
        new SteadyLoad(
            Integer.parseInt(size[0]) / Fleet.SERIES_PER_HOST,
            size.length > 1 ? Integer.parseInt(size[1]) : 0,
            Arrays.stream(arguments).skip(3).map(Stack::parse).toList());
    while (load.roundStart + INTERVAL_MILLIS < System.currentTimeMillis()) {
      load.round();
    }
    load.run(Long.parseLong(arguments[1]));
    Stack.measure(load.stacks, () -> load.run(Long.parseLong(arguments[2])));
  }

  private void run(long seconds) {
    for (long millis = 0; millis < 1_000 * seconds; millis += INTERVAL_MILLIS) {
      round();
    }
  }

  /// Scrapes each host once, spread over the interval.
  private void round() {
    for (int first = 0; first < hosts; first += HOSTS_PER_REQUEST) {
      long due = roundStart + INTERVAL_MILLIS * first / hosts;
      Waiting.pause(Duration.ofMillis(Math.max(0, due - System.currentTimeMillis())));
      var request = new WriteRequest();
      for (int host = first; host < Math.min(hosts, first + HOSTS_PER_REQUEST); host++) {
        if (sites == 0) {
          fleet.scrape(host, due, request);
        } else {
          fleet.scrape(host, due, request, "site", "site-" + host * sites / hosts, "zone", "all");
        }
      }
      byte[] body = request.body();
      stacks.forEach(stack -> stack.write(body));
    }
    roundStart += INTERVAL_MILLIS;
  }
}
