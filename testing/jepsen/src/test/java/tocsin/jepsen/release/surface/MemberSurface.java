package tocsin.jepsen.release.surface;

import com.sun.net.httpserver.HttpServer;

import tocsin.jepsen.process.Http;
import tocsin.ports.FreePort;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/// What running members show: responses, webhook payloads and metrics.
record MemberSurface(Listing responses, Listing webhook, Listing metrics) {
    /// The released features that the first member does not enable. An unknown one stops a member.
    private static final List<String> FEATURES =
            List.of(
                    "receiver-name-in-metrics",
                    "alert-names-in-metrics",
                    "auto-gomemlimit",
                    "auto-gomaxprocs",
                    "event-recorder",
                    "classic-mode",
                    "created-timestamp-zero-ingestion",
                    "promql-experimental-functions",
                    "promql-extended-range-selectors",
                    "promql-delayed-name-removal",
                    "use-start-timestamps",
                    "type-and-unit-labels");

    /// Runs the scenario on one member, which therefore owns all work. A second member then joins,
    /// for the fields and metrics about peers and those that need other flags.
    static MemberSurface observe(Build build, Path fixtures, Path directory) throws IOException {
        var surface = new MemberSurface(new Listing(), new Listing(), new Listing());
        var payloads = new CopyOnWriteArrayList<String>();
        HttpServer receiver = receiver(payloads);
        try (Stream<Path> files = Files.list(fixtures)) {
            for (Path file : files.toList()) {
                Files.writeString(
                        directory.resolve(file.getFileName()),
                        Files.readString(file)
                                .replace(
                                        "RECEIVER",
                                        "127.0.0.1:" + receiver.getAddress().getPort()));
            }
            surface.runMembers(build, directory);
        } finally {
            receiver.stop(0);
        }
        payloads.forEach(payload ->
                ObservedMember.listFields(surface.webhook, "webhook", "$", Http.parse(payload)));
        return surface;
    }

    private void runMembers(Build build, Path directory) throws IOException {
        String mesh = "127.0.0.1:" + FreePort.find();
        try (var first =
                new ObservedMember(
                        build,
                        directory,
                        responses,
                        "--tocsin.config=tocsin.yml",
                        "--cluster.listen-address=" + mesh,
                        "--web.enable-admin-api",
                        "--web.enable-otlp-receiver",
                        "--enable-feature=utf8-strict-mode,promql-duration-expr,"
                                + "promql-binop-fill-modifiers")) {
            first.awaitReady();
            new HttpScenario(first).run();
            metrics.addAll(first.metrics());
            try (var second =
                    new ObservedMember(
                            build,
                            directory.resolve("second"),
                            responses,
                            "--config.file=../alertmanager.yml",
                            "--web.config.file=../web.yml",
                            "--cluster.listen-address=127.0.0.1:" + FreePort.find(),
                            "--cluster.peer=" + mesh,
                            "--enable-feature=" + String.join(",", FEATURES),
                            "--web.timeout=1m")) {
                second.awaitReady();
                second.await("/api/tocsin/v1/cluster", "inStep");
                second.get("/api/v2/status");
                metrics.addAll(second.metrics());
            }
        }
    }

    /// Responds to `/400` and `/429` with that status, and keeps what is posted to `/webhook`.
    private static HttpServer receiver(List<String> payloads) throws IOException {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        String path = exchange.getRequestURI().getPath().substring(1);
                        byte[] body = exchange.getRequestBody().readAllBytes();
                        if (path.equals("webhook")) {
                            payloads.add(new String(body, StandardCharsets.UTF_8));
                        }
                        if (path.equals("429")) {
                            exchange.getResponseHeaders().add("Retry-After", "600");
                        }
                        exchange.sendResponseHeaders(
                                path.matches("\\d+") ? Integer.parseInt(path) : 200, -1);
                    }
                });
        server.start();
        return server;
    }
}
