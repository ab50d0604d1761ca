package tocsin.server.teams;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.config.settings.Settings;
import tocsin.http.Destinations;
import tocsin.http.Network;
import tocsin.labels.MatcherParser;
import tocsin.labels.Scope;
import tocsin.oncall.OnCallConfig;
import tocsin.oncall.ReceiverGraph;
import tocsin.oncall.Step;
import tocsin.outbox.DeliveryPolicies;
import tocsin.promql.parse.Parser;
import tocsin.promql.parse.ParserOptions;
import tocsin.rules.RuleGroupSpec;
import tocsin.server.teams.TeamDocument.Kind;
import tocsin.yaml.Problems;

class TeamConfigsTest {
  private static final String MAIL =
      "{route: {receiver: a}, receivers: [{name: a, email_configs: [{to: a@b}]}]}";
  private static final String SMTP = "{smtp_smarthost: 'mail:25', smtp_from: a@b}";

  @TempDir private Path folder;
  private final List<String> parsed = new ArrayList<>();
  private List<TeamDocument> documents = List.of();

  private static TeamConfigs.Server server(String global, int maxRules) {
    var rules =
        new Network.Rules(
            Destinations.DEFAULT, Network.Limits.DEFAULT, "test", Map.of(), InstantSource.system());
    var reader =
        new AlertmanagerFile(
            new MatcherParser(MatcherParser.Mode.FALLBACK, "config"),
            "http://localhost",
            Network.neverUsed(rules));
    String routing =
        "{global: %s, route: {receiver: taken/a}, receivers: [{name: taken/a}]}".formatted(global);
    String scopes = "scopes: {label: team, limits: {max_rules: %d}}".formatted(maxRules);
    return new TeamConfigs.Server(
        reader.read(Path.of("am.yml"), routing, new Problems()).orElseThrow(),
        List.of(),
        settings(scopes));
  }

  private static Settings settings(String text) {
    return Settings.read(Path.of("tocsin.yml"), text, new Problems());
  }

  private TeamConfigs start(int maxRules) {
    var configs =
        new TeamConfigs(
            server(SMTP, maxRules),
            text -> {
              parsed.add(text);
              Parser.parse(text, ParserOptions.SERVER);
            },
            InstantSource.system());
    configs.add(
        new TeamSource() {
          @Override
          public List<TeamDocument> documents() {
            return documents;
          }

          @Override
          public Optional<Path> lastValidFolder() {
            return Optional.of(folder);
          }
        });
    return configs;
  }

  @Test
  void anUploadCannotEmptyAReceiverThatConsistsOfSteps() {
    TeamConfigs configs = start(10);
    TeamConfigs.Server plain = server(SMTP, 10);
    var step = new Step(new Step.ToReceiver("ana"), Duration.ZERO, Optional.empty());
    ReceiverGraph reach =
        ReceiverGraph.offline(
            Map.of("pager", List.of(), "ana", List.of("email")),
            DeliveryPolicies.DEFAULT,
            new OnCallConfig(
                Optional.empty(), Map.of("pager", List.of(step)), Map.of(), Map.of(), Map.of()));
    var _ =
        configs.use(
            new TeamConfigs.Server(
                plain.routing(),
                List.of(),
                plain.scopes(),
                plain.storages(),
                reach,
                plain.routes()));
    var upload =
        TeamDocument.of(
            "a",
            Kind.ALERTMANAGER,
            "a/",
            Optional.of(Scope.of("team", "a")),
            "{route: {receiver: pager}, receivers: [{name: pager}]}");
    assertThat(Problems.lines(configs.check(configs.compile(upload))))
        .contains("that notify now: pager");
  }

  /// A group with one rule for each expression. The first letter of its id is its team.
  private static TeamDocument group(String id, String... expressions) {
    List<String> rules =
        List.of(expressions).stream().map("{record: r, expr: '%s'}"::formatted).toList();
    return TeamDocument.of(
        id,
        Kind.RULE_GROUP,
        id,
        Optional.of(Scope.of("team", id.substring(0, 1))),
        "{name: g, rules: %s}".formatted(rules));
  }

  private static TeamDocument routes(String team) {
    return TeamDocument.of(
        team, Kind.ROUTES, team + "/", Optional.of(Scope.of("team", team)), MAIL);
  }

  private List<String> running(TeamConfigs configs, TeamDocument... current) {
    documents = List.of(current);
    return configs.update().groups().stream()
        .flatMap(group -> group.rules().stream())
        .map(rule -> rule.expression())
        .toList();
  }

  @Test
  void anInvalidDocumentKeepsItsLastValidVersionAndBlocksNoOther() {
    TeamConfigs configs = start(0);
    assertThat(running(configs, group("a", "x"), group("b", "y"))).containsExactly("x", "y");
    assertThat(running(configs, group("a", "sum("), group("b", "z"))).containsExactly("x", "z");
    assertThat(configs.inForce().rejections())
        .singleElement()
        .satisfies(rejection -> {
          assertThat(rejection.owner()).contains(Scope.of("team", "a"));
          assertThat(rejection.reason()).startsWith("a:1: ");
          assertThat(rejection.lastValidRuns()).isTrue();
        });
    assertThat(running(start(0), group("a", "sum("), group("b", "z")))
        .as("after a restart")
        .containsExactly("x", "z");
    assertThat(running(configs, group("a", "x"), group("b", "z"))).containsExactly("x", "z");
    assertThat(configs.inForce().rejections()).isEmpty();
  }

  @Test
  void aDeletedDocumentDoesNotReturnAsTheLastValidVersion() {
    TeamConfigs configs = start(0);
    assertThat(running(configs, group("a", "x"))).containsExactly("x");
    assertThat(running(configs)).isEmpty();
    assertThat(running(configs, group("a", "sum("))).isEmpty();
  }

  @Test
  void groupsAreConfinedAndOnlyChangesAreParsed() {
    TeamConfigs configs = start(0);
    running(configs, group("a", "x"), group("b", "y"));
    running(configs, group("a", "x"), group("b", "z"));
    assertThat(parsed).containsExactly("x", "y", "z");
    RuleGroupSpec first = configs.inForce().groups().getFirst();
    assertThat(first.scope()).contains(Scope.of("team", "a"));
    assertThat(first.rules().getFirst().labels()).containsEntry("team", "a");
  }

  @Test
  void aLimitRefusesGrowthAndRemovesNothing() {
    TeamConfigs configs = start(2);
    assertThat(running(configs, group("a2", "x", "y"))).containsExactly("x", "y");
    assertThat(running(configs, group("a1", "w"), group("a2", "x", "y"), group("b", "z")))
        .containsExactly("x", "y", "z");
    assertThat(configs.inForce().rejections().getFirst().reason())
        .contains("team \"a\" has reached its limit max_rules of 2");
    assertThat(configs.check(configs.compile(group("b2", "v")))).isEmpty();
    assertThat(configs.check(configs.compile(group("b2", "u", "v")))).isNotEmpty();

    TeamConfigs lowered = start(1);
    assertThat(running(lowered, group("a1", "w"), group("a2", "x", "changed")))
        .containsExactly("x", "changed");
    assertThat(running(lowered, group("a1", "w"))).as("room after a deletion").containsExactly("w");
  }

  @Test
  void routesOutliveAChangeOfTheServerThatInvalidatesThem() {
    TeamConfigs configs = start(0);
    documents = List.of(routes("a"), routes("taken"));
    assertThat(configs.update().fragments()).hasSize(1);
    assertThat(configs.inForce().rejections().getFirst().reason())
        .contains("receiver \"taken/a\" is already defined");
    assertThat(configs.use(server("{}", 0)).fragments(Scope.of("team", "a"))).hasSize(1);
    assertThat(configs.inForce().rejections().getFirst().reason()).contains("smarthost");
  }

  @Test
  void aGroupOnLogsRunsOnlyWhileItsStorageExists() {
    TeamConfigs configs = start(0);
    TeamConfigs.Server plain = server(SMTP, 0);
    String logs = "storages: [{name: logs, query: {urls: ['http://a'], language: logsql}}]";
    var withLogs =
        new TeamConfigs.Server(
            plain.routing(), List.of(), settings("scopes: {label: team}\n" + logs));
    assertThat(
            running(
                configs,
                TeamDocument.of(
                    "a",
                    Kind.RULE_GROUP,
                    "a",
                    Optional.of(Scope.of("team", "a")),
                    "{name: g, type: vlogs, rules: [{alert: A, expr: '* |" + " count()'}]}")))
        .isEmpty();

    assertThat(configs.use(withLogs).groups())
        .singleElement()
        .matches(group -> group.extensions().logsQl());

    assertThat(configs.use(plain).groups()).isEmpty();
    assertThat(configs.inForce().rejections())
        .singleElement()
        .matches(rejection -> rejection.reason().contains("language: logsql"));
  }

  @Test
  void aRightAppliesAndEndsWithTheReload() {
    TeamConfigs configs = start(0);
    TeamConfigs.Server plain = server(SMTP, 0);
    var allowing =
        new TeamConfigs.Server(
            plain.routing(), List.of(), settings("scopes: {label: team, allow: {aws_role: [a]}}"));
    documents =
        List.of(
            TeamDocument.of(
                "a",
                Kind.ALERTMANAGER,
                "a/",
                Optional.of(Scope.of("team", "a")),
                "{route: {receiver: a}, receivers: [{name: a, sns_configs:"
                    + " [{topic_arn: t}]}]}"));

    assertThat(configs.update().fragments()).isEmpty();
    assertThat(configs.use(allowing).fragments()).hasSize(1);
    assertThat(configs.use(plain).fragments()).isEmpty();
    assertThat(configs.inForce().rejections())
        .singleElement()
        .matches(each -> each.reason().contains("aws_role"));
  }

  private static TeamDocument twoDocuments(String second) {
    String group = "groups: [{name: g, rules: [{alert: A, expr: '%s'}]}]";
    return TeamDocument.of(
        "a",
        Kind.RULE_FILE,
        "a",
        Optional.of(Scope.of("team", "a")),
        group.formatted("x") + "\n---\n" + group.formatted(second));
  }

  @Test
  void anInvalidLaterDocumentIsSkippedUnlessThatStopsAGroup() {
    TeamConfigs configs = start(0);
    assertThat(running(configs, twoDocuments("sum("))).containsExactly("x");
    assertThat(configs.inForce().rejections()).isEmpty();

    assertThat(running(configs, twoDocuments("y"))).containsExactly("x", "y");
    assertThat(running(configs, twoDocuments("sum("))).containsExactly("x", "y");
    assertThat(configs.inForce().rejections().getFirst().reason()).startsWith("a:3: ");
  }
}
