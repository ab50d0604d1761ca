package tocsin.jepsen.release.surface;

import tocsin.jepsen.process.Http;
import tocsin.ports.FreePort;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// What running members show: responses, their OpenAPI description, payloads and metrics.
record MemberSurface(
        Listing responses, Listing described, Listing webhook, Listing payloads, Listing metrics) {
    /// The released features that the first member does not enable. An unknown one stops a member.
    private static final List<String> FEATURES =
            List.of(
                    "receiver-name-in-metrics",
                    "alert-names-in-metrics",
                    "auto-gomemlimit",
                    "auto-gomaxprocs",
                    "event-recorder",
                    "group-key-in-metrics",
                    "classic-mode",
                    "created-timestamp-zero-ingestion",
                    "promql-experimental-functions",
                    "promql-extended-range-selectors",
                    "promql-delayed-name-removal",
                    "use-start-timestamps",
                    "type-and-unit-labels");

    /// Runs the scenario on one member, which therefore owns all work. A second member then joins,
    /// for the fields and metrics about peers and those that need other flags.
    static MemberSurface observe(Build build, Path fixtures, Path directory) throws Exception {
        var surface =
                new MemberSurface(
                        new Listing(), new Listing(), new Listing(), new Listing(), new Listing());
        try (var mocks = new MockServices(directory);
                Stream<Path> files = Files.list(fixtures)) {
            for (Path file : files.toList()) {
                Files.writeString(
                        directory.resolve(file.getFileName()),
                        mocks.withAddresses(Files.readString(file)));
            }
            surface.runMembers(build, directory, mocks);
            mocks.requests.stream()
                    .filter(request -> request.url().getPath().equals("/webhook"))
                    .forEach(request ->
                            ObservedMember.listFields(
                                    surface.webhook, "webhook", "$", Http.parse(request.body())));
        }
        return surface;
    }

    private void runMembers(Build build, Path directory, MockServices mocks) throws Exception {
        String mesh = "127.0.0.1:" + FreePort.find();
        try (var first =
                new ObservedMember(
                        build,
                        directory,
                        responses,
                        "--tocsin.config=tocsin.yml",
                        "--cluster.listen-address=" + mesh,
                        "--web.external-url=http://tocsin.example",
                        "--web.enable-admin-api",
                        "--web.enable-otlp-receiver",
                        "--enable-feature=utf8-strict-mode,promql-duration-expr,"
                                + "promql-binop-fill-modifiers")) {
            first.awaitReady();
            var sent = new PayloadSurface(payloads);
            var paging = new PagingScenario(first, mocks, sent);
            paging.fire();
            new HttpScenario(first).run();
            paging.acknowledgeAndResolve();
            described.addAll(DescribedRoutes.of(Http.parse(first.read("/api/openapi.json"))));
            sent.fireAndResolve(first, mocks);
            paging.awaitFailures();
            metrics.addAll(first.metrics());
            try (var second =
                    new ObservedMember(
                            build,
                            directory.resolve("second"),
                            responses,
                            "--config.file=../alertmanager.yml",
                            "--tocsin.config=../second-tocsin.yml",
                            "--web.config.file=../web.yml",
                            "--web.enable-config-api",
                            "--cluster.listen-address=127.0.0.1:" + FreePort.find(),
                            "--cluster.peer=" + mesh,
                            "--enable-feature=" + String.join(",", FEATURES),
                            "--shadow.alertmanager-url=http://" + first.address(),
                            "--ha-tracker.replica-label=replica",
                            "--web.timeout=1m")) {
                second.awaitReady();
                new HttpScenario(second).runOnSecondMember();
                metrics.addAll(second.metrics());
                paging.finish();
            }
        }
    }
}
