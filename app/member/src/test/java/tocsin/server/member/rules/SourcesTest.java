package tocsin.server.member.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tocsin.config.rules.RuleTemplates;
import tocsin.config.settings.Settings;
import tocsin.config.settings.Sources;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.promql.AttributedSeries;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineMetrics;
import tocsin.promql.eval.EngineOptions;
import tocsin.rules.EvaluationException;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.TemplateExpander;
import tocsin.rules.group.SourceDirectory;
import tocsin.rules.group.SourceGroups;
import tocsin.rules.memory.MemorySeries;
import tocsin.rules.promql.PromqlExpressions;
import tocsin.yaml.Problems;

class SourcesTest {
  private static final Instant NOW = Instant.parse("2026-03-02T09:00:00Z");
  private static final Path OWN = Path.of("/etc/tocsin.yml");
  private static final RuleGroupSpec GROUP =
      new RuleGroupSpec(
          "/etc/sites/a.yml", "site", Optional.empty(), Optional.empty(), 0, List.of());
  private static final Labels EU = Labels.of("cluster", "eu");
  private static final Labels US = Labels.of("cluster", "us");

  private final MemorySeries store = new MemorySeries();
  private final Engine engine =
      new Engine(
          store,
          EngineOptions.SERVER,
          Engine.Limits.SERVER,
          new EngineMetrics(new PrometheusRegistry()));

  private void write(String metric, Labels labels, Instant at) {
    assertThat(
            store.append(
                List.of(new Sample(labels.with(Labels.METRIC_NAME, metric), at.toEpochMilli(), 1))))
        .isEmpty();
  }

  private static String settings(String keys) {
    return "evaluation:\n  per_source:\n    - {file: 'sites/*.yml', " + keys + "}";
  }

  private static List<Labels> known(Sources sources, String keys, Instant at) {
    return sources
        .expand(List.of(GROUP), Settings.read(OWN, settings(keys), new Problems()).perSource(), at)
        .stream()
        .map(SourceGroups::sourceOf)
        .toList();
  }

  private List<Labels> result(RuleGroupSpec group, String expression) throws EvaluationException {
    return new PromqlExpressions(engine)
        .expressionsOf(group).compile(expression).evaluate(NOW.toEpochMilli()).stream()
            .map(Sample::labels)
            .toList();
  }

  private String expand(RuleGroupSpec group, String template) {
    return new RuleTemplates(engine, "", Labels.EMPTY)
        .templatesOf(group)
        .expand(
            template,
            new TemplateExpander.Data(
                "A", Labels.EMPTY, Labels.EMPTY, 1, null, NOW.toEpochMilli()));
  }

  @Test
  void aSilentSourceStaysForADayAlsoAfterARestart() {
    write("up", EU, NOW);
    write("ALERTS", EU, NOW.plus(Duration.ofHours(23)));
    var restarted = new Sources(store);
    assertThat(known(restarted, "labels: [cluster]", NOW.plus(Duration.ofHours(23))))
        .containsExactly(EU);
    assertThat(known(restarted, "labels: [cluster]", NOW.plus(Duration.ofHours(25)))).isEmpty();
  }

  @Test
  void expectedAndLargeSourcesComeFirstAtTheLimit() {
    write("up", Labels.of("cluster", "a"), NOW);
    write("up", US, NOW);
    write("load", US, NOW);
    assertThat(
            known(
                new Sources(store),
                "labels: [cluster], max_sources: 2, expect: [{cluster: eu}]",
                NOW))
        .containsExactly(EU, US);
  }

  @Test
  void aSourceHasSeveralLabelsWithAnyValues() throws EvaluationException {
    Labels odd = EU.with("zone", "a/b,c={{ d }}");
    write("up", odd, NOW);
    write("up", US, NOW);
    write("up", US.with("zone", odd.get("zone")), NOW.minus(Duration.ofDays(2)));
    assertThat(known(new Sources(store), "labels: [cluster, zone]", NOW)).containsExactly(odd);
    assertThat(result(SourceGroups.copy(GROUP, odd), "+up * 1")).containsExactly(Labels.EMPTY);
  }

  @Test
  void aSourceReadsOnlyItsSeriesWithoutItsLabels() throws EvaluationException {
    write("up", EU.with("job", "db"), NOW);
    write("up", US.with("job", "web"), NOW);
    RuleGroupSpec us = SourceGroups.copy(GROUP, US);
    assertThat(result(us, "up / sum by (job) (up)")).containsExactly(Labels.of("job", "web"));
    assertThat(result(us, "absent(up{job='db'})")).containsExactly(Labels.of("job", "db"));
    assertThat(result(us, "up{cluster='us'}")).isEmpty();
    assertThat(result(us, "up{cluster=''}")).hasSize(1);
    assertThat(
            expand(us, "{{ $externalLabels.cluster }} {{ query `sum(up)` | first | value" + " }}"))
        .isEqualTo("us 1");
  }

  @Test
  void aTenantSeesItsLabelOnlyWhereItNamesIt() throws EvaluationException {
    write("up", Labels.of("tenant", "shop", "job", "web"), NOW);
    RuleGroupSpec team = GROUP.confinedTo(Scope.of("tenant", "shop"));
    RuleGroupSpec tenant = team.inFile("api://shop/web");
    assertThat(result(tenant, "up / sum by (job) (up)")).hasSize(1);
    assertThat(result(team, "up / sum by (job) (up)")).isEmpty();
    assertThat(result(tenant, "sum by (tenant) (up)")).containsExactly(Labels.of("tenant", "shop"));
    assertThat(expand(tenant, "{{ $labels.tenant }} {{ query `up` | first | label `tenant` }}"))
        .isEqualTo("shop shop");
  }

  @Test
  void badSettingsAreReportedWithTheirLine() {
    var problems = new Problems();
    var _ = Settings.read(OWN, settings("labels: [le], expect: [{}], max_sources: 0"), problems);
    assertThat(problems.report())
        .contains("tocsin.yml:3", "cannot be the label", "needs a value", "max_sources");
  }

  @Test
  void shadowModeSelectsTheCopiesOfAGroupByItsOwnFile() {
    String yaml =
        "shadow_rules: {servers: [{urls: ['http://p']}], groups: [{file: '/etc/sites/*'}],"
            + " live: [{file: '*eu*'}]}";
    assertThat(
            Settings.read(OWN, yaml, new Problems())
                .shadowRules()
                .orElseThrow()
                .isShadow(SourceGroups.copy(GROUP, EU)))
        .isTrue();
  }

  private void scrape(String metric, String cluster, String instance) {
    Labels labels = Labels.of("cluster", cluster, "job", "search", "instance", instance);
    write(metric, labels, NOW.minusSeconds(15));
  }

  private List<Labels> read(Sources sources, Labels source, String expression)
      throws EvaluationException {
    var directory = new SourceDirectory();
    directory.use(sources.found().exporters(), Set.of());
    return new PromqlExpressions(engine.over(new AttributedSeries(store, directory)))
            .expressionsOf(SourceGroups.copy(GROUP, source))
            .compile(expression)
            .evaluate(NOW.toEpochMilli())
            .stream()
            .map(Sample::labels)
            .toList();
  }

  @Test
  void anExportersOwnLabelBelongsToTheSourceOfItsTarget() throws EvaluationException {
    scrape("up", "eu", "a");
    scrape("up", "us", "b");
    scrape("health", "logs", "a");
    scrape("health", "logs", "b");
    var sources = new Sources(store);
    assertThat(known(sources, "labels: [cluster]", NOW)).containsExactly(EU, US);
    assertThat(read(sources, EU, "sum by (cluster, instance) (health{cluster='logs'})"))
        .containsExactly(Labels.of("cluster", "logs", "instance", "a"));
    assertThat(read(sources, US, "health{cluster=''} or absent(health)")).isEmpty();
    assertThat(sources.found().problems()).isEmpty();
  }

  @Test
  void aTargetThatTwoSourcesHaveIsReportedAndReadByNeither() throws EvaluationException {
    scrape("up", "eu", "a");
    scrape("up", "us", "a");
    scrape("health", "logs", "a");
    var sources = new Sources(store);
    assertThat(known(sources, "labels: [cluster]", NOW)).containsExactly(EU, US);
    assertThat(read(sources, EU, "health")).isEmpty();
    assertThat(sources.found().problems().getFirst().text())
        .contains("logs", "metric_relabel_configs");
    assertThat(known(sources, "labels: [cluster], expect: [{cluster: logs}]", NOW)).hasSize(3);
    assertThat(sources.found().problems()).isEmpty();
  }

  @Test
  void aValueWithAnUnknownTargetStaysASourceUntilItIsExcluded() throws EvaluationException {
    scrape("up", "eu", "a");
    scrape("health", "logs", "a");
    scrape("health", "logs", "pushed");
    var sources = new Sources(store);
    assertThat(known(sources, "labels: [cluster]", NOW)).hasSize(2);
    assertThat(sources.found().problems()).hasSize(1);
    assertThat(known(sources, "labels: [cluster], matchers: [cluster!=logs]", NOW))
        .containsExactly(EU);
    assertThat(read(sources, EU, "health")).hasSize(1);
  }

  @Test
  void theFirstPieceOfANewSitesScrapeGoesToNoOtherSite() {
    scrape("up", "eu", "a");
    var sources = new Sources(store);
    assertThat(known(sources, "labels: [cluster]", NOW.minusSeconds(15))).containsExactly(EU);
    scrape("health", "us", "a");
    assertThat(known(sources, "labels: [cluster]", NOW.minusSeconds(10))).containsExactly(EU);
    assertThat(sources.found().exporters()).isEmpty();
  }

  @Test
  void aTeamNeverGetsTheSeriesOfAnother() {
    scrape("up", "eu", "a");
    scrape("health", "us", "a");
    var sources = new Sources(store);
    sources.reloaded(Optional.of("cluster"));
    assertThat(known(sources, "labels: [cluster]", NOW)).containsExactly(EU, US);
    assertThat(sources.found().exporters()).isEmpty();
  }

  @Test
  void anEntryNamesOrMatchesItsOnlySources() {
    scrape("up", "eu", "a");
    scrape("up", "us", "a");
    var sources = new Sources(store);
    assertThat(known(sources, "labels: [cluster], only: [{cluster: eu}, {cluster: ap}]", NOW))
        .containsExactly(EU);
    assertThat(known(sources, "labels: [cluster], matchers: ['cluster=~u.+']", NOW))
        .containsExactly(US);
    assertThat(sources.found().excluded()).containsOnlyKeys(EU);
    assertThat(sources.found().overLimit()).isEmpty();
  }

  @Test
  void aChoiceOfSourcesThatCannotBeMeantIsRefused() {
    var problems = new Problems();
    var _ =
        Settings.read(
            OWN,
            settings(
                "labels: [cluster], only: [], matchers: [clutser=eu], expect:"
                    + " [{cluster: eu}]"),
            problems);
    assertThat(problems.report())
        .contains("at least one source", "must test one of the labels", "is excluded by");
  }
}
