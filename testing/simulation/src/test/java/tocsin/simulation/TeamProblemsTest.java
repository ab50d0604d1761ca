package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.simulation.ProblemSite.NO_RULES;
import static tocsin.simulation.ProblemSite.ROUTES;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.notify.Notification;
import tocsin.server.teams.TeamConfigs;
import tocsin.server.teams.TeamDocument;
import tocsin.server.teams.TeamSource;

/// What teams and sources lose through limits, rejected documents and missing objects.
final class TeamProblemsTest {
  private static final String TEAMS = "scopes: {label: team, limits: {%s}}";
  private static final String PER_SOURCE =
      "evaluation: {per_source: [{file: rules.yml, labels: [cluster], %s}]}";
  private static final String RULES = ProblemSite.rule("Down", "up == 0");
  private static final String ROOT_PAGES =
      """
      route: {receiver: pager}
      receivers: [{name: pager, webhook_configs: [{url: 'http://pager.invalid'}]}]
      """;

  private final List<TeamDocument> documents = new ArrayList<>();
  private final Set<String> withoutObjects = new HashSet<>();
  private final List<TeamConfigs> listeners = new ArrayList<>();

  private final class ObjectSource implements TeamSource {
    private final String member;

    ObjectSource(String member) {
      this.member = member;
    }

    @Override
    public List<TeamDocument> documents() {
      return isComplete() ? List.copyOf(documents) : List.of();
    }

    @Override
    public boolean isComplete() {
      return !withoutObjects.contains(member);
    }

    @Override
    public Optional<Path> lastValidFolder() {
      return Optional.empty();
    }
  }

  private ProblemSite withObjects(int members, String routes) {
    var site = new ProblemSite(members, routes, TEAMS.formatted(""), NO_RULES);
    site.cluster.setup.teamSources =
        (member, teams) -> {
          teams.add(new ObjectSource(member));
          listeners.add(teams);
        };
    site.downtime(0);
    site.pass(2);
    return site;
  }

  private void add(String id, TeamDocument.Kind kind, String text) {
    documents.add(TeamDocument.of(id, kind, id, Optional.of(Scope.of("team", "shop")), text));
    listeners.forEach(TeamConfigs::changed);
  }

  private void addRoutes() {
    add(
        "shop/",
        TeamDocument.Kind.ROUTES,
        "{route: {receiver: own}, receivers: [{name: own, webhook_configs: [{url:"
            + " 'http://own.invalid'}]}]}");
  }

  private static Labels alert(String name, String severity) {
    return Labels.of("alertname", name, "severity", severity, "team", "shop");
  }

  private static List<String> receiversOf(ProblemSite site, String name) {
    return site.accepted.stream()
        .filter(sent -> sent.alerts().stream().anyMatch(each -> each.name().equals(name)))
        .map(Notification::receiver)
        .toList();
  }

  @Test
  void aTeamGetsOneAlarmForItsRejectedDocuments() {
    try (var site = withObjects(3, ROUTES)) {
      add("a.yml", TeamDocument.Kind.RULE_FILE, "groups: 1");
      add("b.yml", TeamDocument.Kind.RULE_FILE, "groups: 2");
      assertThat(site.pass(9)).isEmpty();
      assertThat(site.pass(10)).containsExactly("shop +TocsinTeamConfigRejected");
      assertThat(site.delivered.get("TocsinTeamConfigRejected").annotations().get("summary"))
          .contains("a.yml, b.yml");
      documents.clear();
      listeners.forEach(TeamConfigs::changed);
      assertThat(site.pass(10)).containsExactly("shop -TocsinTeamConfigRejected");
    }
  }

  @ParameterizedTest
  @CsvSource({"shop, 0", "bank, 1"})
  void aRuleOfTheSameNameTakesThePlaceOfTheAlarmForItsTeam(String scope, int alarms) {
    try (var site = withObjects(1, ROUTES)) {
      add("a.yml", TeamDocument.Kind.RULE_FILE, "groups: 1");
      site.pass(7);
      site.posted.add(
          Labels.of(
              "alertname", "TocsinTeamConfigRejected", "severity", "warning", "scope", scope));
      assertThat(site.pass(15)).contains("chat +TocsinTeamConfigRejected").hasSize(1 + alarms);
    }
  }

  @Test
  void aRejectedDocumentWakesNobody() {
    try (var site = withObjects(1, ROOT_PAGES)) {
      add("a.yml", TeamDocument.Kind.RULE_FILE, "groups: 1");
      assertThat(site.pass(15)).isEmpty();
      assertThat(site.problems()).contains("team_config_rejected firing");
    }
  }

  /// The file has a valid rule of a severity, and one with a syntax error.
  @ParameterizedTest
  @CsvSource({"critical, false, true", "warning, false, false", "critical, true, false"})
  void aRejectedFilePagesIfItsUrgentRulesDoNotRun(String severity, boolean ran, boolean pages) {
    String file =
        "groups: [{name: g, rules: [{alert: Down, expr: up == 0, labels: {severity: %s}}%s]}]";
    try (var site = withObjects(1, ROOT_PAGES)) {
      if (ran) {
        add("a.yml", TeamDocument.Kind.RULE_FILE, file.formatted(severity, ""));
        site.pass(1);
        documents.clear();
      }
      add("a.yml", TeamDocument.Kind.RULE_FILE, file.formatted(severity, ", {record: r, expr: (}"));
      assertThat(site.pass(15))
          .isEqualTo(pages ? List.of("pager +TocsinTeamConfigRejected") : List.of());
      assertThat(site.problems()).contains("team_config_rejected firing");
    }
  }

  @Test
  void theAlarmOfARejectedFileTakesTheRouteOfItsUrgentRules() {
    String bySeverity = ROUTES.replace("team=shop", "team=shop, severity=critical");
    try (var site = withObjects(3, bySeverity)) {
      add(
          "a.yml",
          TeamDocument.Kind.RULE_FILE,
          "groups: [{name: g, rules: [{alert: Down, expr: (, labels: {severity: critical}}]}]");
      assertThat(site.pass(15)).containsExactly("shop +TocsinTeamConfigRejected");
      assertThat(site.delivered.get("TocsinTeamConfigRejected").annotations().get("summary"))
          .endsWith("Undelivered: Down");
    }
  }

  @Test
  void theAlarmPassesAFullLimitAndTakesNoPlaceInIt() {
    try (var site = new ProblemSite(3, ROUTES, TEAMS.formatted("max_alerts: 1"), NO_RULES)) {
      site.posted.add(alert("First", "warning"));
      assertThat(site.pass(5)).isEmpty();
      site.posted.add(alert("Second", "critical"));
      assertThat(site.pass(6)).containsExactly("shop +TocsinTeamLimitReached");
      assertThat(site.delivered.get("TocsinTeamLimitReached").annotations().get("summary"))
          .contains("max_alerts of 1", "Undelivered: Second");
      site.posted.remove(alert("First", "warning"));
      assertThat(site.pass(25)).containsExactly("shop -TocsinTeamLimitReached");
      assertThat(site.delivered).containsKey("Second");
    }
  }

  @Test
  void aRefusedWarningDoesNotReachThePager() {
    String own = "scopes: {label: area, limits: {max_alerts: 1}}";
    try (var site = new ProblemSite(1, ROUTES, own, NO_RULES)) {
      site.posted.add(Labels.of("alertname", "A", "severity", "critical", "area", "x"));
      site.posted.add(Labels.of("alertname", "B", "severity", "warning", "area", "x"));
      assertThat(site.pass(6)).containsExactly("chat +TocsinTeamLimitReached");
    }
  }

  @Test
  void refusedSeriesRaiseTheAlarm() {
    String own = "scopes: {label: cluster, limits: {max_series: 1}}";
    try (var site = new ProblemSite(1, ROUTES, own, NO_RULES)) {
      site.scrape("eu", "up");
      assertThat(site.pass(6)).containsExactly("chat +TocsinTeamLimitReached");
    }
  }

  @Test
  void aSourceBeyondTheLimitRaisesAnAlarmUntilTheLimitIsRaised() {
    try (var site = new ProblemSite(3, ROUTES, PER_SOURCE.formatted("max_sources: 1"), RULES)) {
      site.scrape("eu", "up");
      site.scrape("us", "up");
      assertThat(site.pass(14)).containsExactly("chat +TocsinTooManySources");
      site.reload(ROUTES, PER_SOURCE.formatted("max_sources: 2"), RULES);
      assertThat(site.pass(10)).containsExactly("chat -TocsinTooManySources");
    }
  }

  @Test
  void anUnlabelledSenderRaisesAnAlarmAndAnExcludedOneDoesNot() {
    String own = PER_SOURCE.formatted("only: [{cluster: eu}]");
    try (var site = new ProblemSite(1, ROUTES, own, RULES)) {
      site.scrape("eu", "up");
      site.scrape("us", "up");
      assertThat(site.pass(25)).isEmpty();
      assertThat(site.problems()).contains("series_without_source quiet");
      site.series.put(Labels.of("__name__", "up", "job", "db", "instance", "db1"), 1.0);
      assertThat(site.pass(25)).containsExactly("chat +TocsinSeriesWithoutSource");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aMemberWithoutItsObjectsLeavesTheirAlertsToItsPeers(boolean firesBefore) {
    addRoutes();
    try (var site = withObjects(3, ROOT_PAGES)) {
      if (firesBefore) {
        site.posted.add(alert("Down", "critical"));
        site.pass(2);
      }
      String member = site.cluster.live().keySet().iterator().next();
      withoutObjects.add(member);
      site.cluster.crash(member);
      site.cluster.startAll();
      site.posted.add(alert("Down", "critical"));
      site.pass(10);
      assertThat(site.problems()).contains("stepped_aside quiet");

      withoutObjects.clear();
      listeners.forEach(TeamConfigs::changed);
      site.pass(10);
      assertThat(site.problems()).doesNotContain("stepped_aside quiet");
      assertThat(receiversOf(site, "Down")).containsExactly("shop/own");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theRootIsPagedIfNoLiveMemberHasTheObjects(boolean peersDie) {
    addRoutes();
    try (var site = withObjects(3, ROOT_PAGES)) {
      List<String> names = List.copyOf(site.cluster.live().keySet());
      withoutObjects.addAll(peersDie ? names.subList(0, 1) : names);
      site.downtime(0);
      site.pass(2);
      if (peersDie) {
        names.subList(1, 3).forEach(site.cluster::crash);
      }
      site.posted.add(alert("Down", "critical"));
      site.pass(2);
      assertThat(receiversOf(site, "Down")).containsExactly("pager");
    }
  }
}
