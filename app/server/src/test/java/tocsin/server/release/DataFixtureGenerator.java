package tocsin.server.release;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tocsin.net.FreePort;
import tocsin.storage.codec.ProtoOut;

/// Drives a released program over HTTP until it has written every kind of file, then takes a backup
/// and archives its data directory. Run by `tools/make-data-fixture`; [ReleasedDataTest] and
/// [ReleasedAdditionsTest] assert what is sent here.
///
/// Four runs share the directory:
///
/// 1. Alertmanager, which leaves the files to import.
/// 2. The member `fixture` in shadow mode, while the member `peer` runs separately.
/// 3. Both as a cluster. The clean stop writes the head snapshot.
/// 4. `fixture` alone. It is killed, so that its last samples exist only in the WAL.
///
/// The fixture of 0.1.0 has only the data of [#writeSamples] and of the last run. All paths are
/// relative, to keep them out of the data.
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
      evaluation: {quarantine: true}
      silences:
        recurring:
          - name: from-file
            matchers: [env=staging]
            comment: patching
            time_intervals: [{months: [february], days_of_month: ['29']}]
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

  private static final String NOTEBOOK = "/notebooks/00000000-0000-0000-0000-000000000001";
  private static final String DELETED_NOTEBOOK = "/notebooks/00000000-0000-0000-0000-000000000002";
  private static final String RECURRING = "/api/tocsin/v1/recurring-silences";

  private final Instant origin = Instant.now().truncatedTo(ChronoUnit.SECONDS);
  private final Instant end = origin.plus(Duration.ofDays(1));
  private final String peerAddress = "127.0.0.1:" + FreePort.find();
  private final Path work;
  private final FixtureProcess member;
  private final FixtureProcess peer;

  private DataFixtureGenerator(String launcher, Path work) {
    this.work = work;
    this.member = member(launcher, "fixture", "data", "127.0.0.1:" + FreePort.find());
    this.peer = member(launcher, "peer", "peer-data", peerAddress);
  }

  private FixtureProcess member(String launcher, String name, String data, String address) {
    return new FixtureProcess(
        work,
        launcher,
        "--config.file=alertmanager.yml",
        "--tocsin.config=tocsin.yml",
        "--rules=rules.yml",
        "--storage.path=" + data,
        "--storage.samples.out-of-order-window=30m",
        "--ha-tracker.replica-label=replica",
        "--web.enable-admin-api",
        "--cluster.listen-address=" + address,
        "--cluster.peer-name=" + name);
  }

  public static void main(String[] arguments) throws Exception {
    try (var mock = new FixtureMock()) {
      for (int status : List.of(200, 429, 503)) {
        mock.respond("/" + status, status, "");
      }
      // The shadowed Alertmanager, which has no silences and no alerts.
      mock.respond("/api/v2/silences", 200, "[]");
      mock.respond("/api/v2/alerts", 200, "[]");
      new DataFixtureGenerator(arguments[0], Path.of(arguments[1])).generate(mock.url());
    }
  }

  private void generate(String mockUrl) throws Exception {
    Files.createDirectory(work.resolve("empty"));
    Files.writeString(work.resolve("alertmanager.yml"), ALERTMANAGER.replace("MOCK", mockUrl));
    Files.writeString(work.resolve("tocsin.yml"), TOCSIN.replace("MOCK", mockUrl));
    Files.writeString(work.resolve("rules.yml"), "groups: []\n");
    runAlertmanager(mockUrl);

    member.start("--shadow.alertmanager-url=" + mockUrl);
    peer.start();
    writeShadowNotifications();
    writeRecurringSilences();
    writeNotebooks();
    writeSamples();
    failOverHaPair();
    writeOnPeer();
    member.stop();

    member.start("--cluster.peer=" + peerAddress);
    replicateFromPeer();
    peer.stop();
    member.stop();

    Files.writeString(work.resolve("rules.yml"), RULES);
    member.start();
    writeAlerts();
    member.remoteWrite(series("fixture_wal_only").message(2, sample(0, 2)));
    member.remoteWrite(series("fixture_wal_only").message(2, sample(-60, 1)));
    // Several evaluations, and time for the throttled notification to reach the outbox.
    Thread.sleep(Duration.ofSeconds(10));
    member.run("backup", "backup.zip", "--samples");
    member.kill();
    member.archive(origin);
  }

  /// Leaves a silence, and a log entry with one firing and one resolved alert.
  private void runAlertmanager(String mockUrl) throws Exception {
    Files.writeString(
        work.resolve("upstream.yml"),
        ALERTMANAGER
            .replace("MOCK", mockUrl)
            .replace("group_wait: 0s", "group_wait: 1s\n  group_interval: 1s"));
    var alertmanager =
        new FixtureProcess(
            work,
            "prometheus-alertmanager",
            "--config.file=upstream.yml",
            "--storage.path=data",
            "--cluster.listen-address=");
    alertmanager.start();
    alertmanager.silence("Old.*", origin, "carol", "from Alertmanager");
    alertmanager.post(
        "/api/v2/alerts",
        """
        [{"labels": {"alertname": "Imported", "state": "firing"}},
         {"labels": {"alertname": "Imported", "state": "resolved"},
          "startsAt": "%s", "endsAt": "%s"}]
        """
            .formatted(origin.minusSeconds(60), origin));
    alertmanager.awaitText(
        "/metrics", "alertmanager_notifications_total{integration=\"webhook\"} 1");
    // The counter increases before the log entry is written.
    Thread.sleep(Duration.ofSeconds(2));
    alertmanager.stop();
  }

  /// One notification that only Tocsin would send, and one that only Alertmanager sent.
  private void writeShadowNotifications() throws Exception {
    alert(member, "Shadowed", origin.toString());
    member.awaitText("/api/tocsin/v1/shadow", "Shadowed");
    member.post(
        "/api/tocsin/v1/shadow/webhook",
        """
        {"receiver": "pager", "groupKey": "{}:{alertname=\\"Copied\\"}", "truncatedAlerts": 3,
         "alerts": [{"status": "firing", "labels": {"alertname": "Copied", "n": "1"}},
                    {"status": "firing", "labels": {"alertname": "Copied", "n": "2"}},
                    {"status": "resolved", "labels": {"alertname": "Copied", "n": "3"}}]}
        """);
    member.awaitText("/api/tocsin/v1/shadow", "Copied");
  }

  private void writeRecurringSilences() throws Exception {
    String definition =
        """
        {"name": "%s", "matchers": ["job=db", "env!~dev.*"], "timeIntervals": [%s],
         "createdBy": "dave", "comment": "backup"}
        """;
    String everyField =
        """
        {"times": [{"start_time": "22:00", "end_time": "24:00"}], "weekdays": ["monday:friday"],
         "days_of_month": ["-7:-1"], "months": ["march:may"], "years": ["2198:2199"],
         "location": "America/New_York"}
        """;
    String nightly =
        """
        {"times": [{"start_time": "03:00", "end_time": "05:00"}], "location": "Europe/Berlin"}
        """;
    member.post(RECURRING, definition.formatted("nightly", nightly + "," + everyField));
    member.post(RECURRING, definition.formatted("deleted", nightly));
    member.delete(RECURRING + "/deleted");
  }

  /// The members are not connected yet, so their saves of one notebook conflict.
  private void writeNotebooks() throws Exception {
    member.submit(
        NOTEBOOK,
        "title=Z%C3%BCrich&g0.range_input=2h&g0.end_input=2026-01-02T03:04:05Z"
            + "&storage=central&series=fixture_gauge&fired=2026-01-02T03:00:00Z"
            + "&kind=TEXT&content=*notes*&kind=GRAPH&content=up"
            + "&kind=THRESHOLD&content=up%3C1&kind=TABLE&content=sum(up)");
    peer.submit(NOTEBOOK, "title=Concurrent&kind=TEXT&content=other");
    member.submit(DELETED_NOTEBOOK, "title=Deleted&kind=TEXT&content=draft");
    String version =
        Pattern.compile("name=\"version\" value=\"([^\"]+)\"")
            .matcher(member.get(DELETED_NOTEBOOK))
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);
    member.submit(DELETED_NOTEBOOK + "/delete", "version=" + version);
  }

  /// Replica `a` is elected and falls silent. `b` takes over after the failover timeout.
  private void failOverHaPair() throws Exception {
    member.remoteWrite(fromReplica("a").message(2, sample(0, 1)));
    FixtureProcess.await(
        "the failover",
        () -> {
          member.remoteWrite(fromReplica("b").message(2, sample(1, 2)));
          return member
              .get("/api/v1/query?query=fixture_ha&time=" + origin.plusSeconds(1))
              .contains("\"2\"");
        });
  }

  private static ProtoOut fromReplica(String replica) {
    return series("fixture_ha")
        .message(1, label("cluster", "eu"))
        .message(1, label("replica", replica));
  }

  private void writeOnPeer() throws Exception {
    alert(
        peer,
        "FromPeer",
        origin.atOffset(ZoneOffset.ofHours(2)).format(DateTimeFormatter.ISO_OFFSET_DATE_TIME));
    peer.awaitDelivery("FromPeer");
    peer.remoteWrite(series("fixture_copied").message(2, sample(0, 3)));
  }

  /// The earlier sample arrives in a copy of the peer's head, and the later one in its stream.
  private void replicateFromPeer() throws Exception {
    member.awaitDelivery("FromPeer");
    member.awaitText(NOTEBOOK, "conflicting version");
    member.awaitText("/api/v1/query?query=fixture_copied&time=" + origin, "\"3\"");
    for (FixtureProcess each : List.of(member, peer)) {
      each.awaitText("/metrics", "tocsin_sample_replication_complete 1");
    }
    peer.remoteWrite(series("fixture_streamed").message(2, sample(0, 4)));
    member.awaitText("/api/v1/query?query=fixture_streamed&time=" + origin, "\"4\"");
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
        3, new ProtoOut(64).message(1, label("trace_id", "abc")).f64(2, 0.5).varint(3, millis(0)));
    member.remoteWrite(
        gauge,
        deleted,
        series("fixture_histogram").message(4, histogram(-14_400)).message(4, histogram(0)));
    FixtureProcess.await(
        "a WAL checkpoint",
        () -> {
          try (Stream<Path> files = Files.list(work.resolve("data/samples/wal"))) {
            return files.anyMatch(file -> file.getFileName().toString().startsWith("checkpoint.0"));
          }
        });
    member.post(
        "/api/v1/admin/tsdb/delete_series?match%5B%5D=fixture_deleted&end="
            + origin.minusSeconds(1),
        "");
  }

  private void writeAlerts() throws Exception {
    member.silence("Mute.*", origin, "ann", "maintenance");
    for (String name : List.of("DiskFull", "Muted", "Throttled")) {
      alert(member, name, origin.toString());
    }
    member.awaitDelivery("DiskFull");
    member.awaitDelivery("RuleFiring");
    member.post(
        "/api/tocsin/v1/acks",
        """
        {"matchers": ["alertname=DiskFull"], "createdBy": "bob", "comment": "on it"}
        """);
  }

  private void alert(FixtureProcess server, String name, String startsAt) throws Exception {
    server.post(
        "/api/v2/alerts",
        """
        [{"labels": {"alertname": "%s", "site": "Zürich"},
          "annotations": {"summary": "posted"}, "startsAt": "%s", "endsAt": "%s"}]
        """
            .formatted(name, startsAt, end));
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
}
