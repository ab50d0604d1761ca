package tocsin.server.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.cli.Cli;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;

/// Backs up a running member and restores it with the subcommands.
@Tag("long")
class BackupTest {
  @TempDir Path root;

  @Test
  void scheduledBackupsOfAnEmptyMemberDoNotReplaceTheLastOneBeforeTheLoss() throws Exception {
    Path folder = Files.createDirectory(root.resolve("backups"));
    try (var site = new Installation(root)) {
      Endpoint lost = site.tocsin("lost");
      lost.silence("Muted");
      backUpInAnotherSecond(lost, folder);
      backUpInAnotherSecond(lost, folder);
      String[] before = folder.toFile().list();
      assertThat(before).hasSize(1);
      site.stop(lost);
      awaitAnotherSecond();

      Endpoint empty = site.tocsin("empty");
      backUpInAnotherSecond(empty, folder);
      backUpInAnotherSecond(empty, folder);
      assertThat(folder.toFile().list()).hasSize(2).contains(before);
      site.stop(empty);

      assertThat(
              Cli.runSilently(
                  "restore",
                  folder.resolve(before[0]).toString(),
                  "--storage.path=" + root.resolve("restored")))
          .isZero();
      Endpoint restored = site.tocsin("restored");
      assertThat(restored.silences()).hasSize(1);
      backUpInAnotherSecond(restored, folder);
      backUpInAnotherSecond(restored, folder);
      assertThat(folder.toFile().list()).hasSize(1);
    }
  }

  private static void backUpInAnotherSecond(Endpoint member, Path folder) {
    awaitAnotherSecond();
    assertThat(
            Cli.runSilently(
                "backup", folder.toString(), "--keep=1", "--alertmanager.url=" + member.url()))
        .isZero();
  }

  private static void awaitAnotherSecond() {
    long second = Instant.now().getEpochSecond();
    eventually(() -> assertThat(Instant.now().getEpochSecond()).isGreaterThan(second));
  }

  @Test
  void anEmptyClusterGetsEverythingFromOneRestoredMember() throws Throwable {
    try (var site = new Installation(root)) {
      Path rules =
          Files.writeString(
              root.resolve("rules.yml"),
              "groups: [{name: g, interval: 1s, rules: [{record: answer, expr:"
                  + " vector(42)}]}]");
      Endpoint source = site.tocsin("source", "--rules=" + rules);
      source.silence("Muted");
      source.fire("Muted/1", "Paged/1");
      site.awaitFlushes(source, "Before");
      source.send(
          "POST", "/api/tocsin/v1/acks", "{'matchers':['alertname=Paged'],'createdBy':'on-call'}");
      eventually(() -> assertThat(source.get("/api/v1/query?query=answer")).contains("\"42\""));
      eventually(() -> assertThat(source.get("/api/tocsin/v1/outbox")).doesNotContain("Before"));
      site.awaitFlushes(source, "Canary");
      Set<JsonNode> silences = source.silences();

      String archive = root.resolve("backup.zip").toString();
      String url = "--alertmanager.url=" + source.url();
      assertThat(Cli.runSilently("backup", archive, url, "--no-samples")).isZero();
      assertThat(Cli.runSilently("restore", archive, "--storage.path=" + root.resolve("small")))
          .isZero();
      assertThat(root.resolve("small/samples")).doesNotExist();
      assertThat(Cli.runSilently("backup", archive, url, "--force")).isZero();
      eventually(() -> assertThat(root.resolve("source/samples/snapshots")).isEmptyDirectory());
      site.stop(source);

      assertThat(Cli.runSilently("restore", archive, "--storage.path=" + root.resolve("a")))
          .isZero();
      List<Endpoint> members = site.cluster("a", "b", "c");
      for (Endpoint member : members) {
        eventually(() -> {
          assertThat(member.silences()).isEqualTo(silences);
          assertThat(member.get("/api/v2/alerts")).contains("Muted", "Paged");
          assertThat(member.get("/api/tocsin/v1/acks")).contains("on-call");
          assertThat(member.get("/api/v1/query?query=answer")).contains("\"42\"");
        });
      }
      assertThat(members.getFirst().get("/api/tocsin/v1/history")).contains("Before");
      site.awaitFlushes(members.getLast(), "CanaryAfter");
      assertThat(site.pages())
          .filteredOn(page -> !page.startsWith("Canary"))
          .containsExactly("Paged firing");
    }
  }
}
