package tocsin.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static tocsin.testkit.Await.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;

/// The files and limits of teams in `tocsin.yml`, on a whole member.
@Tag("long")
class TeamFilesTest {
  @TempDir Path root;

  private void rules(String team, String... rules) throws IOException {
    Files.writeString(
        root.resolve(team + "-rules.yml"),
        "groups: [{name: g, interval: 1s, rules: %s}]".formatted(List.of(rules)));
  }

  private Endpoint start(Installation site) throws Exception {
    Path file =
        Files.writeString(
            root.resolve("tocsin.yml"),
            """
            scopes:
              label: team
              teams:
                shop: {rule_files: [shop-rules.yml], route_files: [shop.yml], limits: {max_series: 2, max_silences: 1}}
                bank: {rule_files: [bank-rules.yml]}
            """);
    return site.tocsin("data", "--tocsin.config=" + file);
  }

  private static List<String> ruleNames(Endpoint member) throws IOException {
    return member
        .json("/api/v1/rules")
        .at("/data/groups")
        .valueStream()
        .flatMap(group -> group.path("rules").valueStream())
        .map(rule -> rule.path("name").asText())
        .toList();
  }

  @Test
  void aTeamWithoutRoomForSeriesStillGetsItsPages() throws Throwable {
    // Each rule reads the one before it, so it is always the third that finds no room.
    rules(
        "shop",
        "{record: a, expr: vector(1)}",
        "{record: b, expr: a}",
        "{record: c, expr: b}",
        "{alert: Shop, expr: a > 0}");
    rules(
        "bank",
        "{record: a, expr: vector(1)}",
        "{record: b, expr: vector(1)}",
        "{record: c, expr: vector(1)}");
    try (var site = new Installation(root)) {
      Endpoint member = start(site);
      eventually(() -> assertThat(site.pages()).contains("Shop firing"));
      eventually(() ->
          assertThat(member.get("/metrics"))
              .contains(
                  "tocsin_team_usage{limit=\"max_series\",scope=\"shop\"} 2.0",
                  "tocsin_team_usage{limit=\"max_series\",scope=\"bank\"} 3.0",
                  "tocsin_team_usage{limit=\"max_alerts\",scope=\"shop\"} 1.0",
                  "tocsin_team_usage{limit=\"max_rules\",scope=\"shop\"} 4.0",
                  "tocsin_team_limit{limit=\"max_series\",scope=\"shop\"} 2.0"));
      String recurring =
          "{'name':'%s','matchers':['team=shop','a=b'],'createdBy':'me','comment':'c','timeIntervals':[{'weekdays':['monday']}]}";
      member.send("POST", "/api/tocsin/v1/recurring-silences", recurring.formatted("first"));
      assertThatIOException()
          .as("a recurring silence beyond max_silences")
          .isThrownBy(() ->
              member.send(
                  "POST", "/api/tocsin/v1/recurring-silences", recurring.formatted("second")))
          .withMessageContaining("400");
      assertThat(member.get("/teams")).contains("2 of 2", "limit reached");
      assertThat(member.get("/api/v1/rules") + member.get("/api/tocsin/v1/history"))
          .contains("has reached its limit max_series of 2");
    }
  }

  @Test
  void oneTeamsMistakeBlocksNoReloadAndSurvivesARestart() throws Throwable {
    rules("shop", "{alert: Shop, expr: vector(1)}");
    rules("bank", "{alert: Bank, expr: vector(0) > 1}");
    Files.writeString(
        root.resolve("shop.yml"), "{route: {receiver: chat}, receivers: [{name: chat}]}");
    try (var site = new Installation(root)) {
      Endpoint member = start(site);
      eventually(() -> assertThat(member.get("/api/v2/alerts")).contains("shop/shop/chat"));

      rules("shop", "{alert: Broken, expr: 'sum('}");
      Files.writeString(root.resolve("shop.yml"), "route: {receiver: <b>}");
      rules("bank", "{alert: Changed, expr: vector(0) > 1}");
      member.send("POST", "/-/reload", "");
      assertThat(ruleNames(member)).containsExactlyInAnyOrder("Shop", "Changed");
      assertThat(member.get("/teams"))
          .contains("shop-rules.yml:1", "&lt;b&gt;", "last valid version is in force");
      assertThat(member.get("/metrics"))
          .contains("tocsin_team_documents_rejected{scope=\"shop\"} 2.0");

      site.stop(member);
      Endpoint restarted = start(site);
      eventually(
          () -> assertThat(ruleNames(restarted)).containsExactlyInAnyOrder("Shop", "Changed"));
      assertThat(restarted.get("/api/v2/alerts")).contains("shop/shop/chat");
      site.awaitFlushes(restarted, "Canary");
      assertThat(site.pages()).as("the root's receiver").isEmpty();

      Files.writeString(
          root.resolve("tocsin.yml"),
          "rule_files: [bank-rules.yml]\n" + Files.readString(root.resolve("tocsin.yml")));
      assertThatIOException()
          .as("a file with and without a scope")
          .isThrownBy(() -> restarted.send("POST", "/-/reload", ""));
    }
  }
}
