package tocsin.server.migration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.cli.Cli;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;

/// A member in shadow mode gets copies with the alert `Disk/1`, which `Power/1` inhibits. The test
/// plays Alertmanager. Alerts are written as `alertname/instance`.
final class ForgottenInhibitorTest {
  private static final String FORGOT = "forgot one inhibitor when another resolved";

  private HttpServer alertmanager;
  private Installation site;
  private Endpoint tocsin;
  private volatile List<String> firingInAlertmanager = List.of("Power/1", "Disk/1");

  @BeforeEach
  void start(@TempDir Path root) throws Exception {
    alertmanager = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    alertmanager.createContext(
        "/",
        exchange -> {
          boolean wantsAlerts = exchange.getRequestURI().getPath().endsWith("/alerts");
          String list = alerts(wantsAlerts ? firingInAlertmanager : List.of());
          exchange.sendResponseHeaders(200, 0);
          exchange.getResponseBody().write(list.replace('\'', '"').getBytes(UTF_8));
          exchange.close();
        });
    alertmanager.start();
    site = new Installation(root);
    // Tocsin never flushes, so it lacks every page that it should send.
    Files.writeString(
        root.resolve("alertmanager.yml"),
        """
        route: {receiver: pager, group_wait: 1h}
        receivers: [{name: pager, webhook_configs: [{url: '%s'}]}]
        inhibit_rules:
        - {source_matchers: [alertname=Power], target_matchers: [alertname=Disk], equal: [site]}
        - {source_matchers: [alertname=Uplink], target_matchers: [alertname=Disk]}
        """
            .formatted(site.receiverUrl()));
    String url = "http://127.0.0.1:" + alertmanager.getAddress().getPort();
    tocsin = site.tocsin("data", "--shadow.alertmanager-url=" + url);
    tocsin.fire("Power/1", "Disk/1");
  }

  @AfterEach
  void stop() {
    site.close();
    alertmanager.stop(0);
  }

  @Test
  void thePageItsRepeatAndItsResolutionAreDeliberate() throws IOException {
    tocsin.resolve("Power/2");
    copy("Disk/1");
    copy("Disk/1");
    tocsin.resolve("Power/1", "Disk/1");
    copy("-Disk/1");

    assertThat(report()).hasSize(3).allMatch(row -> row.matches("deliberate: .*" + FORGOT));
    assertThat(tocsin.get("/shadow?tolerance=0s&result=deliberate")).contains(FORGOT);
    String url = "--alertmanager.url=" + tocsin.url();
    eventually(() ->
        assertThat(Cli.runSilently("shadow", "report", "--check", "--tolerance=0s", url)).isZero());
  }

  @Test
  void aRepeatIsDeliberateWhenTheResolvedSourceIsNoLongerStored() throws IOException {
    tocsin.resolve("Power/2");
    copy("Disk/1");
    tocsin.fire("Power/2", "Disk/2");
    copy("Disk/1");
    copy("Disk/2");
    assertThat(results()).containsExactly("deliberate", "deliberate", "missing");
  }

  @Test
  void thePageIsMissingIfTheInhibitorFiresOnlyInTocsin() throws IOException {
    firingInAlertmanager = List.of("Disk/1");
    tocsin.resolve("Power/2");
    copy("Disk/1");
    assertThat(report()).singleElement().asString().matches("missing: Alert \\w+ inhibited .*");
  }

  @Test
  void thePageIsMissingIfNoSourceOfThatRuleAndSiteHasResolved() throws IOException {
    tocsin.resolve("Uplink/1");
    tocsin.send(
        "POST",
        "/api/v2/alerts",
        "[{'labels':{'alertname':'Power','site':'south'},'endsAt':'2020-01-01T00:00:00Z'}]");
    copy("Disk/1");
    assertThat(results()).containsExactly("missing");
  }

  @Test
  void thePageIsMissingIfItHasAnotherAlertThatTocsinDidNotSend() throws IOException {
    tocsin.resolve("Power/2");
    tocsin.fire("Memory/1");
    copy("Disk/1");
    copy("Disk/1", "Memory/1");
    copy("Disk/1", "Unknown/1");
    assertThat(results()).containsExactly("deliberate", "missing", "missing");
    assertThat(report().getLast()).contains("Tocsin had not received", "Unknown");
  }

  @Test
  void thePageIsMissingIfItsInhibitorsHaveAllResolvedSince() throws IOException {
    tocsin.resolve("Power/2");
    copy("Disk/1");
    tocsin.resolve("Power/1");
    copy("Disk/1");
    assertThat(results()).containsExactly("deliberate", "missing");
  }

  @Test
  void thePageIsMissingIfOnlyTocsinHasASilenceForIt() throws IOException {
    tocsin.resolve("Power/2");
    tocsin.silence("Disk");
    copy("Disk/1");
    assertThat(report()).singleElement().asString().startsWith("missing: Silence");
  }

  /// @param alerts resolved ones begin with a minus
  private void copy(String... alerts) throws IOException {
    tocsin.send(
        "POST",
        "/api/tocsin/v1/shadow/webhook",
        "{'receiver':'pager','groupKey':'{}:{}','alerts':%s}".formatted(alerts(List.of(alerts))));
  }

  private static String alerts(List<String> alerts) {
    return alerts.stream()
        .map(alert -> {
          String[] parts = alert.replace("-", "").split("/", 2);
          return "{'status':'%s','labels':{'alertname':'%s','instance':'%s'}}"
              .formatted(alert.startsWith("-") ? "resolved" : "firing", parts[0], parts[1]);
        })
        .collect(joining(",", "[", "]"));
  }

  private List<String> report() throws IOException {
    return tocsin
        .json("/api/tocsin/v1/shadow?tolerance=0s")
        .path("notifications")
        .valueStream()
        .map(row -> row.path("result").asText() + ": " + row.path("reason").asText())
        .toList()
        .reversed();
  }

  private List<String> results() throws IOException {
    return report().stream().map(row -> row.split(":", 2)[0]).toList();
  }
}
