package tocsin.server.explain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.history.EventStore;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.reason.Reason;
import tocsin.rules.LateData;
import tocsin.rules.RuleGroupMark;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleGroupView.LateAlert;
import tocsin.rules.RuleGroupView.LateAlert.Effect;
import tocsin.rules.RuleSpec;
import tocsin.server.sources.SourceReport;

class RuleDiagnosisTest implements RuleSource {
  private static final Instant NOW = TestSamples.NOW;

  private final TestSamples samples = new TestSamples();
  private List<RuleGroupMark.Tick> ticks = List.of();
  private boolean shadowed;
  private List<SourceReport.Source> sources = List.of();
  private boolean routes = true;
  private String lastError = "";
  private List<RuleGroupView> groups = List.of();
  private Optional<LateData> late = Optional.empty();
  private List<LateAlert> lateAlerts = List.of();

  @BeforeEach
  void addSamples() {
    add(Labels.of("__name__", "used", "host", "a"), 50);
    add(Labels.of("__name__", "used", "host", "b"), 80);
    add(Labels.of("__name__", "quota", "host", "a"), 60);
    samples.add(Labels.of("__name__", "gone"), 15, 1_200, i -> i);
    samples.add(Labels.of("__name__", "long_gone"), 15, 3 * 86_400, i -> i);
    samples.add(Labels.of("__name__", "fading"), 15, 290, i -> i);
    samples.add(Labels.of("__name__", "minutely"), 60, 40, i -> i);
    samples.add(Labels.of("__name__", "sparse"), 600, 400, i -> i);
  }

  private void add(Labels series, double value) {
    samples.add(series, NOW, value);
  }

  @Override
  public SourceReport sources() {
    return new SourceReport(sources, List.of());
  }

  @Test
  void onlyTheAlertsOfStoppedTargetsAreSaidToEndWithTheirSamples() {
    Labels rack = Labels.of("rack", "r2");
    sources =
        List.of(
            new SourceReport.Source(
                rack,
                SourceReport.State.STOPPED,
                Optional.of(NOW),
                Optional.empty(),
                0,
                List.of("rules.yml")));
    var rule =
        List.of(RuleReport.notLoaded("HostDown", "rules.yml", new Cause(Reason.NOT_EVALUATED, "")));
    var causes = new SourceCauses(this, List.of(), List.of());

    assertThat(causes.notes(rule, List.of(rack.with("instance", "a"))))
        .map(Cause::text)
        .singleElement()
        .asString()
        .startsWith("Alerts of the targets with rack=r2 end because their samples stopped at ");
    assertThat(causes.notes(rule, List.of(Labels.of("rack", "r1")))).isEmpty();
  }

  @Override
  public List<RuleGroupView> groups() {
    return groups;
  }

  @Override
  public List<RuleSource.Value> query(RuleGroupSpec group, String expression, Instant at) {
    return samples.query(expression, at);
  }

  @Override
  public boolean isShadowed(RuleGroupSpec group) {
    return shadowed;
  }

  @Override
  public boolean routesAlerts() {
    return routes;
  }

  private String verdict(String expression, boolean past, Matcher... more) throws IOException {
    return report(expression, past, more).verdict();
  }

  private RuleReport report(String expression, boolean past, Matcher... more) throws IOException {
    var spec =
        new RuleSpec.Alerting(
            "Full",
            expression,
            Duration.ofMinutes(10),
            Duration.ZERO,
            new TreeMap<>(),
            new TreeMap<>(),
            1);
    var rule =
        new RuleGroupView.RuleView(
            spec,
            expression,
            "inactive",
            "ok",
            lastError,
            Optional.of(NOW),
            Duration.ZERO,
            List.of(),
            RuleGroupView.History.NONE,
            late,
            lateAlerts,
            "");
    groups =
        List.of(
            new RuleGroupView(
                new RuleGroupSpec(
                    "r.yml", "g", Optional.empty(), Optional.empty(), 0, List.of(spec)),
                Duration.ofMinutes(1),
                List.of(rule),
                Optional.of(NOW),
                Duration.ZERO,
                ticks,
                Optional.empty()));
    return RuleDiagnosis.select(
            this,
            groups,
            Stream.concat(Stream.of(Matcher.equal("alertname", "Full")), Stream.of(more)).toList())
        .getFirst()
        .report(input(), past, host -> host);
  }

  private InputDiagnosis input() throws IOException {
    EventStore history = EventStore.read(Path.of("no-history"));
    return new InputDiagnosis(
        this,
        groups,
        new RejectionSearch(history, NOW),
        new LoadFailures(history, NOW, _ -> true),
        new AbsentRules(this, groups, history, FileDifference.Report.NONE, NOW),
        new ConfigDifferences(FileDifference.Report.NONE, history, NOW));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sum(rate(usd[5m])) > 1 | the selector usd[5m] matches no series
          used > 90 | used is 80 for {host="b"} (the closest of 2 series), and the threshold is > 90
          90 < max(used) | max(used) is 80, and the threshold is > 90
          used > quota | used is 50 for {host="a"}, and the threshold is > 60
          used > 1 and quota < 5 | quota is 60
          quota unless used | the exception used applies
          absent(used) | used is present
          sum(used) / quota > 1 | no series with matching labels
          quota / on() used | Rule evaluation failed: found duplicate series
          """)
  void theVerdictNamesThePartThatHasNoResult(String expression, String expected) throws Exception {
    assertThat(verdict(expression, false)).contains(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          usd > 1 | series-missing | matches no series, and matched none in the last 2w
          used{host="c"} > 1 | label-mismatch | not with host="c" (only "a", "b")
          used{node="a"} > 1 | label-mismatch | used exists, but has no label node
          gone > 1 | series-stopped | the last sample is from 2026-01-05T02:40:00Z
          rate(gone[5m]) > 1 | series-stopped | the last sample is from 2026-01-05T02:40:00Z
          rate(fading[5m]) > 1 | series-stopped | the last sample is from 2026-01-05T02:55:10Z
          long_gone > 1 | series-stopped | the last sample is from 2026-01-02T03:00:00Z
          rate(minutely[1m]) > 0 | window-too-short | needs two samples, and they come every 1m
          rate(minutely[30s]) > 0 | window-too-short | come every 1m, which is longer than its window
          sparse > 0 | window-too-short | every 10m, which is longer than the default lookback
          rate(used[5m]) > 0 | too-few-samples | has only one sample
          used offset 1d > 0 | too-few-samples | none at the time that it reads
          sum(used) / quota > 1 | join-mismatch | sum(used) lacks the label host
          used > 70 and quota > 1 | condition-false | the left has {host="b"}, the right {host="a"}
          used > 90 | condition-false | used is 80
          histogram_quantile(0.9, used) > 1 | label-mismatch | lacks the label le
          clamp(used, 2, 1) | no-result | has no result
          used > 1 | not-evaluated | (interval: 1m)
          quota / on() used | rule-failed | found duplicate series
          """)
  void eachCauseHasItsCode(String expression, String code, String text) throws Exception {
    RuleReport report = report(expression, false);
    assertThat(report.verdict()).contains(text);
    assertThat(report.reason().code()).isEqualTo(code);
  }

  @Test
  void oneStoppedSeriesIsFoundAmongOthers() throws Exception {
    samples.add(Labels.of("__name__", "used", "host", "c.1:80"), 15, 1_200, i -> i);
    assertThat(report("used > 1", false, Matcher.equal("host", "c.1:80")).reason())
        .isEqualTo(Reason.SERIES_STOPPED);
  }

  @Test
  void theLimitOfAGroupIsNotJustAnError() throws Exception {
    lastError = "exceeded limit of 1 with 2 alerts";
    assertThat(report("used > 1", false).reason()).isEqualTo(Reason.RULE_LIMIT);
  }

  @Test
  void aSkippedEvaluationIsNamed() throws Exception {
    ticks =
        List.of(
            new RuleGroupMark.Tick(
                NOW, "a", Duration.ZERO, Duration.ZERO, 0, RuleGroupMark.Kind.TOO_SLOW));
    assertThat(report("used > 1", false).reason()).isEqualTo(Reason.EVALUATION_SKIPPED);
  }

  @Test
  void aPendingAlertThatWasResetIsMentioned() throws Exception {
    Instant since = NOW.minusSeconds(900);
    samples.add(
        Labels.of("__name__", "ALERTS_FOR_STATE", "alertname", "Full"),
        since,
        (double) since.getEpochSecond());
    RuleReport report = report("used > 90", false);
    assertThat(report.verdict())
        .endsWith("pending from 2026-01-05T02:45:00Z, but not for long enough (for: 10m)");
    assertThat(report.reason()).isEqualTo(Reason.PENDING_RESET);
  }

  @Test
  void aFiringRuleSaysWhatKeepsItsAlertsFromRouting() throws Exception {
    add(
        Labels.of("__name__", "ALERTS_FOR_STATE", "alertname", "Full"),
        (double) NOW.minusSeconds(900).getEpochSecond());
    assertThat(report("used > 1", true).reason()).isEqualTo(Reason.FIRING);
    routes = false;
    assertThat(report("used > 1", true).reason()).isEqualTo(Reason.OWN_PIPELINE_OFF);
    shadowed = true;
    assertThat(report("used > 1", true).reason()).isEqualTo(Reason.RULE_SHADOWED);
    assertThat(verdict("used > 1", true)).contains("but not sent: the group g is in shadow mode");
    assertThat(report("used > 90", false).notes())
        .extracting(Cause::reason)
        .containsExactly(Reason.RULE_SHADOWED);
  }

  @Test
  void matchersSelectTheSeries() throws Exception {
    assertThat(verdict("used > 70", false, Matcher.equal("host", "a"))).contains("used is 50");
  }

  @Test
  void aPastPendingStateComesFromStoredSamples() throws Exception {
    add(
        Labels.of("__name__", "ALERTS_FOR_STATE", "alertname", "Full"),
        (double) NOW.minusSeconds(60).getEpochSecond());
    assertThat(verdict("used > 70", true))
        .contains("pending since 2026-01-05T02:59:00Z until 2026-01-05T03:09:00Z");
  }

  @Test
  void aHeldAlertComesFirst() throws Exception {
    late = Optional.of(new LateData(2, Duration.ofMinutes(3), false));
    lateAlerts = List.of(lateAlert("a", Effect.HELD));
    assertThat(verdict("used > 90", false))
        .startsWith(
            "The alert is held since 2026-01-05T03:00:00Z, because 2 series are overdue"
                + " by up to 3m; ");
    assertThat(verdict("used > 90", false, Matcher.equal("host", "b"))).doesNotContain("held");
    assertThat(report("used > 90", false).reason()).isEqualTo(Reason.SAMPLES_LATE);
  }

  @Test
  void saysWhatABacklogDid() throws Exception {
    lateAlerts = List.of(lateAlert("a", Effect.FROM_BACKLOG), lateAlert("b", Effect.WITHDRAWN));
    assertThat(verdict("used > 90", false, Matcher.equal("host", "a")))
        .startsWith("Not firing")
        .endsWith(
            "; the last incident was found in a backlog at 2026-01-05T03:00:00Z and"
                + " sent late");
    assertThat(verdict("used > 90", false, Matcher.equal("host", "b")))
        .endsWith(
            "; the alert fired while samples were missing, until they arrived at"
                + " 2026-01-05T03:00:00Z");
  }

  @Test
  void aWithdrawnAlertIsFoundWithoutItsName() throws Exception {
    lateAlerts = List.of(lateAlert("a", Effect.WITHDRAWN), lateAlert("b", Effect.WITHDRAWN));
    assertThat(verdict("used > 90", false)).contains("2 alerts fired while samples were missing");
    assertThat(RuleDiagnosis.select(this, groups, List.of(Matcher.equal("host", "a")))).hasSize(1);
    assertThat(RuleDiagnosis.select(this, groups, List.of(Matcher.equal("host", "c")))).isEmpty();
  }

  private static LateAlert lateAlert(String host, Effect effect) {
    return new LateAlert(Labels.of("alertname", "Full", "host", host), effect, NOW);
  }
}
