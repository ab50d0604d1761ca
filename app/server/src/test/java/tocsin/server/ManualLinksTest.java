package tocsin.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.cli.Cli;
import tocsin.server.cli.command.Streams;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;
import tocsin.testkit.Await;

/// Problems and the shipped alerts link to the manual that a member serves.
@Tag("long")
class ManualLinksTest {
  private static final Path ROOT = Path.of(System.getProperty("tocsin.root"));

  @Test
  void theCommandLineLinksAProblemToItsSection(@TempDir Path folder) throws Exception {
    Path rules = folder.resolve("missing/*.yml");
    try (var site = new Installation(folder)) {
      Endpoint member = site.tocsin("data", "--rules=" + rules);
      String url = member.url().replace("//", "//user:secret@");
      String link = member.url() + "/manual/guides/problems.html#config_warning";
      Await.until(
          "the problem is listed",
          () -> run("problems", "--alertmanager.url=" + url).contains("  See " + link + "\n"));
      assertThat(member.get("/manual/guides/problems.html")).contains("id=\"config_warning\"");
    }
  }

  private static String run(String... arguments) {
    var output = new ByteArrayOutputStream();
    var print = new PrintStream(output, true, StandardCharsets.UTF_8);
    Cli.runIsolated(new Streams(InputStream.nullInputStream(), print, print), arguments);
    return output.toString(StandardCharsets.UTF_8);
  }

  @Test
  void everyLinkOfTheShippedAlertsLeadsToItsSection(@TempDir Path folder) throws Exception {
    String rules = Files.readString(ROOT.resolve("deploy/monitoring/alerts.yml"));
    try (var site = new Installation(folder)) {
      Endpoint member = site.tocsin("data");
      assertThat(member.get("/metrics"))
          .contains("tocsin_runbooks_served{url=\"" + member.url() + "/runbooks\"} 1");
      String page = member.get("/runbooks");
      assertThat(page).contains("href=\"./manual/guides/").doesNotContain("docs/", "\"../");
      var links = Pattern.compile("(?s)- alert: (\\w+).*?tocsin_runbooks_served.*?#(\\w+)'");
      assertThat(links.matcher(rules).results())
          .hasSize(rules.split("- alert: ", -1).length - 1)
          .allSatisfy(link ->
              assertThat(page).contains("id=\"" + link.group(2) + "\">" + link.group(1) + "<"));
    }
  }
}
