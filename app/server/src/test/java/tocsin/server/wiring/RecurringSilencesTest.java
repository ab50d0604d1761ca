package tocsin.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.cli.Cli;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;

/// Recurring silences, policy and notices through a member's CLI, API and pages.
@Tag("long")
class RecurringSilencesTest {
  @TempDir Path root;

  @Test
  void aRecurringSilenceObeysThePolicyIsAnnouncedAndIsRestoredFromABackup() throws Throwable {
    try (var site = new Installation(root)) {
      Path file =
          Files.writeString(root.resolve("tocsin.yml"), "silences: {policy: {max_duration: 2h}}");
      Endpoint member = site.tocsin("data", "--tocsin.config=" + file);
      String add =
          "recurring-silence add --name=night -a ops -c <b>"
              + " --times=22:00-24:00,00:00-06:00 a=b";
      assertThat(run(member, add)).isOne();
      assertThat(run(member, "silence add -c x -d 3h a=b")).isOne();
      assertThat(member.get("/silences/new")).contains("at most 2h");

      Files.writeString(file, "silences: {policy: {max_duration: 8h}, notices: {created: true}}");
      member.send("POST", "/-/reload", "");
      assertThat(run(member, add)).isZero();
      assertThat(run(member, "silence-policy")).isZero();
      assertThat(run(member, "recurring-silence")).isZero();
      // These words are alert names for `silence query`.
      assertThat(run(member, "silence policy a=b")).isZero();
      assertThat(run(member, "silence recurring a=b")).isZero();
      assertThat(run(member, add + " c=d")).isOne();
      assertThat(run(member, add + " c=d --replace")).isZero();
      assertThat(member.get("/api/v2/silences")).contains("T06:00:00.000Z", "pending");
      eventually(() -> assertThat(site.pages()).contains("TocsinSilenceCreated firing"));

      String archive = root.resolve("backup.zip").toString();
      assertThat(Cli.runSilently("backup", archive, "--alertmanager.url=" + member.url())).isZero();
      site.stop(member);
      assertThat(Cli.runSilently("restore", archive, "--storage.path=" + root.resolve("copy")))
          .isZero();
      Endpoint restored = site.tocsin("copy");
      assertThat(restored.get("/recurring-silences")).contains("night", "&lt;b&gt;", "24:00");
      assertThat(run(restored, "recurring-silence delete night")).isZero();
      assertThat(restored.json("/api/v2/silences").findValuesAsText("state"))
          .containsOnly("expired");
    }
  }

  private static int run(Endpoint member, String command) {
    return Cli.runSilently((command + " --alertmanager.url=" + member.url()).split(" "));
  }
}
