package tocsin.server.openapi;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
final class TeamCalendarsTest {
  private static final String TOKEN = "0123456789abcdef";
  private static final String EXPORT = "/api/tocsin/v1/schedules/beta/b-routes/db/calendar.ics";
  private static final byte[] FILE =
      """
      BEGIN:VCALENDAR
      BEGIN:VEVENT
      SUMMARY:Ana Arden
      DTSTART;VALUE=DATE:20200101
      RRULE:FREQ=DAILY
      END:VEVENT
      END:VCALENDAR
      """
          .getBytes(StandardCharsets.UTF_8);

  @Test
  void aTeamReadsItsCalendarAndExportsItWithAToken(@TempDir Path folder) throws Throwable {
    var feed = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    feed.createContext(
        "/hidden",
        exchange -> {
          boolean known =
              List.of("Mozilla/5.0").equals(exchange.getRequestHeaders().get("User-Agent"));
          exchange.sendResponseHeaders(known ? 200 : 403, FILE.length);
          exchange.getResponseBody().write(FILE);
          exchange.close();
        });
    feed.start();
    try (var member = new TwoTeams(folder)) {
      Files.writeString(
          folder.resolve("b-routes.yml"),
          """
          on_call:
            people: {ana: {aliases: [Ana Arden], notify: [{receiver: hook}]}}
            schedules:
              db: {fallback: hook, export_token: %s, calendar: {url: 'http://127.0.0.1:%d/hidden', user_agent: Mozilla/5.0}}
          """
              .formatted(TOKEN, feed.getAddress().getPort()),
          StandardOpenOption.APPEND);
      TwoTeams.succeeded(member.user("root").send("POST", "/-/reload"));
      eventually(() ->
          assertThat(member.user("b").get(EXPORT + "?person=ana"))
              .contains("SUMMARY:On Call - ana"));
      assertThat(member.user("b").send("GET", EXPORT + "?person=cy").statusCode()).isEqualTo(400);
      assertThat(member.user("a").send("GET", EXPORT).statusCode()).isEqualTo(404);
      assertThat(member.withoutLogin("GET", EXPORT + "?token=" + TOKEN, "None").body())
          .contains("BEGIN:VEVENT");
      assertThat(member.withoutLogin("GET", EXPORT + "?token=x", "None").statusCode())
          .isEqualTo(401);
      assertThat(
              member
                  .withoutLogin(
                      "GET", EXPORT.replace("calendar.ics", "shifts?token=" + TOKEN), "None")
                  .statusCode())
          .isEqualTo(401);
      assertThat(member.user("root").get("/api/v2/status")).doesNotContain("/hidden", TOKEN);
    } finally {
      feed.stop(0);
    }
  }
}
