package tocsin.benchmarks.steady;

import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.ProcessUsage;
import tocsin.jepsen.process.Waiting;
import tocsin.jepsen.process.WriteRequest;

import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/// Sends the same samples to several stacks, and prints the CPU time and memory of each.
///
/// Without arguments, it prints the rules. Otherwise they are: series, warm-up seconds, measured
/// seconds, and `name,url,pid[,pid]` for each stack.
public final class SteadyLoad {
    private static final long INTERVAL_MILLIS = 15_000;

    /// Fills the rules' five-minute ranges before the warm-up.
    private static final long HISTORY_MILLIS = 300_000;

    /// 2,000 samples, Prometheus's default batch.
    private static final int HOSTS_PER_REQUEST = 4;

    private final Fleet fleet = new Fleet();
    private final int hosts;
    private final List<Stack> stacks;
    private long roundStart = System.currentTimeMillis() - HISTORY_MILLIS;

    private record Stack(String name, URI url, List<ProcessUsage> processes) {
        static Stack parse(String argument) {
            List<String> parts = List.of(argument.split(",", -1));
            return new Stack(
                    parts.get(0),
                    URI.create(parts.get(1)),
                    parts.stream()
                            .skip(2)
                            .map(pid -> new ProcessUsage(Long.parseLong(pid)))
                            .toList());
        }

        double cpuSeconds() {
            return processes.stream().mapToDouble(ProcessUsage::cpuSeconds).sum();
        }

        long residentMebibytes() {
            return processes.stream().mapToLong(ProcessUsage::residentMebibytes).sum();
        }

        /// Shows that all stacks did the same work.
        String work() {
            List<String> health =
                    Http.get(url.resolve("/api/v1/rules")).json().findValuesAsText("health");
            return "%d of %d rules ok, %d alerts"
                    .formatted(
                            Collections.frequency(health, "ok"),
                            health.size(),
                            Http.get(url.resolve("/api/v1/alerts"))
                                    .json()
                                    .at("/data/alerts")
                                    .size());
        }
    }

    private SteadyLoad(int hosts, List<Stack> stacks) {
        this.hosts = hosts;
        this.stacks = stacks;
    }

    /// Runs the benchmark.
    public static void main(String[] arguments) {
        if (arguments.length == 0) {
            System.out.print(Fleet.rules());
            return;
        }
        var load =
                new SteadyLoad(
                        Integer.parseInt(arguments[0]) / Fleet.SERIES_PER_HOST,
                        Arrays.stream(arguments).skip(3).map(Stack::parse).toList());
        while (load.roundStart + INTERVAL_MILLIS < System.currentTimeMillis()) {
            load.round();
        }
        load.run(Long.parseLong(arguments[1]));
        load.measure(Long.parseLong(arguments[2]));
    }

    private void measure(long seconds) {
        List<Double> before = stacks.stream().map(Stack::cpuSeconds).toList();
        run(seconds);
        for (int i = 0; i < stacks.size(); i++) {
            Stack stack = stacks.get(i);
            System.out.printf(
                    "%-24s cpu %6.2f s  rss %5d MiB  %s%n",
                    stack.name(),
                    stack.cpuSeconds() - before.get(i),
                    stack.residentMebibytes(),
                    stack.work());
        }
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
                fleet.scrape(host, due, request);
            }
            byte[] body = request.body();
            stacks.forEach(stack ->
                    Http.postSamples(stack.url().resolve("/api/v1/write"), body).required());
        }
        roundStart += INTERVAL_MILLIS;
    }
}
