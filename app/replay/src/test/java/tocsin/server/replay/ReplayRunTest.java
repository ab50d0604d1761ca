package tocsin.server.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.config.settings.Settings;
import tocsin.history.EventStore;
import tocsin.http.Destinations;
import tocsin.http.Network;
import tocsin.labels.Labels;
import tocsin.labels.MatcherParser;
import tocsin.pipeline.PipelineConfig;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineOptions;
import tocsin.promql.parse.Parser;
import tocsin.promql.parse.ParserOptions;
import tocsin.rules.ExpressionSyntax;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleSettings;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.memory.MemorySeries;
import tocsin.server.replay.ReplayReport.Pages;
import tocsin.server.replay.ReplayReport.Run;
import tocsin.server.replay.ReplayRun.Change;
import tocsin.yaml.Problems;

/// Replays two days of a series that is high for an hour each night.
class ReplayRunTest {
  private static final ExpressionSyntax SYNTAX = text -> Parser.parse(text, ParserOptions.SERVER);
  private static final Instant DAY = Instant.parse("2026-01-05T00:00:00Z");
  private static final String RULES =
      """
      groups:
      - name: g
        interval: 30s
        rules:
        - {record: 'load:avg', expr: avg by (host) (load)}
        - alert: HighLoad
          expr: load:avg > %d
          for: 10m
        - alert: Watchdog
          expr: load >= 0
          labels: {severity: none}
      """;
  private static final String ROUTES =
      """
      route:
        receiver: nobody
        group_wait: 30s
        repeat_interval: 2h
        routes:
        - matchers: [alertname="HighLoad"]
          receiver: pager
      receivers:
      - name: nobody
      - name: pager
        webhook_configs: [{url: 'http://127.0.0.1:1/'}]
      """;

  private static final Night NIGHT = Night.DEFAULT;

  private final MemorySeries history = new MemorySeries();

  private final Recording nothingRecorded;

  ReplayRunTest() throws IOException {
    nothingRecorded =
        new Recording(EventStore.read(Path.of("no-history")), Set.of("HighLoad"), false);
    Labels labels = Labels.of("__name__", "load", "host", "h1");
    for (int minute = -120; minute < 3 * 1_440; minute++) {
      int ofDay = Math.floorMod(minute, 1_440);
      double load = ofDay >= 120 && ofDay < 180 ? 9 : 1;
      long at = DAY.plus(Duration.ofMinutes(minute)).toEpochMilli();
      history.append(List.of(new Sample(labels, at, load)));
    }
  }

  static PipelineConfig routes(String yaml) {
    var network =
        new Network(
            new Network.Rules(
                Destinations.DEFAULT,
                Network.Limits.DEFAULT,
                "test",
                Map.of(),
                InstantSource.system()));
    var reader =
        new AlertmanagerFile(
            new MatcherParser(MatcherParser.Mode.FALLBACK, "test"), "http://localhost", network);
    var problems = new Problems();
    return reader
        .read(Path.of("am.yml"), yaml, problems)
        .orElseThrow(() -> new AssertionError(problems.report()))
        .pipeline();
  }

  private static Change change(int threshold) {
    var problems = new Problems();
    var groups = RuleFile.read("r.yml", RULES.formatted(threshold), SYNTAX, problems);
    assertThat(problems.report()).isEmpty();
    return new Change(groups, RuleSettings.defaults("http://x"), Optional.of(routes(ROUTES)));
  }

  private ReplayRun.Input input(Instant from, Instant to) {
    return new ReplayRun.Input(
        history,
        nothingRecorded,
        from,
        to,
        NIGHT,
        EngineOptions.SERVER,
        Engine.Limits.SERVER,
        () -> 0);
  }

  private Run run(int threshold) throws InterruptedException {
    Instant to = DAY.plus(Duration.ofDays(2));
    return ReplayRun.run(input(DAY, to), change(threshold), _ -> {});
  }

  @Test
  void aComparisonIsNotCompleteBeforeItsOvertimeHasRun() throws InterruptedException {
    var reported = new ArrayList<Double>();

    var _ =
        Baseline.report(
            input(DAY, DAY.plusSeconds(60)),
            Optional.of(new Baseline(change(5))),
            change(5),
            reported::add);

    assertThat(reported).isSorted().endsWith(1.0).containsOnlyOnce(1.0);
  }

  @Test
  void alertsAndNotificationsAreCountedByDay() throws Exception {
    Run run = run(5);
    assertThat(run.fired().get("HighLoad"))
        .containsExactlyEntriesOf(
            new TreeMap<>(
                Map.of(
                    LocalDate.parse("2026-01-05"), 1,
                    LocalDate.parse("2026-01-06"), 1)));
    assertThat(run.pages().get("pager").values()).containsExactly(new Pages(1, 1), new Pages(1, 1));
    assertThat(run.pages()).containsOnlyKeys("pager");
    assertThat(run.failing()).isEmpty();
    var nights = run.episodes().stream().filter(e -> e.name().equals("HighLoad")).toList();
    assertThat(nights).hasSize(2);
    Instant two = DAY.plus(Duration.ofHours(2));
    assertThat(nights.getFirst().start()).isBetween(two.plusSeconds(600), two.plusSeconds(660));
    assertThat(nights.getFirst().end().orElseThrow())
        .isBetween(two.plusSeconds(3_600), two.plusSeconds(3_660));
  }

  @Test
  void anAlertThatStartedBeforeTheRangeIsNotCountedAsNew() throws Exception {
    Run run =
        ReplayRun.run(input(DAY.plusSeconds(9_000), DAY.plusSeconds(12_000)), change(5), _ -> {});
    assertThat(run.fired()).doesNotContainKey("HighLoad");
    assertThat(run.episodes()).anyMatch(episode -> episode.name().equals("HighLoad"));
    assertThat(run.pages().get("pager").values()).containsExactly(new Pages(0, 1));
  }

  @Test
  void aChangeIsComparedWithTheOriginal() throws Exception {
    var report =
        new ReplayReport(DAY, DAY.plus(Duration.ofDays(2)), NIGHT, run(10), Optional.of(run(5)));
    assertThat(report.after().allPages("")).isEqualTo(new Pages(0, 0));
    assertThat(ReplayText.of(report))
        .contains(
            "This change would have sent 0 notifications instead of 2 (0 instead of 2"
                + " at night")
        .contains("  receiver pager: 2 fewer, 0 instead of 2")
        .contains("before: 3 rules, 2 alerts fired, 2 firing and 2 resolved")
        .contains("after : 3 rules, 0 alerts fired, 0 firing and 0 resolved")
        .containsPattern("~ pager  2026-01-05 +1\\+1 +-");
    assertThat(report.before().orElseThrow().fired().values())
        .anyMatch(days -> days.getOrDefault(LocalDate.of(2026, 1, 6), 0) == 1);
    assertThat(ReplayHtml.of(report))
        .contains("class=\"lane before\"")
        .contains("<tr class=changed><td>HighLoad<td>2026-01-05<td class=n>1<td class=n>–")
        .doesNotContain("<script");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          expr: load > 100 | expr: load > 0                  | Different alerts
          expr: load > 0   | expr: load > 100                | Different alerts
          expr: load > 5   | expr: load > 5, labels: {a: b}  | Different alerts
          expr: load > 5   | expr: load > 5, for: 10m        | Different timing
          expr: load > 5   | expr: load > 5, keep_firing_for: 10m | Different timing
          expr: load > 0   | expr: load > 0, for: 10m        | No change
          expr: load > 5   | expr: load > 6                  | No change
          """)
  void aChangeThatNotifiesNobodyIsStillAChange(String before, String after, String summary)
      throws Exception {
    String rule = "groups: [{name: g, rules: [{alert: A, %s}]}]";
    var report =
        new ReplayReport(
            DAY.plusSeconds(3_600),
            DAY.plusSeconds(5 * 3_600),
            NIGHT,
            alone(rule.formatted(after)),
            Optional.of(alone(rule.formatted(before))));

    assertThat(ReplaySummary.of(report).sentence()).startsWith(summary);
  }

  @Test
  void rangeAndInstantEvaluationAgree() throws Exception {
    // A rule on stored samples is evaluated ahead. The same rule on a recorded copy is
    // evaluated step by step.
    String direct = "groups: [{name: g, interval: 30s, rules: [{alert: A, expr: '%s'}]}]";
    String copied =
        "groups: [{name: g, interval: 30s, rules: [{record: copy, expr: load}, {alert: A,"
            + " expr: '%s'}]}]";
    for (String expr :
        List.of(
            "%s > 5",
            "max_over_time(%s[10m]) > 5",
            "changes(%s[20m]) > 0 or %s offset 30m > 5",
            "(hour() == 2) and on() %s > 0")) {
      Run ahead = alone(direct.formatted(expr.replace("%s", "load")));
      Run stepped = alone(copied.formatted(expr.replace("%s", "copy")));
      assertThat(ahead.episodes()).as(expr).isNotEmpty();
      assertThat(ahead.episodes().stream().map(ReplayReport.Episode::start))
          .as(expr)
          .isEqualTo(stepped.episodes().stream().map(ReplayReport.Episode::start).toList());
    }
  }

  @Test
  void aRuleRecoversFromAPassingErrorAndTheErrorIsReported() throws Exception {
    for (int minute = 0; minute < 300; minute++) {
      Labels info = Labels.of("__name__", "info", "host", "h1", "version", minute < 80 ? "1" : "2");
      history.append(List.of(new Sample(info, DAY.plusSeconds(60L * minute).toEpochMilli(), 1)));
    }
    Run run = alone("groups: [{name: g, rules: [{alert: A, expr: 'load * on(host) info > 5'}]}]");
    assertThat(run.allFired()).isEqualTo(1);
    assertThat(run.warnings())
        .singleElement()
        .asString()
        .contains("Rule g/A failed in 4 evaluations", "duplicate series");
  }

  @Test
  void aVariableThatStayedAsTextIsReported() throws Exception {
    Run run = alone("groups: [{name: g, rules: [{alert: A, expr: 'load{host=\"%{H}\"} > 5'}]}]");

    assertThat(run.warnings()).anyMatch(warning -> warning.contains("%{H} is expanded only"));
  }

  @Test
  void missingMetricsAreReportedUnlessTheRuleTestsForAbsence() throws Exception {
    Run run = alone("groups: [{name: g, rules: [{alert: A, expr: 'lod > 5 or absent(up)'}]}]");
    assertThat(run.warnings())
        .containsExactly("Missing data: lod has no samples in the range (read by A)");
  }

  @Test
  void typedTimesAreReadInTheGivenZone() {
    ZoneId zone = Night.parse("22:00-06:00", "EST").zone();
    assertThat(
            List.of(
                "20:10",
                "2026-01-03 20:10",
                "2026-01-04T01:10:00Z",
                "22h50m",
                "1767489000",
                "22h50m (ago)",
                "2026-01-04 01:10:00 UTC",
                "2026-01-04 01:10:00 GMT",
                "2026-01-04 02:10:00 CET",
                "2026-01-04 06:40:00 GMT+5:30",
                "2026-01-03 20:10:00 GMT-5"))
        .map(text -> TimeInput.parse(text, DAY, zone))
        .containsOnly(Instant.parse("2026-01-04T01:10:00Z"));
    assertThat(TimeInput.parse("2026-07-04 02:10:00 BST", DAY, ZoneId.of("Europe/London")))
        .isEqualTo("2026-07-04T01:10:00Z");
    assertThatThrownBy(() -> TimeInput.parse("25:00", DAY, zone))
        .hasMessageContaining("got \"25:00\"");
  }

  private Run alone(String rules) throws InterruptedException {
    var problems = new Problems();
    var groups = RuleFile.read("r.yml", rules, SYNTAX, problems);
    assertThat(problems.report()).isEmpty();
    return ReplayRun.run(
        input(DAY.plusSeconds(3_600), DAY.plusSeconds(5 * 3_600)),
        new Change(groups, RuleSettings.defaults("http://x"), Optional.empty()),
        _ -> {});
  }

  @Test
  void aReplayCanBeCancelled() {
    assertThatThrownBy(() ->
            ReplayRun.run(
                input(DAY, DAY.plusSeconds(86_400)),
                change(5),
                _ -> {
                  throw new InterruptedException("enough");
                }))
        .hasMessage("enough");
  }

  private Run perSource(String entry) throws InterruptedException {
    var groups =
        RuleFile.read(
            "r.yml",
            """
            groups:
            - name: g
              rules:
              - {record: 'all:up', expr: sum(up)}
              - {alert: Few, expr: 'all:up < 2'}
              - {alert: Silent, expr: absent(up)}
              - {alert: Red, expr: red}
            """,
            SYNTAX,
            new Problems());
    Change change =
        new Change(groups, RuleSettings.defaults("http://x"), Optional.empty())
            .withSources(
                Settings.read(
                        Path.of("t.yml"),
                        "evaluation: {per_source: [{file: r.yml, " + entry + "}]}",
                        new Problems())
                    .perSource());
    return ReplayRun.run(input(DAY, DAY.plus(Duration.ofDays(2))), change, _ -> {});
  }

  @Test
  void aSourceRunsFromItsFirstSampleUntilADayAfterItsLast() throws InterruptedException {
    Labels up = Labels.of("__name__", "up", "cluster", "eu");
    for (int minute = -120; minute < 2 * 1_440; minute++) {
      long at = DAY.plus(Duration.ofMinutes(minute)).toEpochMilli();
      history.append(List.of(new Sample(up, at, 2)));
      if (minute >= 150 && minute <= 200) {
        history.append(List.of(new Sample(up.with("cluster", "us"), at, 1)));
      }
    }

    Run run = perSource("labels: [cluster]");

    assertThat(run.episodes())
        .extracting(each ->
            "%s %s %d-%d"
                .formatted(
                    each.name(),
                    each.labels().get("cluster"),
                    Duration.between(DAY, each.start()).toMinutes() / 10,
                    Duration.between(DAY, each.end().orElseThrow()).toMinutes() / 10))
        .containsExactly("Few us 15-20", "Silent us 20-164");
    assertThat(perSource("labels: [cluster], max_sources: 1").warnings())
        .anyMatch(text -> text.contains("max_sources"));
    assertThat(perSource("labels: [site]").warnings())
        .anyMatch(text -> text.contains("r.yml were not evaluated"));
  }

  @Test
  void aSourceReadsTheSeriesThatAnExporterHasLabelled() throws InterruptedException {
    Labels up = Labels.of("__name__", "up", "cluster", "eu", "job", "j", "instance", "i");
    for (int minute = -120; minute < 2 * 1_440; minute += 4) {
      long at = DAY.plus(Duration.ofMinutes(minute)).toEpochMilli();
      history.append(
          List.of(
              new Sample(up, at, 2),
              new Sample(up.with("__name__", "red").with("cluster", "logs"), at, 1)));
    }

    assertThat(perSource("labels: [cluster]").episodes())
        .extracting(each -> each.name() + " " + each.labels().get("cluster"))
        .containsExactly("Red logs");
  }
}
