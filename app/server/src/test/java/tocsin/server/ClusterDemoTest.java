package tocsin.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static tocsin.testkit.Await.eventually;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tocsin.net.FreePort;

@Tag("long")
class ClusterDemoTest {
  private final HttpClient client = HttpClient.newHttpClient();

  @Test
  @Timeout(180)
  void threeMembersShareAlertsAndNotebooks(@TempDir Path folder) throws Exception {
    Path log = folder.resolve("demo.log");
    Process demo = start(log, "demo", "--cluster");
    try (client) {
      await(() -> Files.readString(log), "notified pager");
      await(() -> Files.readString(log), "-phone: ");
      List<String> members = consoles(log);
      assertThat(members).hasSize(3);
      String notebook = "notebooks/" + new UUID(0, 1);
      var save =
          HttpRequest.newBuilder(URI.create(members.getFirst() + notebook))
              .headers(
                  "Sec-Fetch-Site",
                  "same-origin",
                  "Content-Type",
                  "application/x-www-form-urlencoded")
              .POST(BodyPublishers.ofString("title=Outage"));
      assertThat(client.send(save.build(), BodyHandlers.discarding()).statusCode()).isEqualTo(303);
      for (String member : members) {
        await(() -> get(member), "data-oncall");
        await(() -> get(member + notebook), "<h1>Outage");
      }
      demo.destroy();
      assertThat(demo.waitFor()).isZero();
    } finally {
      demo.destroyForcibly();
    }
  }

  @Test
  @Timeout(180)
  void twoTeamsAreNotifiedThroughTheirOwnRoutes(@TempDir Path folder) throws Exception {
    Path log = folder.resolve("demo.log");
    Process demo = start(log, "demo", "--teams");
    try {
      await(() -> Files.readString(log), "notified shop/shop-routes/pager");
      await(() -> Files.readString(log), "notified data/data-routes/chat");
      assertThat(Files.readString(log)).doesNotContain("notified platform", "level=ERROR");
    } finally {
      demo.destroy();
      demo.waitFor();
    }
  }

  @Test
  @Timeout(180)
  void oneMemberHasTheAlertOfTheReadmeOnOnlyTheGivenPortAndNoneIsLate(@TempDir Path folder)
      throws Exception {
    Path log = folder.resolve("demo.log");
    String address = "127.0.0.1:" + FreePort.find();
    Process demo = start(log, "demo", "--web.listen-address", address, "--log.level=info");
    try (client) {
      await(() -> Files.readString(log), "notified pager: DiskFull");
      assertThat(consoles(log)).containsExactly("http://" + address + "/");
      assertThat(Files.readAllLines(log))
          .filteredOn(line -> line.contains("Listening on"))
          .singleElement(STRING)
          .contains(address);
      String api = api(log);
      assertThat(get(api + "explain?filter=alertname=DiskFull"))
          .contains("Sent to")
          .doesNotContain("backlog", "slack-and-mail");
      assertThat(get(api + "rules/evaluations")).contains("DiskFull").doesNotContain("backlog");
    } finally {
      demo.destroy();
      demo.waitFor();
    }
  }

  /// Many groups are due at once, so the others are in flight when the first has arrived.
  @Test
  @Timeout(180)
  void logsAsItsFlagsSayAndStopsWithoutWarnings(@TempDir Path folder) throws Exception {
    Path log = folder.resolve("demo.log");
    Process demo = start(log, "demo", "--log.level=info", "--log.format=json");
    try (client) {
      await(() -> Files.readString(log), "Press Ctrl-C");
      String inbox = api(log) + "inbox";
      while (!get(inbox).contains("firing")) {
        Thread.sleep(5);
      }
      demo.destroy();
      assertThat(demo.waitFor()).isZero();
      assertThat(Files.readString(log))
          .doesNotContain("Notify attempt failed")
          .contains("\"level\":\"INFO\"");
    } finally {
      demo.destroyForcibly();
    }
  }

  private static Process start(Path log, String... arguments) throws IOException {
    return new ProcessBuilder(MainProcess.command(arguments))
        .redirectErrorStream(true)
        .redirectOutput(log.toFile())
        .start();
  }

  private static List<String> consoles(Path log) throws IOException {
    return Pattern.compile("console +(http\\S+)")
        .matcher(Files.readString(log))
        .results()
        .map(found -> found.group(1))
        .toList();
  }

  private static String api(Path log) throws IOException {
    return consoles(log).getFirst() + "api/tocsin/v1/";
  }

  private String get(String url) throws Exception {
    return client
        .send(HttpRequest.newBuilder(URI.create(url)).build(), BodyHandlers.ofString())
        .body();
  }

  private static void await(Callable<String> text, String expected) {
    eventually(Duration.ofMinutes(3), () -> assertThat(text.call()).contains(expected));
  }
}
