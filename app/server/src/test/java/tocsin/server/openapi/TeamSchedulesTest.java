package tocsin.server.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
final class TeamSchedulesTest {
  private static final String ALL = "/api/tocsin/v1/schedules";

  @Test
  void aTeamOverridesItsScheduleAndNoOtherTeamSeesIt(@TempDir Path folder) throws Exception {
    try (var member = new TwoTeams(folder)) {
      Files.writeString(
          folder.resolve("b-routes.yml"),
          """
          on_call:
            people: {ana: {notify: [{receiver: hook}]}}
            schedules: {db: {fallback: hook}}
          outbox:
            receivers:
              hook: {rate: {per_second: 1}, escalations: [{schedule: db, after: 5m}]}
          """,
          StandardOpenOption.APPEND);
      TwoTeams.succeeded(member.user("root").send("POST", "/-/reload"));
      String overrides = ALL + "/beta/b-routes/db/overrides";
      String body = "{'add':'ana','endsAt':'2100-01-01T00:00:00Z'}";
      var owner = member.user("b");
      assertThat(owner.post(overrides, body.replace("ana", "cy")).statusCode()).isEqualTo(400);
      String id = TwoTeams.field("id", owner.post(overrides, body));

      var other = member.user("a");
      assertThat(other.json(ALL)).isEmpty();
      assertThat(other.post(overrides, body).statusCode()).isEqualTo(404);
      assertThat(other.send("DELETE", overrides + "/" + id).statusCode()).isEqualTo(404);

      assertThat(owner.json(ALL).at("/0/onCall/0").asText()).isEqualTo("ana");
      assertThat(member.user("root").get("/metrics"))
          .contains("tocsin_schedule_people_on_call{schedule=\"beta/b-routes/db\"} 1");
      assertThat(onCall(owner, "db")).isEqualTo("ana");
      assertThat(onCall(other, "db")).contains("unknown schedule");
      assertThat(onCall(other, "beta/b-routes/db")).contains("unknown schedule");

      TwoTeams.succeeded(owner.send("DELETE", overrides + "/" + id));
      assertThat(owner.json(ALL).at("/0/onCall")).isEmpty();

      String away = "{'person':'ana','endsAt':'2100-01-01T00:00:00Z'}";
      assertThat(owner.post(overrides, body).body()).contains("\"before\":[],\"after\":[\"ana\"]");
      assertThat(other.post(ALL + "/away", away).body()).contains("is in no schedule");
      assertThat(owner.post(ALL + "/away", away).body())
          .contains("nobody is on call for beta/b-routes/db");
      assertThat(owner.json(ALL).at("/0/onCall")).isEmpty();

      String pages = "/api/tocsin/v1/pages";
      String page = "{'receiver':'ana','note':'Are you there?'}";
      assertThat(other.post(pages, page).statusCode()).isEqualTo(400);
      assertThat(TwoTeams.field("receiver", owner.post(pages, page)))
          .isEqualTo("person:beta/b-routes/ana");
    }
  }

  /// Renders the function for a group of the user's team.
  private static String onCall(TwoTeams.User user, String schedule) throws Exception {
    String alert = user.fire("Down", "'instance':'a'");
    String group =
        user.json("/api/tocsin/v1/explain?fingerprint=" + alert).findValue("groupKey").asText();
    return user.send(
            "POST",
            "/api/tocsin/v1/template/render?group=" + TwoTeams.encode(group),
            "text/plain",
            "{{ onCall `%s` | join `, ` }}".formatted(schedule).getBytes(StandardCharsets.UTF_8))
        .body();
  }
}
