package tocsin.jepsen.moving;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.process.Commands;
import tocsin.jepsen.process.Daemon;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Waiting;
import tocsin.net.FreePort;

/// Follows the guide to migration with a real Alertmanager: shadow mode, the switch and a rollback.
/// Its file and commands are used as they are printed, except for their addresses and directories.
@Tag("peers")
@Tag("long")
@Jvms(2)
final class MigrationGuideIT {
  private static final String SILENCE =
      """
      {"matchers": [{"name": "alertname", "value": "Muted", "isRegex": false}], "createdBy": "test",
       "comment": "during the move", "startsAt": "2020-01-01T00:00:00Z", "endsAt": "2100-01-01T00:00:00Z"}
      """;

  private final String old = "127.0.0.1:" + FreePort.find();
  @TempDir private Path folder;

  @Test
  void eachAlertPagesOnceFromTheTrialToTheRollback() throws IOException {
    try (var guide = new Guide(folder)) {
      guide.save(
          "alertmanager.yml",
          guide
              .addressed(Guide.block("Shadow mode", "yaml"))
              .replace("pager.example", guide.endpoints.address())
              .replace("route:\n", "route:\n  group_by: [alertname]\n  group_wait: 0s\n"));
      run(guide, Guide.printed("tocsin check-config"));

      Daemon alertmanager = guide.alertmanager(old, folder.resolve("old"));
      String silence =
          Http.post(atOld("/api/v2/silences"), SILENCE)
              .required()
              .json()
              .path("silenceID")
              .asText();
      Daemon member =
          guide.start(Guide.block("Shadow mode", "sh").replace("alertmanager:9093", old));
      Waiting.until(
          "the silence is copied",
          Guide.TIMEOUT,
          () -> ask(guide, "tocsin silence query").contains(silence));
      fire(atOld(""), "Before", "Muted");
      fire(guide.uri(""), "Before", "Muted");
      Waiting.until(
          "the report has a match",
          Guide.TIMEOUT,
          () -> run(guide, Guide.printed("tocsin shadow report")).contains("1 matching"));
      run(guide, Guide.printed("tocsin shadow report") + " --check");

      alertmanager.close();
      member.close();
      member = guide.start("tocsin --config.file=alertmanager.yml");
      fire(guide.uri(""), "Before", "Muted", "During");
      awaitPage(guide, "During");
      assertThat(ask(guide, "tocsin cluster show")).isNotBlank();
      assertThat(ask(guide, "tocsin outbox show")).doesNotContain("Muted");
      assertThat(
              run(
                  guide,
                  Guide.printed("tocsin export --storage.path=data --live").replace("/tmp/", "")))
          .contains("silences: 1");

      member.close();
      run(
          guide,
          Guide.printed("tocsin export --storage.path=data --force")
              .replace("/var/lib/alertmanager", "old"));
      run(guide, Guide.block("Export the state", "sh").replace("/var/lib/alertmanager", "data"));
      guide.alertmanager(old, folder.resolve("old"));
      assertThat(Http.get(atOld("/api/v2/silences")).body()).contains(silence);
      fire(atOld(""), "Before", "Muted", "During");
      fire(atOld(""), "After");
      awaitPage(guide, "After");
      assertThat(pages(guide)).containsExactly("Before", "During", "After");
    }
  }

  private URI atOld(String path) {
    return URI.create("http://" + old + path);
  }

  private static String run(Guide guide, String command) {
    return Commands.run(guide.command(command)).required();
  }

  private static String ask(Guide guide, String command) throws IOException {
    return run(guide, Guide.printed(command) + " --alertmanager.url=http://tocsin:9093");
  }

  private static void fire(URI server, String... names) {
    for (String name : names) {
      Http.post(
              server.resolve("/api/v2/alerts"),
              "[{\"labels\": {\"alertname\": \"%s\"}}]".formatted(name))
          .required();
    }
  }

  private static void awaitPage(Guide guide, String name) {
    Waiting.until(name + " is notified", Guide.TIMEOUT, () -> pages(guide).contains(name));
  }

  private static List<String> pages(Guide guide) {
    return guide.endpoints.posted("/hook").stream()
        .map(page -> page.at("/commonLabels/alertname").asText())
        .toList();
  }
}
