package tocsin.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.files.RestoreMarker;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;

@Tag("long")
final class ExplainRestoreTest {
  @TempDir Path folder;

  @Test
  void aNewIncidentIsTheReasonAndTheLastResortIsNoNearMiss() throws Throwable {
    String own =
        "--tocsin.config="
            + Files.writeString(folder.resolve("tocsin.yml"), "problems: {last_resort: lead}");
    String explain = "/api/tocsin/v1/explain?filter=alertname=Down";
    try (var site = new Installation(folder)) {
      Files.writeString(
          folder.resolve("alertmanager.yml"),
          """
          route: {receiver: pager, group_wait: 0s, group_interval: 1s}
          receivers: [{name: lead}, {name: pager, webhook_configs: [{url: '%s'}]}]
          """
              .formatted(site.receiverUrl()));
      Endpoint first = site.tocsin("data", own);
      first.fire("Down/a");
      eventually(() -> assertThat(first.get(explain)).contains("It went to pager"));
      site.stop(first);
      RestoreMarker.write(folder.resolve("data"), Instant.now(), Instant.now());

      Endpoint restored = site.tocsin("data", own);
      restored.send(
          "POST",
          "/api/v2/alerts",
          "[{'labels':{'alertname':'Down','instance':'a'},'startsAt':'%s'}]"
              .formatted(Instant.now()));
      eventually(() ->
          assertThat(restored.get(explain))
              .contains(
                  "because the alert was a new incident: it began after the" + " restored backup")
              .doesNotContain("last_resort"));
    }
  }
}
