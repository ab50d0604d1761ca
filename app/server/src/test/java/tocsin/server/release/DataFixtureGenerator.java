package tocsin.server.release;

import com.sun.net.httpserver.HttpServer;

import tocsin.ports.FreePort;
import tocsin.storage.codec.ProtoOut;
import tocsin.storage.remote.Transport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// Drives a released program over HTTP until it has written every kind of file, then archives its
/// data directory. Run by `tools/make-data-fixture`; [ReleasedDataTest] asserts what is sent here.
///
/// The first run ends cleanly, which writes the head snapshot. The second is killed, so that its
/// samples exist only in the WAL. All paths are relative, to keep them out of the data.
final class DataFixtureGenerator {
    private static final String ALERTMANAGER =
            """
            route:
              receiver: pager
              group_by: [alertname]
              group_wait: 0s
              routes:
                - {matchers: [alertname=Throttled], receiver: chat}
            receivers:
              - {name: pager, webhook_configs: [{url: "MOCK/200"}]}
              - {name: lead, webhook_configs: [{url: "MOCK/200"}]}
              - {name: chat, webhook_configs: [{url: "MOCK/429"}]}
            """;
    private static final String TOCSIN =
            """
            self_scrape: {interval: 0s}
            outbox:
              receivers:
                pager: {escalations: [{receiver: lead, after: 1h}]}
            storages:
              - {name: central, folder: empty, write: {url: "MOCK/503"}}
            storage:
              groups: [{group: exported, storage: central}]
            """;
    private static final String RULES =
            """
            groups:
              - name: alerting
                interval: 2s
                rules:
                  - {alert: RuleFiring, expr: vector(7), annotations: {summary: firing}}
                  - {alert: RulePending, expr: vector(8), for: 1h}
              - name: exported
                interval: 2s
                rules:
                  - {record: fixture_exported, expr: vector(42)}
            """;

    private final HttpClient client = HttpClient.newHttpClient();
    private final Instant origin = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private final String address = "127.0.0.1:" + FreePort.find();
    private final String launcher;
    private final Path work;

    private DataFixtureGenerator(String launcher, Path work) {
        this.launcher = launcher;
        this.work = work;
    }

    public static void main(String[] arguments) throws Exception {
        var mock = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        mock.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        exchange.getRequestBody().readAllBytes();
                        int status =
                                Integer.parseInt(exchange.getRequestURI().getPath().substring(1));
                        if (status == 429) {
                            exchange.getResponseHeaders().set("Retry-After", "600");
                        }
                        exchange.sendResponseHeaders(status, -1);
                    }
                });
        mock.start();
        try {
            new DataFixtureGenerator(arguments[0], Path.of(arguments[1]))
                    .generate("http://127.0.0.1:" + mock.getAddress().getPort());
        } finally {
            ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly);
            mock.stop(0);
        }
    }

    private void generate(String mockUrl) throws Exception {
        Files.createDirectory(work.resolve("empty"));
        Files.writeString(work.resolve("alertmanager.yml"), ALERTMANAGER.replace("MOCK", mockUrl));
        Files.writeString(work.resolve("tocsin.yml"), TOCSIN.replace("MOCK", mockUrl));
        Files.writeString(work.resolve("rules.yml"), "groups: []\n");
        Process first = start();
        writeSamples();
        first.destroy();
        first.waitFor();

        Files.writeString(work.resolve("rules.yml"), RULES);
        Process second = start();
        writeAlerts();
        remoteWrite(series("fixture_wal_only").message(2, sample(0, 2)));
        remoteWrite(series("fixture_wal_only").message(2, sample(-60, 1)));
        // Several evaluations, and time for the throttled notification to reach the outbox.
        Thread.sleep(Duration.ofSeconds(10));
        second.destroyForcibly().waitFor();
        archive();
    }

    private Process start() throws Exception {
        var builder =
                new ProcessBuilder(
                        launcher,
                        "--config.file=alertmanager.yml",
                        "--tocsin.config=tocsin.yml",
                        "--rules=rules.yml",
                        "--storage.path=data",
                        "--storage.samples.out-of-order-window=30m",
                        "--web.listen-address=" + address,
                        "--web.external-url=http://tocsin.example",
                        "--web.enable-admin-api",
                        "--cluster.listen-address=127.0.0.1:0",
                        "--cluster.peer-name=fixture",
                        "--log.level=warn");
        builder.environment().put("TOCSIN_NO_BUILD", "1");
        Process process = builder.directory(work.toFile()).inheritIO().start();
        await(
                "readiness",
                () -> {
                    if (!process.isAlive()) {
                        throw new IllegalStateException("the release exited during start-up");
                    }
                    return !send(request("/-/ready")).isEmpty();
                });
        return process;
    }

    /// Four hours of samples: the older ones go to blocks, the rest stay in the head.
    private void writeSamples() throws Exception {
        ProtoOut gauge = series("fixture_gauge");
        ProtoOut deleted = series("fixture_deleted");
        for (int second = -14_400; second <= 0; second += 15) {
            gauge.message(2, sample(second, second));
            deleted.message(2, sample(second, second));
        }
        gauge.message(
                3,
                new ProtoOut(64)
                        .message(1, label("trace_id", "abc"))
                        .f64(2, 0.5)
                        .varint(3, millis(0)));
        remoteWrite(
                gauge,
                deleted,
                series("fixture_histogram")
                        .message(4, histogram(-14_400))
                        .message(4, histogram(0)));
        await(
                "a WAL checkpoint",
                () -> {
                    try (Stream<Path> files = Files.list(work.resolve("data/samples/wal"))) {
                        return files.anyMatch(
                                file -> file.getFileName().toString().startsWith("checkpoint.0"));
                    }
                });
        post(
                "/api/v1/admin/tsdb/delete_series?match%5B%5D=fixture_deleted&end="
                        + origin.minusSeconds(1),
                "");
    }

    private void writeAlerts() throws Exception {
        Instant end = origin.plus(Duration.ofDays(1));
        post(
                "/api/v2/silences",
                """
                {"matchers": [{"name": "alertname", "value": "Mute.*", "isRegex": true}],
                 "startsAt": "%s", "endsAt": "%s", "createdBy": "ann", "comment": "maintenance"}
                """
                        .formatted(origin, end));
        for (String name : List.of("DiskFull", "Muted", "Throttled")) {
            post(
                    "/api/v2/alerts",
                    """
                    [{"labels": {"alertname": "%s", "site": "Zürich"},
                      "annotations": {"summary": "posted"}, "startsAt": "%s", "endsAt": "%s"}]
                    """
                            .formatted(name, origin, end));
        }
        await(
                "the notification",
                () ->
                        send(request("/metrics"))
                                .contains("tocsin_mesh_entries{map=\"incidents\"} 2"));
        post(
                "/api/tocsin/v1/acks",
                """
                {"matchers": ["alertname=DiskFull"], "createdBy": "bob", "comment": "on it"}
                """);
    }

    private long millis(int second) {
        return origin.plusSeconds(second).toEpochMilli();
    }

    private static ProtoOut label(String name, String value) {
        return new ProtoOut(64).text(1, name).text(2, value);
    }

    private static ProtoOut series(String name) {
        return new ProtoOut(64).message(1, label("__name__", name));
    }

    private ProtoOut sample(int second, double value) {
        return new ProtoOut(32).f64(1, value).varint(2, millis(second));
    }

    /// Three observations with a sum of 2.5, in one bucket.
    private ProtoOut histogram(int second) {
        return new ProtoOut(64)
                .varint(1, 3)
                .f64(3, 2.5)
                .message(11, new ProtoOut(8).zigzag(1, 0).varint(2, 1))
                .zigzag(12, 3)
                .varint(15, millis(second));
    }

    private void remoteWrite(ProtoOut... series) throws Exception {
        var message = new ProtoOut(1024);
        for (ProtoOut each : series) {
            message.message(1, each);
        }
        send(
                request("/api/v1/write")
                        .header("Content-Type", "application/x-protobuf")
                        .header("Content-Encoding", "snappy")
                        .POST(
                                HttpRequest.BodyPublishers.ofByteArray(
                                        Transport.packed(message.toBytes()))));
    }

    private void post(String path, String json) throws Exception {
        send(
                request(path)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(json)));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://" + address + path));
    }

    private String send(HttpRequest.Builder request) throws Exception {
        var response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() / 100 != 2) {
            throw new IOException(response + ": " + response.body());
        }
        return response.body();
    }

    private static void await(String what, Callable<Boolean> condition) throws Exception {
        IOException last = null;
        for (int attempt = 0; attempt < 400; attempt++) {
            try {
                if (condition.call()) {
                    return;
                }
            } catch (IOException e) {
                last = e;
            }
            Thread.sleep(500);
        }
        throw new IllegalStateException("timed out waiting for " + what, last);
    }

    /// An archive, because a head chunk file is 32 MiB of mostly zeros.
    private void archive() throws IOException {
        try (var zip = new ZipOutputStream(Files.newOutputStream(work.resolve("fixture.zip")));
                Stream<Path> files = Files.walk(work.resolve("data"))) {
            zip.putNextEntry(new ZipEntry("fixture.properties"));
            zip.write(
                    "origin=%s\nstopped=%s\n"
                            .formatted(origin, Instant.now())
                            .getBytes(StandardCharsets.UTF_8));
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                zip.putNextEntry(new ZipEntry(work.relativize(file).toString()));
                Files.copy(file, zip);
            }
        }
    }
}
