package tocsin.server.openapi;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
final class OnCallPageTest {
  private static final String FORM = "schedule=beta/b-routes/db&";

  @Test
  void aPersonHandsOverTonightAndNoOtherTeamSeesIt(@TempDir Path folder) throws Throwable {
    try (var member = new TwoTeams(folder)) {
      Files.writeString(
          folder.resolve("b-routes.yml"),
          """
          outbox: {receivers: {hook: {escalations: [{schedule: db, after: 7m}]}}}
          on_call:
            heartbeats: {backup: {timeout: 1d}}
            people: {ana: {aliases: [b], notify: [{receiver: hook}]}, ben: {notify: [{receiver: hook}]}}
            schedules:
              db:
                fallback: hook
                rotations:
                  - {people: [ben], start: '2020-01-01T00:00', length: 1w}
                  - {people: [ana], start: '2020-01-01T00:00', length: 1w, level: 1}
          """,
          StandardOpenOption.APPEND);
      TwoTeams.succeeded(member.user("root").send("POST", "/-/reload"));
      var ana = member.user("b");
      assertThat(ana.get("/")).contains("on-call\"");
      String page = ana.get("/on-call");
      assertThat(page).contains("<b>ana</b>", "Cover for me tonight", "name=\"add\" value=\"ben\"");
      assertThat(page).contains("My shifts", ">on call<", "b-routes/backup", "+7m");
      assertThat(member.user("root").get("/status")).contains("a-routes.yml");
      assertThat(ana.get("/status")).doesNotContain("a-routes.yml");
      eventually(() ->
          assertThat(ana.get("/rules")).containsPattern("silences/new\\?filter=[^\"]*%22beta%22"));
      String tap =
          FORM
              + "add=ben&remove=ana&startsAt=%s&endsAt=%s"
                  .formatted(value(page, "startsAt"), value(page, "endsAt"));

      var other = member.user("a");
      assertThat(other.get("/on-call?person=ana"))
          .contains("No schedules")
          .doesNotContain("b-routes");
      assertThat(other.submit("/on-call", tap).statusCode()).isEqualTo(404);
      assertThat(ana.submit("/on-call", FORM + "add=%3Ccy%3E&endsAt=2100-01-01T00:00").body())
          .contains("unknown person", "value=\"&lt;cy&gt;\"");
      assertThat(ana.submit("/on-call", FORM + "add=ben&endsAt=soon").statusCode()).isEqualTo(422);

      assertThat(ana.submit("/on-call", tap).statusCode()).isEqualTo(303);
      page = ana.get("/on-call");
      assertThat(page)
          .contains("ben replaces ana", "(by b)", "Cover for ben tonight")
          .doesNotContain("Cover for me");
      ana.submit("/on-call", FORM + "delete=" + value(page, "delete"));
      assertThat(ana.get("/on-call")).contains("Cover for me").doesNotContain("replaces ana");
    }
  }

  private static String value(String page, String field) {
    return page.replaceFirst("(?s).*?name=\"" + field + "\" value=\"([^\"]*).*", "$1");
  }

  @Test
  void aScopedLoginSeesOnlyItsOwnShiftsInAScheduleOfTheServer(@TempDir Path folder)
      throws Throwable {
    try (var member = new TwoTeams(folder)) {
      Files.writeString(
          folder.resolve("tocsin.yml"),
          """

          on_call:
            people: {ana: {aliases: [b], notify: [{receiver: shared}]}, zed: {notify: [{receiver: shared}]}}
            schedules:
              nights:
                fallback: shared
                rotations: [{people: [ana, zed], start: '2020-01-01T00:00', length: 5w}]
          """,
          StandardOpenOption.APPEND);
      TwoTeams.succeeded(member.user("root").send("POST", "/-/reload"));

      assertThat(member.user("b").get("/on-call"))
          .contains("My shifts", ">nights<")
          .doesNotContain("zed");
      assertThat(member.user("a").get("/on-call?person=ana")).doesNotContain("nights");

      // The page shows four weeks, and the last shift goes on after them.
      assertThat(
              Pattern.compile("endsAt=([^#]*)#override")
                  .matcher(member.user("root").get("/on-call"))
                  .results())
          .isNotEmpty()
          .allMatch(end -> end.group(1).endsWith("T00:00:00Z"));
    }
  }
}
