package tocsin.server.release;

import com.sun.net.httpserver.HttpServer;

import tocsin.ports.FreePort;
import tocsin.storage.codec.ProtoOut;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/// Drives a release from 0.3.0 on until it has stored configuration, teams' files and a shadow
/// report, and kills it in the middle of a backlog. Run by `tools/make-data-fixture`;
/// [ReleasedConfigurationTest] and [ReleasedBacklogTest] assert what is sent here.
///
/// Each alert of [#RULES] has a sender with one sample a second. In seconds from the origin:
///
/// | Alert | Its condition holds | Its sender | When the member is killed |
/// |---|---|---|---|
/// | `Pending` | always | is punctual | pending |
/// | `Notified` | from 20 to 30 | is punctual | notified and resolved |
/// | `Held` | always | stalls at 10 | notified and held |
/// | `Missed` | from 16 to 24, and 32 to 40 | stalls from 10 to 50 | two incidents in the pipeline |
/// | `Rewound` | from 20 to 36 | stalls at 10, and is catching up | waits for its rewind |
final class BacklogFixtureGenerator {
    /// The receiver `stuck` never responds, which keeps the missed incidents in the pipeline.
    static final String ALERTMANAGER =
            """
            route:
              receiver: pager
              group_by: [alertname]
              group_wait: 0s
              group_interval: 2s
              routes:
                - {matchers: [alertname=Missed], receiver: stuck}
            receivers:
              - {name: pager, webhook_configs: [{url: "MOCK/pager"}]}
              - {name: stuck, webhook_configs: [{url: "MOCK/stuck"}]}
            """;

    static final String RULES =
            """
            groups:
              - name: late
                interval: 2s
                rules:
                  - {alert: Pending, expr: pending_load > 0, for: 3m}
                  - {alert: Notified, expr: notified_load > 0}
                  - {alert: Held, expr: "max_over_time(held_load[10s]) > 0"}
                  - {alert: Missed, expr: missed_load > 0}
                  - {record: rewound_copy, expr: rewound_load}
                  - {alert: Rewound, expr: rewound_copy > 0}
            """;

    static final String TEAM_RULES =
            "groups: [{name: shop, rules: [{record: shop_orders, expr: vector(1)}]}]\n";
    static final String TEAM_ROUTES = "{route: {receiver: chat}, receivers: [{name: chat}]}\n";
    static final String INVALID = "groups: [\n";

    /// The first second at which the stalled senders have no sample.
    static final int STALL = 10;

    /// When each metric is 1.
    static final Map<String, IntPredicate> LOADS =
            Map.of(
                    "pending_load", _ -> true,
                    "notified_load", second -> second >= 20 && second < 30,
                    "held_load", _ -> true,
                    "missed_load", second -> second >= 16 && second < 40 && second / 8 != 3,
                    "rewound_load", second -> second >= 20 && second < 36);

    private static final int RECOVERY = 50;
    private static final String TOCSIN =
            """
            self_scrape: {interval: 0s}
            scopes:
              label: namespace
              teams:
                shop: {rule_files: [shop/rules.yml], route_files: [shop/routes.yml]}
            shadow_rules:
              servers: [{urls: ["PROMETHEUS"]}]
              groups: [{group: moving}]
              interval: 1s
              tolerance: 1s
            """;
    private static final String MOVING =
            "groups: [{name: moving, interval: 2s, rules: [{record: moved, expr: vector(%d)}]}]\n";
    private static final String GROUPS = "/mimir/prometheus/config/v1/rules/hosts";

    private final CountDownLatch stuck = new CountDownLatch(1);
    private final Path work;
    private final FixtureProcess member;
    private final FixtureProcess prometheus;
    private Instant origin;

    private BacklogFixtureGenerator(String launcher, Path work) {
        this.work = work;
        this.member =
                new FixtureProcess(
                        work,
                        launcher,
                        "--config.file=alertmanager.yml",
                        "--tocsin.config=tocsin.yml",
                        "--rules=rules.yml",
                        "--rules=moving.yml",
                        "--storage.path=data",
                        "--web.enable-config-api",
                        "--cluster.listen-address=127.0.0.1:" + FreePort.find(),
                        "--cluster.peer-name=fixture");
        this.prometheus =
                new FixtureProcess(
                        work,
                        "prometheus",
                        "--config.file=prometheus.yml",
                        "--storage.tsdb.path=prometheus-data");
    }

    public static void main(String[] arguments) throws Exception {
        var generator = new BacklogFixtureGenerator(arguments[0], Path.of(arguments[1]));
        var mock = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        mock.createContext(
                "/pager",
                exchange -> {
                    try (exchange) {
                        exchange.getRequestBody().readAllBytes();
                        exchange.sendResponseHeaders(200, -1);
                    }
                });
        mock.createContext("/stuck", _ -> generator.stuck.countDown());
        mock.start();
        try {
            generator.generate("http://127.0.0.1:" + mock.getAddress().getPort());
        } finally {
            ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly);
            mock.stop(0);
        }
    }

    private void generate(String mockUrl) throws Exception {
        write("prometheus.yml", "rule_files: [moved.yml]\n");
        write("moved.yml", MOVING.formatted(1));
        prometheus.start();
        write("alertmanager.yml", ALERTMANAGER.replace("MOCK", mockUrl));
        write("tocsin.yml", TOCSIN.replace("PROMETHEUS", prometheus.url()));
        write("rules.yml", RULES);
        write("moving.yml", MOVING.formatted(2));
        write("shop/rules.yml", TEAM_RULES);
        write("shop/routes.yml", TEAM_ROUTES);
        member.start();

        storeConfiguration();
        write("shop/rules.yml", INVALID);
        write("shop/routes.yml", INVALID);
        member.post("/-/reload", "");
        member.awaitText("/api/tocsin/v1/shadow/rules", "\"result\":\"different\"");
        // The first backup loads classes, which would make the second one too slow.
        member.download("/api/tocsin/v1/backup?samples=true", work.resolve("backup.zip"));

        interruptBacklog();
        member.archive(origin);
    }

    /// A group with two versions, a deleted group, and a tenant's routes with two versions.
    private void storeConfiguration() throws Exception {
        member.upload(GROUPS, "anonymous", storedGroup("disks", "0.9"));
        member.upload(GROUPS, "anonymous", storedGroup("disks", "0.8"));
        member.upload(GROUPS, "anonymous", storedGroup("deleted", "0.7"));
        member.delete(GROUPS + "/deleted");
        member.upload(GROUPS, "bank", storedGroup("vaults", "0.6"));
        member.upload("/mimir/api/v1/alerts", "bank", storedRoutes("first"));
        member.upload("/mimir/api/v1/alerts", "bank", storedRoutes("second"));
    }

    static String storedGroup(String name, String threshold) {
        return "name: %s # Zürich\nrules: [{alert: Full, expr: used_ratio > %s}]\n"
                .formatted(name, threshold);
    }

    private static String storedRoutes(String receiver) {
        return """
        template_files: {title.tmpl: '{{ define "title" }}%s{{ end }}'}
        alertmanager_config: '{templates: [title.tmpl], route: {receiver: %<s}, receivers: [{name: %<s}]}'
        """
                .formatted(receiver);
    }

    private void interruptBacklog() throws Exception {
        origin = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
        int second = 0;
        for (; second < RECOVERY; second++) {
            sendAt(second, "pending_load", "notified_load");
            if (second < STALL) {
                sendAt(second, "held_load", "missed_load", "rewound_load");
            }
        }
        send("missed_load", STALL, RECOVERY);
        for (; stuck.getCount() > 0; second++) {
            if (second > 2 * RECOVERY) {
                throw new IllegalStateException("the missed incident was not sent");
            }
            sendAt(second, "pending_load", "notified_load", "missed_load");
        }
        // The rewind waits for as long as late samples keep coming.
        send("rewound_load", STALL, 40);
        for (int late = 40; late < 45; late++) {
            Thread.sleep(Duration.ofMillis(200));
            send("rewound_load", late, late + 1);
        }
        member.download("/api/tocsin/v1/backup?samples=true", work.resolve("backup.zip"));
        member.kill();
    }

    private void sendAt(int second, String... metrics) throws Exception {
        Thread.sleep(Duration.between(Instant.now(), origin.plusSeconds(second)));
        for (String metric : metrics) {
            send(metric, second, second + 1);
        }
    }

    private void send(String metric, int from, int until) throws Exception {
        var series =
                new ProtoOut(64).message(1, new ProtoOut(64).text(1, "__name__").text(2, metric));
        IntStream.range(from, until)
                .forEach(second ->
                        series.message(
                                2,
                                new ProtoOut(32)
                                        .f64(1, LOADS.get(metric).test(second) ? 1 : 0)
                                        .varint(2, origin.plusSeconds(second).toEpochMilli())));
        member.remoteWrite(series);
    }

    private void write(String name, String text) throws Exception {
        Files.createDirectories(work.resolve(name).getParent());
        Files.writeString(work.resolve(name), text, StandardCharsets.UTF_8);
    }
}
