package tocsin.server.configs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.config.alertmanager.TeamRoutesReader;
import tocsin.config.rules.RuleTemplates;
import tocsin.config.settings.Scopes;
import tocsin.config.settings.Storages;
import tocsin.config.settings.TeamAccess;
import tocsin.http.Destinations;
import tocsin.http.Network;
import tocsin.labels.MatcherParser;
import tocsin.loop.LoopThread;
import tocsin.oncall.ReceiverGraph;
import tocsin.replica.LoneReplication;
import tocsin.server.configs.ConfigService.Edit;
import tocsin.server.teams.TeamConfigs;
import tocsin.yaml.Problems;

class ConfigServiceTest {
  private static final Tenant SHOP = Tenant.named("shop");
  private static final DocumentKey KEY = DocumentKey.group(SHOP, "n", "g");
  private static final Edit ANY = Edit.by("ann");

  private final LoopThread loop = new LoopThread("configs", 100);
  private final Network network =
      new Network(
          new Network.Rules(
              Destinations.DEFAULT,
              Network.Limits.DEFAULT,
              "test",
              Map.of(),
              InstantSource.system()));
  private final TeamConfigs teams =
      new TeamConfigs(
          server(Scopes.DEFAULT), RuleTemplates.checking(_ -> {}), InstantSource.system());
  private boolean settled = true;
  private final ConfigService configs =
      loop.ask(
              () -> {
                var store =
                    new ConfigStore(
                        new LoneReplication(), loop, "a", new ConfigStore.Capacity(10_000, 15_000));
                StoredDocuments.connect(store, teams);
                return new ConfigService(store, teams, () -> settled);
              })
          .join();

  private TeamConfigs.Server server(Scopes scopes) {
    var reader =
        new AlertmanagerFile(
            new MatcherParser(MatcherParser.Mode.FALLBACK, "test"),
            "http://tocsin.example",
            network);
    AlertmanagerFile.Read routing =
        reader
            .read(
                Path.of("alertmanager.yml"),
                "{route: {receiver: a}, receivers: [{name: a}]}",
                new Problems())
            .orElseThrow();
    return new TeamConfigs.Server(
        routing,
        List.of(),
        scopes,
        Storages.NONE,
        ReceiverGraph.NONE,
        TeamRoutesReader.of(routing).allowing(new TeamAccess(Set.of(), Set.of(), Set.of("*"))));
  }

  @AfterEach
  void close() {
    loop.close();
    network.close();
  }

  private static Content group(String comment) {
    return Content.of("name: g # " + comment);
  }

  @Test
  void readsAndWritesWaitUntilThePeersStateIsHere() throws Exception {
    settled = false;
    assertThatThrownBy(() -> configs.put(KEY, group(""), ANY))
        .hasMessageContaining("still joining");
    assertThatThrownBy(() -> configs.groups(SHOP)).hasMessageContaining("still joining");
  }

  @Test
  void anEditOfAnOldVersionIsRefused() throws Exception {
    var edit = new Edit("ann", Optional.of(configs.put(KEY, group("1"), ANY).id()));
    configs.put(KEY, group("1"), ANY);
    configs.put(KEY, group("2"), edit);

    assertThatThrownBy(() -> configs.put(KEY, group("3"), edit))
        .hasMessageContaining("changed meanwhile");
    assertThat(configs.history(KEY).versions())
        .map(each -> each.content().orElseThrow())
        .containsExactly(group("2"), group("1"));
  }

  @Test
  void aFullStoreRefusesGrowthAndDropsTheOldestVersions() throws Exception {
    for (int i = 0; i < 8; i++) {
      configs.put(KEY, group(i + "x".repeat(9_000)), ANY);
    }
    assertThat(configs.history(KEY).versions())
        .map(each -> each.content().orElseThrow().text().charAt(10))
        .containsExactly('7', '6', '5', '4', '3');
    assertThatThrownBy(() -> configs.put(DocumentKey.group(SHOP, "m", "g"), group(""), ANY))
        .hasMessageContaining("tenant shop has reached the limit");
    DocumentKey other = DocumentKey.group(Tenant.DEFAULT, "n", "g");
    assertThatThrownBy(() -> configs.put(other, group("x".repeat(9_000)), ANY))
        .hasMessageContaining("cluster has reached");
    configs.delete(KEY, ANY);
    configs.put(other, group("x".repeat(9_000)), ANY);
  }

  @Test
  void twoLargeTenantsLeaveASmallOneItsChangesAndVersions() throws Exception {
    for (int i = 0; i < 8; i++) {
      for (String large : List.of("bank", "data")) {
        configs.put(
            DocumentKey.group(Tenant.named(large), "n", "g"), group(i + "x".repeat(6_900)), ANY);
      }
    }
    for (int i = 0; i < 8; i++) {
      configs.put(KEY, group("" + i), ANY);
    }
    assertThat(configs.history(KEY).versions()).hasSize(8);
  }

  @Test
  void aTenantsGroupRunsAtMostOnceASecond() throws Exception {
    configs.put(KEY, Content.of("{name: g, interval: 1ms}"), ANY);
    assertThat(teams.update().groups().getFirst().interval()).contains(Duration.ofSeconds(1));
  }

  @Test
  void groupsFollowAChangeOfTheLabel() throws Exception {
    configs.put(KEY, group(""), ANY);
    configs.put(DocumentKey.group(Tenant.named("shop2"), "n", "g"), group(""), ANY);
    assertThat(configs.groups(SHOP)).containsOnlyKeys(KEY);

    assertThat(
            teams
                .use(server(new Scopes("team", Scopes.DEFAULT.limits(), Map.of(), List.of(), true)))
                .groups())
        .map(group -> group.file() + " " + group.scope().orElseThrow())
        .containsExactly("api://shop/n team=\"shop\"", "api://shop2/n team=\"shop2\"");
  }
}
