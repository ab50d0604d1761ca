package tocsin.jepsen.oracle;

import tocsin.jepsen.check.Verdict;
import tocsin.jepsen.history.Event;
import tocsin.jepsen.history.Event.Outcome;
import tocsin.jepsen.history.History;
import tocsin.jepsen.process.Cleanup;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Host;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Product;
import tocsin.jepsen.process.Waiting;
import tocsin.jepsen.process.WebhookSink;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Function;

/// One run: an HA pair of Prometheus servers writes through load balancers to three members, which
/// suffer faults. A third Prometheus evaluates the same rules undisturbed.
///
/// @param length the faults repeat in random order until it has passed, and each occurs at least
///   once
/// @param series how many series are written in addition to those that the rules read
/// @param flags additional flags for the members
record OracleRun(
        Path folder,
        long seed,
        Duration length,
        List<SampleFault> faults,
        int series,
        List<String> flags) {
    private static final Duration FAULT = Duration.ofSeconds(20);
    private static final Duration CALM = Duration.ofSeconds(6);
    private static final Duration REST = Duration.ofSeconds(20);

    Verdict run() throws IOException {
        var history = new History();
        var observations = new Observations(history);
        Path rules = Files.writeString(folder.resolve("rules.yml"), "groups: []\n");
        try (var sink = new WebhookSink("127.0.0.1");
                var exporter = new Exporter(new Random(seed), series);
                var cluster = cluster(sink, rules);
                var _ = new Cleanup(cluster::close);
                var first = new LoadBalancer(cluster.members());
                var second = new LoadBalancer(cluster.members());
                var oracle = Scraper.oracle(folder, exporter, rules);
                var replica0 = Scraper.replica(folder, "replica-0", exporter, first);
                var replica1 = Scraper.replica(folder, "replica-1", exporter, second);
                var _ =
                        new Cleanup(() ->
                                List.of(oracle, replica0, replica1).forEach(Scraper::close))) {
            cluster.start();
            loadRules(rules, cluster, oracle);
            exporter.setChanging(true);
            injectFaults(
                    new SampleFaults(
                            cluster,
                            List.of(first, second),
                            List.of(replica0, replica1),
                            new Random(seed + 1)),
                    observations);
            exporter.setChanging(false);
            Instant healed = Instant.now();
            Waiting.pause(REST);
            for (Member member : cluster.members()) {
                observations.readTimers(member);
                observations.readSamples(member, healed);
            }
            observations.readOracle(oracle);
            observations.readNotifications(sink);
        } finally {
            history.write(folder.resolve("history.jsonl"));
        }
        return OracleChecker.check(history);
    }

    private Cluster cluster(WebhookSink sink, Path rules) throws IOException {
        Path routes =
                Files.writeString(
                        folder.resolve("alertmanager.yml"),
                        """
                        route: {receiver: sink, group_by: [alertname], group_wait: 0s, group_interval: 1s, repeat_interval: 1d}
                        receivers: [{name: sink, webhook_configs: [{url: '%s'}]}]
                        """
                                .formatted(sink.url()));
        var product =
                new Product.Tocsin(
                        List.of(
                                "--rules=" + rules,
                                "--ha-tracker.replica-label=prometheus_replica",
                                "--ha-tracker.failover-timeout=4s"));
        return Cluster.on(
                Collections.nCopies(3, Host.LOOPBACK), product.with(flags), folder, routes);
    }

    /// Waits for samples first, because `absent()` rightly fires without them.
    private static void loadRules(Path rules, Cluster cluster, Scraper oracle) throws IOException {
        var servers = new ArrayList<Function<String, URI>>();
        servers.add(oracle::uri);
        cluster.members().forEach(member -> servers.add(member::uri));
        for (var server : servers) {
            Waiting.until(
                    "samples arrive",
                    Duration.ofMinutes(2),
                    () ->
                            !Observations.query(
                                            server,
                                            "count_over_time(service_up[8s]) > 4",
                                            Instant.now())
                                    .isEmpty());
        }
        Files.writeString(rules, OracleRules.text());
        servers.forEach(server -> Http.post(server.apply("/-/reload"), "").required());
    }

    private void injectFaults(SampleFaults injector, Observations observations) throws IOException {
        Instant end = Instant.now().plus(length);
        var round = new ArrayList<>(faults);
        for (int i = 0; i < round.size() || Instant.now().isBefore(end); i++) {
            if (i % round.size() == 0) {
                Collections.shuffle(round, injector.random());
            }
            SampleFault fault = round.get(i % round.size());
            Waiting.pause(CALM);
            injector.cluster().members().forEach(observations::readTimers);
            observations
                    .history()
                    .add(
                            new Event(
                                    Instant.now(),
                                    "faults",
                                    fault.toString(),
                                    Outcome.INVOKED,
                                    injector.inject(fault),
                                    "",
                                    ""));
            Waiting.pause(FAULT);
            injector.heal();
            observations
                    .history()
                    .add(
                            new Event(
                                    Instant.now(),
                                    "faults",
                                    fault.toString(),
                                    Outcome.OK,
                                    "",
                                    "",
                                    ""));
        }
    }
}
