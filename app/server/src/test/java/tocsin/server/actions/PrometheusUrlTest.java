package tocsin.server.actions;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import jakarta.ws.rs.POST;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.integration.HtmlMarkup;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;

/// A member that gets only alerts. Another member plays Prometheus.
@Tag("long")
final class PrometheusUrlTest {
  private static final String POST = "/chat.postMessage";
  private static final String EXPLAIN = "/api/tocsin/v1/explain?filter=alertname=";

  @TempDir Path folder;
  private FakeSlack slack;
  private Installation site;

  @BeforeEach
  void open() throws IOException {
    slack = new FakeSlack();
    site = new Installation(folder);
    Files.writeString(
        folder.resolve("alertmanager.yml"),
        """
        global: {layout: tocsin, slack_app_token: token, slack_app_url: '%s/chat.postMessage'}
        route: {receiver: chat, group_by: [namespace], group_wait: 0s}
        receivers: [{name: chat, slack_configs: [{channel: ops}]}]
        """
            .formatted(slack.url()));
  }

  @AfterEach
  void close() {
    site.close();
    slack.close();
  }

  private static String alert(String name, String namespace) {
    return "{'labels':{'alertname':'%s','namespace':'%s','host':'a'},'generatorURL':'http://p/graph?g0.expr=load%%3E5'}"
        .formatted(name, namespace);
  }

  private static String graph(Endpoint member) throws IOException {
    String page =
        member.get("/alerts/" + member.json("/api/v2/alerts").at("/0/fingerprint").asText());
    String link =
        Pattern.compile("graph\\?[^\"]*(?=\">Rule graph)")
            .matcher(page)
            .results()
            .findFirst()
            .orElseThrow()
            .group();
    return member.get("/" + HtmlMarkup.toText(link));
  }

  @Test
  void theFlagServesTheMessageThePageAndExplainWhilePrometheusRuns() throws Throwable {
    Path rules =
        Files.writeString(
            folder.resolve("prometheus-rules.txt"),
            """
            groups:
              - name: all
                interval: 1s
                rules:
                  - {record: load, expr: vector(7), labels: {host: a}}
                  - {alert: Slow, expr: load > 5, for: 1h}
            """);
    Endpoint prometheus = site.tocsin("prometheus", "--rules=" + rules);
    eventually(() -> assertThat(prometheus.get("/api/v1/query?query=ALERTS")).contains("pending"));
    Endpoint member =
        site.tocsin(
            "data", "--prometheus.url=http://127.0.0.1:1", "--prometheus.url=" + prometheus.url());

    member.send("POST", "/api/v2/alerts", "[" + alert("Load", "shop") + "]");
    slack.await(POST, "Load on");
    eventually(() -> assertThat(member.get("/receiver?name=chat")).contains("Now 7, threshold 5"));
    assertThat(graph(member)).contains("data-plot");
    eventually(() ->
        assertThat(member.get(EXPLAIN + "Load")).contains("The condition is true: load is 7"));
    eventually(() -> assertThat(member.get(EXPLAIN + "Slow")).contains("the alert is pending"));
    assertThat(member.json("/api/v1/query?query=load").at("/data/result"))
        .as("the API stays local")
        .isEmpty();

    site.stop(prometheus);
    member.send("POST", "/api/v2/alerts", "[" + alert("Later", "bank") + "]");
    assertThat(slack.await(POST, "Later on").toString()).doesNotContain("threshold");
    assertThat(graph(member)).contains("no server answered");
    assertThat(member.get(EXPLAIN + "Later")).contains("could not be examined", "Route");
  }

  @Test
  void withoutTheFlagThePageNamesIt() throws Throwable {
    Endpoint member = site.tocsin("data");
    member.send(
        "POST", "/api/v2/alerts", "[" + alert("Load", "shop") + "," + alert("Disk", "shop") + "]");
    eventually(() -> assertThat(member.get("/")).contains("2 kinds in shop", "Disk, Load"));

    assertThat(graph(member))
        .contains("has no samples", "--prometheus.url")
        .doesNotContain("returned no series");
  }
}
