package tocsin.benchmarks.promql;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import tocsin.storage.codec.ByteOut;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;

/// Measures rule evaluation delay in a cluster, before and after one member is killed.
///
/// Arguments: rules, groups, metrics (of 500 series each), the rule file that the members watch,
/// seconds before and after the kill, and `http://host:port,pid` of each member. The last member is
/// killed.
public final class RulesInCluster {
    private static final int STEP = 15_000;
    private static final int HISTORY = 24;
    private static final int SERIES = 500;
    private static final int WARM_UP_SECONDS = 120;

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

    private final HttpClient client = HttpClient.newHttpClient();
    private final List<String> addresses;
    private final List<Server> members;
    private final List<byte[]> series = new ArrayList<>();
    private final double[] values;
    private final Random random = new Random(7);

    /// One entry of a group's evaluation history.
    private record Slot(String group, Instant due, String member, String how, double late) {}

    private RulesInCluster(int metrics, List<String> members) {
        this.addresses = members.stream().map(each -> each.split(",", -1)[0]).toList();
        this.members = new ArrayList<>(members.stream().map(Server::new).toList());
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

    /// Runs the benchmark.
    public static void main(String[] arguments) throws Exception {
        int rules = Integer.parseInt(arguments[0]);
        int groups = Integer.parseInt(arguments[1]);
        int metrics = Integer.parseInt(arguments[2]);
        List<String> members = Arrays.asList(arguments).subList(6, arguments.length);
        var run = new RulesInCluster(metrics, members);
        long now = System.currentTimeMillis();
        for (int i = HISTORY; i > 0; i--) {
            run.scrape(now - (long) i * STEP);
        }
        Files.writeString(Path.of(arguments[3]), rules(rules, groups, metrics));
        for (String address : run.addresses) {
            run.post(address + "/-/reload");
        }
        run.measure("first two evaluations", WARM_UP_SECONDS);
        run.measure("steady", Integer.parseInt(arguments[4]));
        String last = members.getLast();
        run.members.removeLast();
        long pid = Long.parseLong(last.split(",", -1)[1]);
        ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
        run.measure("after a member was killed", Integer.parseInt(arguments[5]));
    }

    private void measure(String phase, int seconds) throws IOException, InterruptedException {
        Instant start = Instant.now();
        double before = cpu();
        feed(seconds);
        double cores = (cpu() - before) / Duration.between(start, Instant.now()).toMillis() * 1e3;
        report("%s, %.2f cores".formatted(phase, cores), start);
    }

    private static String rules(int rules, int groups, int metrics) {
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
            scrape(System.currentTimeMillis());
            while (System.currentTimeMillis() < Math.min(next, end)) {
                LockSupport.parkNanos(50_000_000);
            }
        }
    }

    private void scrape(long at) throws IOException, InterruptedException {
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

    private void post(String url) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(url)).POST(BodyPublishers.noBody()).build();
        var answer = client.send(request, BodyHandlers.ofString());
        if (answer.statusCode() != 200) {
            throw new IOException(url + ": " + answer.statusCode() + " " + answer.body());
        }
    }

    /// Uses the names of release 0.1.0, so that both versions can be measured.
    private List<Slot> evaluations() throws IOException, InterruptedException {
        String url = addresses.getFirst() + "/api/tocsin/v1/rules/ledger?rule=none";
        var request = HttpRequest.newBuilder(URI.create(url)).build();
        String body = client.send(request, BodyHandlers.ofString()).body();
        var slots = new ArrayList<Slot>();
        for (JsonNode group : new ObjectMapper().readTree(body).required("groups")) {
            for (JsonNode slot : group.required("slots")) {
                slots.add(
                        new Slot(
                                group.required("name").asText(),
                                Instant.parse(slot.required("due").asText()),
                                slot.required("member").asText(),
                                slot.required("how").asText(),
                                slot.required("lateness").asDouble()));
            }
        }
        return slots;
    }

    private void report(String when, Instant since) throws IOException, InterruptedException {
        List<Slot> all = evaluations();
        List<Slot> slots = all.stream().filter(each -> each.due().isAfter(since)).toList();
        double[] late = slots.stream().mapToDouble(Slot::late).sorted().toArray();
        Map<String, Integer> by = new TreeMap<>();
        slots.forEach(slot -> by.merge(slot.member() + " " + slot.how(), 1, Integer::sum));
        System.out.printf(
                "%s: %d evaluations, delay ms p50 %.0f p90 %.0f p99 %.0f max %.0f;"
                        + " missed %d; %s%n",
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
        slots.forEach(slot ->
                groups.computeIfAbsent(slot.group(), _ -> new ArrayList<>()).add(slot.due()));
        long gaps = 0;
        for (List<Instant> due : groups.values()) {
            due.sort(null);
            for (int i = 1; i < due.size(); i++) {
                gaps +=
                        Math.max(
                                0,
                                Duration.between(due.get(i - 1), due.get(i)).toSeconds() / 60 - 1);
            }
        }
        return gaps;
    }
}
