package tocsin.server.release;

import static tocsin.server.release.FixtureProcess.await;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/// Kills a release from 0.5.0 on while a mail server greylists some recipients. Run by
/// `tools/make-data-fixture`; [ReleasedMailTest] asserts what is sent here.
///
/// | Mail | Ana | Ben | Cy |
/// |---|---|---|---|
/// | `Retried`, firing | has it | has it, after a retry | has it |
/// | `Ended`, firing | has it | has it | has it |
/// | `Ended`, resolved | has it | is deferred | has it |
/// | `Deferred`, firing | has it | is deferred | is deferred |
final class MailFixtureGenerator {
  static final String ANA = "ana@example.org";
  static final String BEN = "ben@example.org";
  static final String CY = "cy@example.org";
  static final String ALERTMANAGER =
      """
      route: {receiver: team, group_by: [alertname], group_wait: 0s, group_interval: 1s}
      receivers:
        - name: team
          email_configs:
            - smarthost: SMARTHOST
              require_tls: false
              send_resolved: true
              from: tocsin@example.org
              to: ana@example.org, ben@example.org, cy@example.org
              headers: {Subject: '{{ .GroupLabels.alertname }} {{ .Status }} on {{ .CommonLabels.host }}'}
      """;
  static final String TOCSIN = "self_scrape: {interval: 0s}\n";

  private MailFixtureGenerator() {}

  public static void main(String[] arguments) throws Exception {
    var member = FixtureProcess.member(arguments[0], Path.of(arguments[1]));
    Instant origin = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    try (var server = new FixtureMailServer()) {
      member.write("alertmanager.yml", ALERTMANAGER.replace("SMARTHOST", server.address()));
      member.write("tocsin.yml", TOCSIN);
      member.start();
      // The first backup is slow, and an older mail waits longer for its retry.
      member.backUp();
      send(member, server);
      // Time for the last result to reach the disk.
      Thread.sleep(Duration.ofSeconds(2));
      member.backUp();
    } finally {
      member.kill();
    }
    member.archive(origin);
  }

  private static void send(FixtureProcess member, FixtureMailServer server) throws Exception {
    member.alert("alertname", "Ended", "host", "a");
    member.awaitDelivery("Ended");

    server.greylist(BEN);
    member.alert("alertname", "Retried", "host", "b");
    member.awaitDelivery("Retried");
    server.greylist();
    await("the retry", () -> server.subjects(BEN).contains("Retried firing on b"));

    server.greylist(BEN);
    member.alert(Instant.now(), "alertname", "Ended", "host", "a");
    await("the resolution", () -> server.subjects(ANA).contains("Ended resolved on a"));

    server.greylist(BEN, CY);
    member.alert("alertname", "Deferred", "host", "c");
    member.awaitDelivery("Deferred");
  }
}
