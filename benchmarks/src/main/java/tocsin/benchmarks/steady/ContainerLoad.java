package tocsin.benchmarks.steady;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import tocsin.jepsen.process.Waiting;
import tocsin.jepsen.process.WriteRequest;

/// Sends the same series to two stacks: punctually to the first, and to the second with the
/// timestamps of cAdvisor and one series that is always three minutes old.
///
/// The arguments are: containers, warm-up seconds, measured seconds, and both [Stack]s.
public final class ContainerLoad {
  private static final int SERIES_PER_CONTAINER = 50;
  private static final int CONTAINERS_PER_HOST = Fleet.SERIES_PER_HOST / SERIES_PER_CONTAINER;
  private static final long INTERVAL_MILLIS = 15_000;
  private static final long MAX_AGE_MILLIS = 20_000;
  private static final long OLD_SERIES_MILLIS = 180_000;

  private final Fleet fleet = new Fleet();
  private final Random random = new Random(1);
  private final List<Stack> stacks;
  private final long[] lastTimestamps;
  private long roundStart = System.currentTimeMillis();

  private ContainerLoad(int containers, List<Stack> stacks) {
    this.lastTimestamps = new long[containers];
    this.stacks = stacks;
  }

  /// Runs the benchmark.
  public static void main(String[] arguments) {
    var load =
        new ContainerLoad(
            Integer.parseInt(arguments[0]),
            List.of(Stack.parse(arguments[3]), Stack.parse(arguments[4])));
    load.run(Long.parseLong(arguments[1]));
    Stack.measure(load.stacks, () -> load.run(Long.parseLong(arguments[2])));
  }

  private void run(long seconds) {
    int hosts = lastTimestamps.length / CONTAINERS_PER_HOST;
    for (long millis = 0; millis < 1_000 * seconds; millis += INTERVAL_MILLIS) {
      for (int host = 0; host < hosts; host++) {
        scrape(host, roundStart + INTERVAL_MILLIS * host / hosts);
      }
      roundStart += INTERVAL_MILLIS;
    }
  }

  private void scrape(int host, long due) {
    Waiting.pause(Duration.ofMillis(Math.max(0, due - System.currentTimeMillis())));
    int first = host * CONTAINERS_PER_HOST;
    for (int i = first; i < first + CONTAINERS_PER_HOST; i++) {
      lastTimestamps[i] =
          Math.max(lastTimestamps[i] + 10_000, due - random.nextLong(MAX_AGE_MILLIS));
    }
    var punctual = new WriteRequest();
    var old = new WriteRequest();
    fleet.scrape(host, due, punctual);
    fleet.scrape(host, series -> lastTimestamps[first + series / SERIES_PER_CONTAINER], old);
    if (host == 0) {
      String[] labels = {"__name__", "usage0_bytes", "instance", "cloud"};
      punctual.add(due, 1e6, labels);
      old.add(due - OLD_SERIES_MILLIS, 1e6, labels);
    }
    // The second request competes with the end of the first, so they take turns.
    List<WriteRequest> requests = List.of(punctual, old);
    for (int turn : List.of(host % 2, 1 - host % 2)) {
      stacks.get(turn).write(requests.get(turn).body());
    }
  }
}
