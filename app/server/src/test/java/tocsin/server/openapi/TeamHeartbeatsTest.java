package tocsin.server.openapi;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.server.openapi.TwoTeams.succeeded;
import static tocsin.testkit.Await.eventually;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
final class TeamHeartbeatsTest {
  private static final String ALL = "/api/tocsin/v1/heartbeats";
  private static final String PING = ALL + "/beta/b-routes/nightly%20job/ping";
  private static final String TOKEN = "0123456789+abcdef";

  @Test
  void aPingNeedsTheTeamOrTheToken(@TempDir Path folder) throws Throwable {
    try (var member = new TwoTeams(folder)) {
      Files.writeString(
          folder.resolve("b-routes.yml"),
          """
          on_call:
            heartbeats:
              nightly job: {timeout: 1h, token: %s}
              other: {timeout: 1s}
          """
              .formatted(TOKEN),
          StandardOpenOption.APPEND);
      succeeded(member.user("root").send("POST", "/-/reload"));
      var owner = member.user("b");
      assertThat(owner.json(ALL).at("/0/state").asText()).isEqualTo("waiting");
      assertThat(member.user("a").json(ALL)).isEmpty();
      assertThat(member.user("a").send("POST", PING).statusCode()).isEqualTo(404);
      succeeded(member.user("sender").send("PUT", PING));
      assertThat(owner.json(ALL).at("/0/state").asText()).isEqualTo("ok");
      String explain = "/api/tocsin/v1/explain?filter=heartbeat%3D~%22.*job%22";
      assertThat(owner.json(explain).path("verdict").asText())
          .matches(
              "The heartbeat beta/b-routes/nightly job was last pinged at .*, and is"
                  + " due at .*");
      assertThat(member.user("a").send("GET", explain).statusCode()).isEqualTo(404);

      String basic =
          "Basic "
              + Base64.getEncoder().encodeToString((":" + TOKEN).getBytes(StandardCharsets.UTF_8));
      for (String header : List.of("Bearer " + TOKEN, "GenieKey " + TOKEN, basic)) {
        assertThat(member.withoutLogin("POST", PING, header).statusCode()).isEqualTo(200);
        assertThat(
                member
                    .withoutLogin("POST", PING.replace("/api/tocsin/v1", "/v2"), header)
                    .statusCode())
            .isEqualTo(202);
        for (String path : List.of(ALL, ALL + "/beta/b-routes/other/ping", "/api/v2/alerts")) {
          assertThat(member.withoutLogin("GET", path, header).statusCode()).isEqualTo(401);
        }
      }
      assertThat(member.withoutLogin("GET", PING + "?apiKey=" + TOKEN, "None").statusCode())
          .isEqualTo(200);
      assertThat(member.withoutLogin("GET", PING + "?apiKey=", "Basic ?").statusCode())
          .isEqualTo(401);

      eventually(() ->
          assertThat(owner.get("/api/v2/alerts"))
              .contains("TocsinHeartbeatMissing", "beta/b-routes/other"));
      assertThat(owner.get(explain.replace("job", "other")))
          .contains("other was never pinged, and was due at");
      assertThat(member.user("root").get("/metrics"))
          .contains("tocsin_heartbeat_due_timestamp_seconds{heartbeat=\"beta/b-routes/other\"}");
      assertThat(owner.get("/api/v2/status")).doesNotContain(TOKEN);
    }
  }
}
