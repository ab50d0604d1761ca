package tocsin.server.release;

import static tocsin.server.release.FixtureProcess.history;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import tocsin.net.FreePort;

/// Makes a release from 0.4.0 on record the types of history details that the other generators do
/// not cause. Run by `tools/make-data-fixture`; [ReleasedHistoryTest] asserts what is sent here.
final class HistoryFixtureGenerator {
  private static final String ALERTMANAGER =
      """
      route:
        receiver: pager
        group_by: [alertname]
        group_wait: 0s
        group_interval: 2s
        routes:
          - {matchers: [alertname=Truncated], receiver: short}
          - {matchers: [alertname=Rejected], receiver: broken}
          - {matchers: [alertname=Open], receiver: incidents}
          - {matchers: [alertname=Shared], receiver: slow}
      receivers:
        - {name: pager, webhook_configs: [{url: "MOCK/pager"}]}
        - {name: short, webhook_configs: [{url: "MOCK/pager", max_alerts: 1}]}
        - {name: broken, webhook_configs: [{url: "MOCK/broken"}]}
        - {name: incidents, pagerduty_configs: [{url: "MOCK/pager", routing_key: mock}]}
        - {name: slow, webhook_configs: [{url: "MOCK/slow"}]}
      """;
  private static final String PEER_TIMEOUT = "--cluster.peer-timeout=1s";

  private HistoryFixtureGenerator() {}

  public static void main(String[] arguments) throws Exception {
    Path work = Path.of(arguments[1]);
    String address = "127.0.0.1:" + FreePort.find();
    var member = FixtureProcess.member(arguments[0], work);
    var peer = FixtureProcess.member(arguments[0], work, "peer", "peer-data", address);
    try (var mock = new FixtureMock()) {
      mock.respond("/pager", 200, "");
      mock.respond("/broken", 400, "");
      member.write("alertmanager.yml", ALERTMANAGER.replace("MOCK", mock.url()));
      member.write("tocsin.yml", "self_scrape: {interval: 0s}\n");
      peer.start(PEER_TIMEOUT);
      member.start(PEER_TIMEOUT, "--cluster.peer=" + address);
      member.awaitText("/api/v2/status", "\"status\":\"ready\"");
      Instant origin = Instant.now().truncatedTo(ChronoUnit.SECONDS);

      member.alert("alertname", "Shared");
      member.awaitText(history("Shared"), "is sending it");
      mock.respond("/slow", 200, "");
      member.awaitDelivery("Shared");

      member.alert(Instant.now().plusSeconds(3), "alertname", "Expired");
      member.awaitText(history("Expired"), "not refreshed");
      member.alert("alertname", "Truncated", "n", "1");
      member.alert("alertname", "Truncated", "n", "2");
      member.awaitText(history("Truncated"), "max_alerts");
      closeMutedIncident(member);
      member.alert("alertname", "Rejected");
      member.awaitText(history("Rejected"), "\"failed\"");

      // Time for the last events to reach the disk.
      Thread.sleep(Duration.ofSeconds(3));
      member.backUp();
      member.kill();
      member.archive(origin);
    }
  }

  /// The two alerts of an incident are silenced, and resolve one after the other.
  private static void closeMutedIncident(FixtureProcess member) throws Exception {
    member.post(
        "/api/v2/alerts",
        """
        [{"labels": {"alertname": "Open", "n": "1"}}, {"labels": {"alertname": "Open", "n": "2"}}]
        """);
    member.awaitText(history("Open") + "&filter=n%3D2", "\"delivered\"");
    member.silence("Open");
    member.awaitText(history("Open"), "\"silenced\"");
    member.alert(Instant.now(), "alertname", "Open", "n", "1");
    member.awaitText(history("Open"), "the incident stays open");
    member.alert(Instant.now(), "alertname", "Open", "n", "2");
    member.awaitText(history("Open"), "sent to close the incident");
  }
}
