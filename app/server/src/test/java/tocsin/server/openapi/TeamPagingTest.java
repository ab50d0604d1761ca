package tocsin.server.openapi;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.reload.RollbackWarnings;

/// A team's receiver that consists of steps, in every tool. Its one integration rejects everything.
@Tag("long")
final class TeamPagingTest {
  private static final String PAGER = "beta/b-routes/pager";

  @Test
  void everyToolFollowsTheStepsAndNoOtherTeamSeesThem(@TempDir Path folder) throws Throwable {
    try (var member = new TwoTeams(folder)) {
      Path routes = folder.resolve("b-routes.yml");
      Files.writeString(
          routes,
          Files.readString(routes)
                  .replace("receiver: hook", "receiver: pager")
                  .replace("receivers:", "receivers:\n  - name: pager\n  - name: lead")
              + """
              on_call:
                people: {ana: {notify: [{receiver: hook}]}}
                schedules:
                  db:
                    fallback: lead
                    rotations: [{people: [ana], start: '2024-01-01T09:00', length: 1w}]
                heartbeats: {backup: {timeout: 1d}}
              outbox: {receivers: {pager: {escalations: [{schedule: db, after: 0s}]}}}
              """);
      TwoTeams.succeeded(member.user("root").send("POST", "/-/reload"));
      var owner = member.user("b");
      var other = member.user("a");
      owner.fire("DiskFull", "'instance':'a'");
      eventually(() -> assertThat(owner.get("/api/v2/alerts")).contains("TocsinPagingFailed"));

      assertThat(owner.get("/banner"))
          .contains("has failed. Undelivered: DiskFull", "reaches no integration");
      assertThat(member.user("root").get("/metrics"))
          .contains(
              "tocsin_paging_failed_alerts{receiver=\"" + PAGER,
              "tocsin_config_dead_ends 1",
              "tocsin_problems{kind=\"paging_failed\",state=\"firing\"} 1");
      var problem = owner.json("/api/tocsin/v1/problems").get(0);
      assertThat(problem.get("kind").asText()).isEqualTo("paging_failed");
      assertThat(problem.get("team").asText()).isEqualTo("beta");
      assertThat(owner.get("/?receiver=beta/b-routes/hook")).contains("DiskFull");
      assertThat(owner.get("/receiver?name=" + PAGER)).contains("ana is on call for");
      var steps = owner.json("/api/tocsin/v1/receivers/steps?name=" + PAGER).get(0);
      assertThat(steps.get("discards").asBoolean()).isFalse();
      assertThat(steps.at("/steps/0/person").asText()).isEqualTo("ana");
      assertThat(new RollbackWarnings(folder.resolve("data")).read())
          .anyMatch(line -> line.contains(PAGER) && line.contains("will drop its alerts"))
          .anyMatch(line -> line.contains("heartbeats end"));
      for (String path :
          List.of(
              "/banner",
              "/api/tocsin/v1/problems",
              "/api/v2/alerts",
              "/api/tocsin/v1/receivers/steps")) {
        assertThat(other.get(path)).doesNotContain("b-routes");
      }
    }
  }
}
