package tocsin.jepsen.release.surface;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import tocsin.jepsen.process.Http;
import tocsin.net.FreePort;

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
  ///
  /// A third member, with mocks of its own, has a global layout and broken routes. It starts first,
  /// so that the delay of its alerts about problems passes while the others work.
  static MemberSurface observe(Build build, Path fixtures, Path directory) throws Exception {
    var surface =
        new MemberSurface(
            new Listing(), new Listing(), new Listing(), new Listing(), new Listing());
    Path apart = Files.createDirectory(directory.resolve("layout"));
    try (var mocks = new MockServices(directory);
        var layoutMocks = new MockServices(apart)) {
      copy(fixtures, directory, mocks);
      copy(fixtures, apart, layoutMocks);
      try (var member =
          new ObservedMember(
              build,
              apart,
              surface.responses,
              "--config.file=layout-alertmanager.yml",
              "--tocsin.config=layout-tocsin.yml",
              "--cluster.listen-address=",
              "--web.external-url=http://tocsin.example",
              "--alerts.per-alertname-limit=" + ProblemScenario.ALERT_LIMIT,
              "--web.cors.origin=https://allowed\\.example")) {
        member.awaitReady();
        var problems = new ProblemScenario(member, surface.payloads);
        problems.cause();
        surface.runMembers(build, directory, mocks);
        problems.removeRules(apart.resolve("removed-rules.yml"));
        var layout = new LayoutScenario(member, layoutMocks);
        layout.run(surface.payloads);
        layout.assertOthersEqual(surface.payloads);
        new HttpScenario(member).runOnLayoutMember();
        problems.finish();
        surface.metrics.addAll(member.metrics());
      }
      mocks.requests.stream()
          .filter(request -> request.url().getPath().equals("/webhook"))
          .forEach(request ->
              ObservedMember.listFields(
                  surface.webhook, "webhook", "$", Http.parse(request.body())));
    }
    return surface;
  }

  private static void copy(Path fixtures, Path directory, MockServices mocks) throws IOException {
    try (Stream<Path> files = Files.list(fixtures)) {
      for (Path file : files.toList()) {
        Files.writeString(
            directory.resolve(file.getFileName()), mocks.withAddresses(Files.readString(file)));
      }
    }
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
      new ProblemScenario(first, payloads)
          .listKinds(
              "paging_failed",
              "rule_failing",
              "rule_file_invalid",
              "source_silent",
              "heartbeat_missing",
              "schedule_problem");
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
        new ProblemScenario(second, payloads).listKinds("shadow_mode", "team_config_rejected");
        metrics.addAll(second.metrics());
        paging.finish();
      }
    }
  }
}
