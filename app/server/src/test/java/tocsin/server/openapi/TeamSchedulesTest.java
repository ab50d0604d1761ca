package tocsin.server.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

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
            assertThat(owner.post(overrides, body.replace("ana", "cy")).statusCode())
                    .isEqualTo(400);
            String id = TwoTeams.field("id", owner.post(overrides, body));

            var other = member.user("a");
            assertThat(other.json(ALL)).isEmpty();
            assertThat(other.post(overrides, body).statusCode()).isEqualTo(404);
            assertThat(other.send("DELETE", overrides + "/" + id).statusCode()).isEqualTo(404);

            assertThat(owner.json(ALL).at("/0/onCall/0").asText()).isEqualTo("ana");
            TwoTeams.succeeded(owner.send("DELETE", overrides + "/" + id));
            assertThat(owner.json(ALL).at("/0/onCall")).isEmpty();
        }
    }
}
