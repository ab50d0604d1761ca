package tocsin.config.storages;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.config.rules.RuleTemplates;
import tocsin.config.settings.Settings;
import tocsin.config.settings.Storages;
import tocsin.promql.parse.Parser;
import tocsin.promql.parse.ParserOptions;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleGroupSpec;
import tocsin.yaml.Problems;

class StorageSyntaxTest {
  private static final String STORAGES =
      """
      storages:
        - {name: vm, query: {urls: ['http://a'], language: metricsql}}
        - {name: vlogs, query: {urls: ['http://a'], language: logsql}}
        - {name: loki, query: {urls: ['http://a'], language: logql}}
        - {name: tenants, multi_tenant: true, query: {urls: ['http://a'], language: logql}}
      storage:
        groups: [{group: vm, storage: vm}, {group: loki, storage: loki}, {group: tenants, storage: tenants}]
      """;

  private final Problems problems = new Problems();
  private final Storages storages = storages(STORAGES);

  private Storages storages(String text) {
    return Settings.read(Path.of("tocsin.yml"), text, problems).storages();
  }

  private RuleGroupSpec read(String keys, String expression, boolean ofTeam) {
    var syntax =
        new StorageSyntax(text -> Parser.parse(text, ParserOptions.SERVER), storages, ofTeam);
    return RuleFile.read(
            "f",
            "groups: [{%s, rules: [{alert: A, expr: %s}]}]".formatted(keys, expression),
            syntax,
            problems)
        .getFirst();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          name: vm                            | false | vm
          name: vm, params: {step: [1m]}      | false | vm
          name: g, type: vlogs                | true  | vlogs
          name: loki                          | false | loki
          name: tenants                       | true  | tenants
          """)
  void onlyPromQlIsParsed(String keys, boolean ofTeam, String storage) {
    RuleGroupSpec group = read(keys, "a default 0", ofTeam);

    assertThat(problems.report()).isEmpty();
    assertThat(storages.of(group)).isEqualTo(storage);
    assertThat(PlainRules.isPlain(storages, group, group.rules().getFirst())).isFalse();
    assertThat(storages.queryOffset(group, Duration.ZERO))
        .hasSeconds(storage.equals("vm") ? 0 : 30);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          name: g                                    | false | could not parse
          name: vm                                   | true  | could not parse
          name: loki                                 | true  | multi_tenant
          name: vm, type: vlogs                      | false | language: logsql
          name: g, params: {step: [1m]}              | false | need a query storage
          name: tenants, headers: [X-Scope-OrgID:b]  | true  | cannot set
          name: vm, headers: [hunter2]               | false | Name: value
          name: vm, params: {time: ['1']}            | false | set by each evaluation
          """)
  void whatAStorageCannotEvaluateIsRefused(String keys, boolean ofTeam, String error) {
    read(keys, "a default 0", ofTeam);

    assertThat(problems.report()).contains(error).doesNotContain("hunter2");
  }

  @Test
  void vmalertsKeysSetTheTimesOrGiveAWarning() {
    Instant from = Instant.parse("2026-01-01T00:10:00Z");
    Duration hour = Duration.ofHours(1);

    assertThat(
            read(
                    "name: g, eval_offset: 5m, concurrency: 2, params:" + " {nocache: ['1']}",
                    "up",
                    false)
                .slotAtOrAfter(from, hour))
        .isEqualTo("2026-01-01T01:05:00Z");
    assertThat(
            read("name: g, eval_alignment: true, concurrency: 1", "up", false)
                .slotAtOrAfter(from, hour))
        .isEqualTo("2026-01-01T01:00:00Z");
    assertThat(problems.all()).isEmpty();
    assertThat(problems.warnings())
        .singleElement()
        .asString()
        .contains("concurrency", "has no effect");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          name: loki           | annotations | {{ logs "a" 3 }}   | true
          name: g, type: vlogs | annotations | {{ logs "a" 3 }}   | true
          name: loki           | labels      | {{ $labels.logs }} | true
          name: loki           | labels      | {{ logs "a" 3 }}   | false
          name: vm             | annotations | {{ logs "a" 3 }}   | false
          name: g              | annotations | {{ logs "a" 3 }}   | false
          """)
  void onlyTheAnnotationsOfRulesOnLogsQuoteLines(
      String keys, String field, String template, boolean valid) {
    RuleFile.read(
        "f",
        "groups: [{%s, rules: [{alert: A, expr: a, %s: {x: '%s'}}]}]"
            .formatted(keys, field, template),
        new StorageSyntax(RuleTemplates.checking(_ -> {}), storages, false),
        problems);

    assertThat(problems.all())
        .hasSize(valid ? 0 : 1)
        .allMatch(
            problem -> problem.toString().contains("only in the annotations of a rule on logs"));
  }

  @Test
  void aRecordingRuleOnLogsMayHaveAnnotationsAsInVmalert() {
    RuleFile.read(
        "f",
        "groups: [{name: g, type: vlogs, rules: [{record: r, expr: a, annotations: {x:" + " y}}]}]",
        new StorageSyntax(_ -> {}, storages, false),
        problems);

    assertThat(problems.all()).isEmpty();
    assertThat(problems.warnings())
        .singleElement()
        .asString()
        .contains("annotations", "has no effect");
  }

  @Test
  void victoriaLogsHasNeitherTenantsNorTheQueryApi() {
    storages(
        "{storages: [{name: l, multi_tenant: true, query: {urls: ['http://a'], language:"
            + " logsql}}], storage: {api: l}}");

    assertThat(problems.report())
        .contains("ignores X-Scope-OrgID", "cannot read a storage of logs");
  }
}
