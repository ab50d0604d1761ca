package tocsin.server.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.net.FreePort;
import tocsin.server.cli.Cli;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;

/// Replaces a real Alertmanager.
@Tag("peers")
class MigrationTest {
  @TempDir Path root;

  @Test
  void threeMembersKeepEverySilenceAndRepeatNoPage() throws Throwable {
    try (var site = new Installation(root)) {
      Endpoint old = site.alertmanager("a");
      old.silence("Muted");
      old.send("DELETE", "/api/v2/silence/" + old.silence("Ends"), "");
      old.fire("Muted/1", "Steady/1", "Steady/ü", "Ends/1", "Grows/1");
      eventually(() ->
          assertThat(site.pages()).containsOnly("Steady firing", "Ends firing", "Grows firing"));
      site.awaitFlushes(old, "Before");
      Set<JsonNode> silences = old.silences();
      site.stop(old);
      int sentBefore = site.pages().size();
      for (String copy : List.of("b", "c", "original")) {
        Files.createDirectory(root.resolve(copy));
        for (String file : List.of("silences", "nflog")) {
          Files.copy(root.resolve("a", file), root.resolve(copy, file));
        }
      }

      List<Endpoint> members = site.cluster("a", "b", "c");
      for (Endpoint member : members) {
        eventually(() -> assertThat(member.silences()).hasSize(2).isEqualTo(silences));
        member.fire("Muted/1", "Steady/1", "Grows/1");
      }
      site.awaitFlushes(members.getFirst(), "First");
      assertThat(site.pages()).hasSize(sentBefore);

      members.getLast().fire("Steady/ü", "Grows/2");
      members.getLast().resolve("Ends/1");
      site.awaitFlushes(members.getFirst(), "Second");
      eventually(() ->
          assertThat(site.pages().stream().skip(sentBefore))
              .containsExactlyInAnyOrder("Grows firing", "Ends resolved"));

      members.forEach(site::stop);
      assertThat(root.resolve("a/nflog")).hasSameBinaryContentAs(root.resolve("original/nflog"));
      assertThat(site.alertmanager("a").silences()).as("after a rollback").isEqualTo(silences);
    }
  }

  @Test
  void shadowModeReportsDifferencesAndLeavingItNeitherRepeatsNorLosesAPage() throws Throwable {
    try (var site = new Installation(root)) {
      var tocsin = new Endpoint(FreePort.find());
      site.configure(", {url: '" + tocsin.url() + "/api/tocsin/v1/shadow/webhook'}");
      Endpoint old = site.alertmanager("old");
      old.silence("Muted");
      String expired = old.silence("Unused");
      site.tocsin(tocsin, "new", "", "--shadow.alertmanager-url=" + old.url() + "/#/alerts");
      eventually(() -> assertThat(tocsin.silences()).isEqualTo(old.silences()));
      old.send("DELETE", "/api/v2/silence/" + expired, "");
      eventually(() -> assertThat(tocsin.silences()).isEqualTo(old.silences()));

      old.fire("Both/1", "Muted/1", "Missing<b>/1", "Late/1");
      tocsin.fire("Both/1", "Muted/1", "Extra/1");
      eventually(() ->
          assertThat(report(tocsin, "0s", "missing"))
              .contains("Late", "Missing<b>", "Tocsin had not received"));
      tocsin.send("POST", "/-/reload", "");
      tocsin.fire("Late/1");
      eventually(() -> {
        assertThat(report(tocsin, "0s", "late")).contains("Late", "Tocsin had not received");
        assertThat(report(tocsin, "0s", "extra"))
            .contains("Extra", "Alertmanager did not have")
            .doesNotContain("Both", "Muted");
        assertThat(report(tocsin, "5m", "matching")).contains("Both");
      });
      assertThat(tocsin.get("/shadow?tolerance=0s"))
          .contains("Missing&lt;b&gt;", "Tocsin had not received");
      assertThat(tocsin.get("/")).contains("Shadow mode: no notifications are sent");
      assertThat(tocsin.get("/metrics")).contains("\ntocsin_shadow_mode 1");
      assertThat(
              Cli.runSilently(
                  "shadow",
                  "report",
                  "--check",
                  "--tolerance=0s",
                  "--alertmanager.url=" + tocsin.url()))
          .isEqualTo(2);
      assertThat(tocsin.send("POST", "/api/tocsin/v1/receivers/team.pager/test", ""))
          .contains("shadow mode");
      eventually(() ->
          assertThat(site.pages())
              .containsExactlyInAnyOrder("Both firing", "Missing<b> firing", "Late firing"));

      site.stop(old);
      eventually(
          () -> assertThat(tocsin.get("/metrics")).contains("\ntocsin_shadow_alertmanager_up 0"));
      tocsin.fire("InBetween/1");
      eventually(() -> assertThat(tocsin.get("/api/tocsin/v1/outbox")).contains("InBetween"));
      site.stop(tocsin);
      site.tocsin(tocsin, "new", "");
      tocsin.fire("Both/1", "Muted/1", "Missing<b>/1", "Late/1");
      site.awaitFlushes(tocsin, "Canary");
      eventually(() ->
          assertThat(site.pages().stream().skip(3))
              .containsExactlyInAnyOrder("InBetween firing", "Extra firing"));
      assertThat(tocsin.get("/shadow")).contains("Shadow mode is off");
    }
  }

  @Test
  void leavingShadowModeWithoutCopiesSendsOnlyWhatAlertmanagerLacked() throws Throwable {
    try (var site = new Installation(root)) {
      Endpoint old = site.alertmanager("old");
      old.fire("Before/1");
      eventually(() -> assertThat(site.pages()).containsExactly("Before firing"));
      Endpoint tocsin = site.tocsin("new", "--shadow.alertmanager-url=" + old.url());
      tocsin.fire("Before/1", "Extra/1");
      eventually(() -> assertThat(report(tocsin, "0s", "extra")).contains("Before", "Extra"));

      site.stop(tocsin);
      site.stop(old);
      site.tocsin(tocsin, "new", "");
      eventually(() -> assertThat(site.pages()).contains("Extra firing"));
      site.awaitFlushes(tocsin, "Canary");
      assertThat(site.pages()).containsExactly("Before firing", "Extra firing");
    }
  }

  @Test
  void shadowModeNamesACycleAndAMutedResolutionAsDeliberate() throws Throwable {
    try (var site = new Installation(root)) {
      var tocsin = new Endpoint(FreePort.find());
      site.configure(", {url: '" + tocsin.url() + "/api/tocsin/v1/shadow/webhook'}");
      Files.writeString(
          root.resolve("alertmanager.yml"),
          """
          inhibit_rules:
          - {source_matchers: [alertname=Power], target_matchers: [alertname=Uplink]}
          - {source_matchers: [alertname=Uplink], target_matchers: [alertname=Power]}
          """,
          StandardOpenOption.APPEND);
      Endpoint old = site.alertmanager("old");
      site.tocsin(tocsin, "new", "", "--shadow.alertmanager-url=" + old.url());
      old.fire("Disk/1", "Power/1", "Uplink/1");
      tocsin.fire("Disk/1", "Power/1", "Uplink/1");
      eventually(() -> assertThat(report(tocsin, "5m", "matching")).contains("Disk"));
      old.silence("Disk");
      eventually(() -> assertThat(tocsin.silences()).isEqualTo(old.silences()));
      old.resolve("Disk/1");
      tocsin.resolve("Disk/1");

      eventually(() -> {
        assertThat(report(tocsin, "5m", "deliberate"))
            .contains("inhibit each other", "resolves a notified alert");
        assertThat(
                Cli.runSilently(
                    "shadow",
                    "report",
                    "--check",
                    "--tolerance=30s",
                    "--alertmanager.url=" + tocsin.url()))
            .isZero();
      });
    }
  }

  private static String report(Endpoint tocsin, String tolerance, String result)
      throws IOException {
    return tocsin
        .json("/api/tocsin/v1/shadow?tolerance=" + tolerance + "&result=" + result)
        .path("notifications")
        .toString();
  }
}
