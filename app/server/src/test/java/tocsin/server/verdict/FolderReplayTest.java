package tocsin.server.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.server.verdict.Repository.between;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.verdict.Repository.Verdict;

/// `tocsin replay FOLDER` on the changes that a pull request makes to files.
@Tag("long")
final class FolderReplayTest {
  private static final String ROUTES =
      """
      route:
        receiver: chat
        group_by: [alertname]
        labels: {title: '{{ template "title" . }}'}
        routes: [{matchers: [severity=critical], receiver: pager}]
      templates: [templates/*.tmpl]
      receivers:
      - {name: chat, webhook_configs: [{url: 'http://127.0.0.1:1/chat'}]}
      - {name: pager, webhook_configs: [{url: 'http://127.0.0.1:1/pager'}]}
      """;
  private static final Map<String, String> RUNNING =
      Map.of(
          "alertmanager.yml", ROUTES,
          "templates/a.tmpl", "{{ define \"title\" }}a{{ end }}",
          "tocsin.yml", "problems: {alerts: false}",
          "rules/db.yml", rule("db", "DbDown", between(10, 40)),
          "rules/web.yml", rule("web", "WebDown", "web:load > 0"),
          "rules/load.yml",
              "groups: [{name: load, rules: [{record: 'web:load', expr: '%s'}]}]"
                  .formatted(between(60, 90)),
          "rules/late.yml", rule("late", "Late", between(350, 900)));

  @AutoClose private static Repository repository;

  private final Map<String, String> files = new TreeMap<>(RUNNING);

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    repository = new Repository(folder, RUNNING);
  }

  private static String rule(String group, String name, String expression) {
    return "groups: [{name: %s, rules: [{alert: %s, expr: '%s', labels: {severity: critical}}]}]"
        .formatted(group, name, expression);
  }

  private static String base() throws IOException {
    return "--base=" + repository.checkOut(RUNNING);
  }

  private void edit(String file, String from, String to) {
    files.put(file, files.get(file).replace(from, to));
  }

  @Test
  void aDeletedFileLosesItsPagesUntilItsAuthorAcceptsThat() throws IOException {
    files.remove("rules/db.yml");

    Verdict verdict = repository.replay(files);
    String code = verdict.out().replaceFirst("(?s).*(accept-[0-9a-f]{8}).*", "$1");

    assertThat(verdict.status()).isEqualTo(4);
    assertThat(verdict.out()).contains("Lost: DbDown", "Replayed 0 rules");
    Verdict accepted = repository.replay(files, base(), "--accept=It is retired.\n" + code);
    assertThat(accepted.status()).isZero();
    assertThat(accepted.out()).contains("Lost: DbDown", "has accepted");
    files.remove("rules/web.yml");
    assertThat(repository.replay(files, "--accept=" + code).status()).isEqualTo(4);
  }

  @Test
  void aFileThatLeavesItsPatternOrARecordingRuleThatGoesLosesPages() throws IOException {
    files.put("rules/old/db.yml", files.remove("rules/db.yml"));
    files.remove("rules/load.yml");

    assertThat(repository.replay(files).out()).contains("Lost: DbDown", "Lost: WebDown");
  }

  @Test
  void aRenamedFileAnUnloadedOneAndAnAnnotationAreNoChange() throws IOException {
    files.put("rules/database.yml", files.remove("rules/db.yml"));
    files.put("examples/demo.yml", rule("demo", "Demo", "vector(1)"));
    edit("rules/web.yml", "labels:", "annotations: {summary: a}, labels:");

    assertThat(repository.replay(files).firstLine()).startsWith("**No change");
  }

  @Test
  void aRepositoryOfRoutesOrOfSomeRulesDeletesNoOthers() throws IOException {
    Map<String, String> some = Map.of("rules/db.yml", files.get("rules/db.yml"));
    files.keySet().removeIf(name -> name.startsWith("rules/"));

    assertThat(repository.replay(files).firstLine()).startsWith("**No change");
    assertThat(repository.replay(some, "--base=" + repository.checkOut(some)).firstLine())
        .startsWith("**No change");
  }

  @Test
  void anEditEvaluatesOnlyTheRulesThatItAffects() throws IOException {
    edit("rules/load.yml", between(60, 90), between(70, 90));

    assertThat(repository.replay(files).out())
        .contains("Later: WebDown", "by 10m", "Replayed 2 rules");
  }

  @Test
  void aRenamedAlertLosesNoPage() throws IOException {
    edit("rules/db.yml", "DbDown", "DatabaseDown");

    Verdict verdict = repository.replay(files);

    assertThat(verdict.firstLine()).startsWith("**Different alerts");
    assertThat(verdict.status()).isZero();
  }

  @Test
  void aPageThatIsDelayedPastTheEndIsLaterAndNotLost() throws IOException {
    edit("rules/late.yml", "labels:", "for: 30m, labels:");

    assertThat(repository.replay(files).out())
        .contains("Later: Late", "by 30m")
        .doesNotContain("Lost");
  }

  @Test
  void anAlertThatFiresSinceBeforeTheRangeCanLoseItsPage() throws IOException {
    edit("alertmanager.yml", "severity=critical", "severity=Critical");
    Instant from = Repository.FROM.plus(Duration.ofMinutes(400));

    assertThat(repository.replay(files, "--from=" + from, "--to=" + from.plusSeconds(600)).out())
        .contains("Lost: Late to pager at " + from, "Added: Late to chat");
  }

  @Test
  void anEditedTemplateIsNotEvaluated() throws IOException {
    edit("templates/a.tmpl", "}}a{{", "}}b{{");

    assertThat(repository.replay(files).firstLine())
        .startsWith("**Not evaluated: the template file a.tmpl");
  }

  @Test
  void labelsStayText() throws IOException {
    files.put(
        "rules/new.yml",
        rule("new", "\"::error::a\"", between(10, 40))
            .replace("severity: critical", "instance: \"@team\\n::error::b ##[error]c\""));

    String text = repository.run(files, "--format=text").out();

    assertThat(text).contains("Added: ").doesNotContain("##[");
    assertThat(text.lines()).noneMatch(line -> line.strip().startsWith("::"));
    assertThat(repository.replay(files).out()).contains("team").doesNotContain("@team");
  }

  @Test
  void aReplayThatTakesTooLongIsCancelled() throws IOException {
    edit("rules/db.yml", "name: db", "name: db, interval: 1s");

    Verdict verdict = repository.replay(files, "--from=300d", "--max-wait=1ms");

    assertThat(verdict.status()).isOne();
    assertThat(verdict.err()).contains("cancelled after 1ms");
  }

  @Test
  void twoRoutingsInOneFolderAreRefusedUntilOneIsExcluded() throws IOException {
    files.put("staging/alertmanager.yml", "{route: {receiver: a}, receivers: [{name: a}]}");

    assertThat(repository.replay(files).err()).contains("staging/alertmanager.yml", "--exclude");
    assertThat(repository.replay(files, "--exclude=staging").status()).isZero();
  }

  /// Another member stands in for Prometheus: it has the same API for rules, and evaluates queries.
  @Test
  void theRulesOfPrometheusAreReplayedThereWithItsLabels(@TempDir Path ruler, @TempDir Path router)
      throws Exception {
    String routes = ROUTES.replace("[severity=critical]", "[severity=critical, site=eu]");
    files.put("alertmanager.yml", routes);
    var own = new TreeMap<>(files);
    own.keySet().removeIf(name -> name.startsWith("rules/"));
    var labelled = new TreeMap<>(files);
    labelled.put("tocsin.yml", "{problems: {alerts: false}, external_labels: {site: eu}}");
    try (var prometheus = new Repository(ruler, labelled);
        var member = new Repository(router, own, "--prometheus.url=" + prometheus.api().url())) {
      assertThat(member.replay(files).firstLine()).startsWith("**No change");
      Path folder = member.checkOut(Map.of("a.yml", rule("a", "A", "misspelt_metric > 0")));
      assertThat(
              Repository.tocsin(
                      "check", "--alertmanager.url=" + member.api().url(), folder.toString())
                  .out())
          .contains("misspelt_metric");

      edit("rules/db.yml", "critical", "warning");
      assertThat(member.replay(files).out())
          .containsPattern("Lost: DbDown.* to pager")
          .containsPattern("Added: DbDown.* to chat");
    }
  }

  @Test
  void checkFindsTheMistakesOfManifestsOnTheirLines() throws IOException {
    Path folder =
        repository.checkOut(
            Map.of(
                "team.yaml",
                """
                apiVersion: monitoring.coreos.com/v1
                kind: PrometheusRule
                metadata: {name: a}
                spec:
                  groups:
                    - name: g
                      rules:
                        - alert: Fine
                          expr: up == 0
                        - alert: Never
                          expr: count(up == 1) == 0
                ---
                apiVersion: monitoring.coreos.com/v1alpha1
                kind: AlertmanagerConfig
                metadata: {name: b}
                spec:
                  receivers: [{name: chat, slackConfigs: [{channel: '#a'}]}]
                  route:
                    receiver: chat
                    groupWait: soon
                """));

    assertThat(Repository.tocsin("check", folder.toString()).out().lines())
        .satisfiesExactly(
            line -> assertThat(line).contains("team.yaml:10: warning: Never", "[never-true]"),
            line -> assertThat(line).contains("team.yaml:20: error: ", "groupWait"));
  }
}
