package tocsin.server.rulecheck;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.routing.Route;
import tocsin.routing.RouteSpec;
import tocsin.rules.RuleSpec;
import tocsin.server.explain.RuleSource.Value;
import tocsin.server.explain.TestSamples;

/// Planted faults are found, and sound rules pass.
final class RuleCheckerTest implements CheckTarget {
  private final TestSamples samples = new TestSamples();

  RuleCheckerTest() {
    for (String host : List.of("a", "b")) {
      samples.add(Labels.of("__name__", "used", "host", host, "job", "node"), 15, 0, _ -> 50);
      samples.add(Labels.of("__name__", "size", "host", host, "job", "node"), 15, 0, _ -> 100);
      samples.add(Labels.of("__name__", "info", "host", host, "team", "db"), 15, 0, _ -> 1);
    }
    for (String state : List.of("running", "failed", "lost")) {
      samples.add(
          Labels.of("__name__", "phase", "host", "a", "state", state),
          15,
          0,
          _ -> state.equals("running") ? 1 : 0);
    }
    samples.add(Labels.of("__name__", "workers_total"), 15, 0, _ -> 3);
    samples.add(Labels.of("__name__", "requests_total"), 60, 0, i -> i);
    samples.add(Labels.of("__name__", "sparse"), 600, 0, i -> i);
    samples.add(Labels.of("__name__", "restarted"), 15, 0, i -> i % 20);
    samples.add(Labels.of("__name__", "load"), 15, 0, i -> i % 3);
    samples.add(Labels.of("__name__", "gone"), 15, 1_200, i -> i);
  }

  @Override
  public List<Value> query(String expression) {
    return samples.query(expression, TestSamples.NOW);
  }

  @Override
  public Set<String> types(String metric) {
    return switch (metric) {
      case "used", "workers_total" -> Set.of("gauge");
      case "restarted" -> Set.of("counter");
      default -> Set.of();
    };
  }

  private static RouteSpec route(String receiver, List<Matcher> matchers, RouteSpec... children) {
    return new RouteSpec(
        Optional.of(receiver),
        matchers,
        false,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        List.of(),
        Map.of(),
        List.of(children));
  }

  private String check(String expression, Map<String, String> labels, String summary) {
    Route root =
        Route.tree(
            route(
                "none",
                List.of(),
                route("pager", List.of(Matcher.equal("severity", "page"))),
                route("pager", List.of(Matcher.equal("host", "a"), Matcher.equal("site", "eu")))));
    var routing = new AlertRouting(root, Set.of("none"), Labels.of("site", "eu"), List.of());
    var rule =
        new RuleSpec.Alerting(
            "A",
            expression,
            Duration.ZERO,
            Duration.ZERO,
            new TreeMap<>(labels),
            new TreeMap<>(Map.of("summary", summary)),
            1);
    var recording = new RuleSpec.Recording("job:new", "sum(used)", new TreeMap<>(), 2);
    return new RuleChecker(this, Optional.of(routing), List.of(recording, rule))
        .check(rule).stream()
            .map(each -> each.severity() + " " + each.code() + ": " + each.cause().text())
            .collect(Collectors.joining("\n"));
  }

  private String check(String expression, String summary) {
    return check(expression, Map.of("severity", "page"), summary);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "used / size > 0.9",
        "used > size",
        "90 < used",
        "used > 90 and size > 1000",
        "used > 90 unless on(host) info == 0",
        "used * on(host) group_left(team) info > 90",
        "rate(requests_total[2m]) > 5",
        "rate(restarted[1m]) > 5",
        "deriv(load[5m]) > 1",
        "absent(used)",
        "absent_over_time(used[5m])",
        "job:new > 1",
        "ALERTS{alertname='X'}",
        "vector(1)",
        "time() < 0 + sum(used)",
        "max_over_time((used > 90)[10m:1m])",
        "count(used > 90) / count(used) > 0.5",
        "(-(used - size) > bool 1) == 1",
        "(used > 90) * on(host) group_left(__name__) max by (host) (info)",
        "(used > 90) * on(host) group_left(state) (phase == 1)",
        "(phase{state=~'.+'} > 0) * on(host) used > 90",
        "(phase{state=~'failed|lost'} == 1) * on(host) used",
        "(used > 90) * on(job) group_left topk by (job) (1, size)",
        "workers_total > 5"
      })
  void aSoundRulePasses(String expression) {
    assertThat(check(expression, "")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          usd > 1 | error series-missing | matched none in the last 2w
          used{job="nod"} > 1 | error label-mismatch | (only "node")
          gone > 1 | error series-stopped | from 2026-01-05T02:40:00Z
          used > 90 and usd | error series-missing | the selector usd
          used > 90 or usd > 1 | warning series-missing | the selector usd
          used > 90 unless usd | warning series-missing | the selector usd
          absent(usd) | warning series-missing | the selector usd
          rate(used[5m]) > 1 | error rate-of-gauge | used is a gauge
          increase(load[5m]) > 1 | error rate-of-gauge | load rises and falls
          rate(requests_total[1m]) > 1 | error window-too-short | every 1m; use at least 4m
          rate(requests_total[30s]) > 1 | error window-too-short | needs two samples
          max_over_time(requests_total[30s]) > 1 | error window-too-short | is often empty
          sparse > 1 | warning window-too-short | the default lookback
          clamp(used, 2, 1) > 0 | warning no-result | has no result
          rate(requests_total[90s]) > 1 | error window-too-short | needs two samples
          (used > 90) * on(job) group_left sum(info) | error join-mismatch | sum(info) lacks the label job
          used > 90 and info | error join-mismatch | used > 90 lacks the label team
          used * on(host) group_left(owner) info > 90 | error join-mismatch | owner, which group_left copies
          used * on(host, rack) info > 90 | warning join-mismatch | the label rack
          histogram_quantile(0.9, used) > 1 | error label-mismatch | lacks the label le
          used / on(job) size > 0.9 | error rule-failed | found duplicate series
          (used > 90) * on(job) size | warning duplicate-match | size can have 2 series for {job="node"}
          (used > 90) * on(job) sum by (job) (size) | warning duplicate-match | add group_left
          (used > 90) * on(job) group_right size | warning duplicate-match | used > 90 can have 2
          used * ignoring(host) group_left() (size > 900) | warning duplicate-match | aggregate them
          restarted > 100 | warning counter-without-rate | restarted is a counter
          count(used > 90) == 0 | warning never-true | use absent
          """)
  void aFaultIsFoundOnce(String expression, String finding, String text) {
    assertThat(check(expression, "")).startsWith(finding).contains(text).hasLineCount(1);
  }

  @Test
  void aTemplateNeedsItsLabelsEvenWhileTheConditionIsFalse() {
    for (String template :
        List.of(
            "{{ $labels.host }}", "{{ .Labels.host }}", "{{ index $labels \"host\" | toUpper }}")) {
      assertThat(check("sum by (job) (used) > 900", template))
          .isEqualTo(
              "error template-label-missing: the annotation summary uses the label"
                  + " host, which the result lacks (it has job)");
      assertThat(check("used > 900", template)).isEmpty();
    }
    assertThat(check("absent(used{job='node'})", "{{ $labels.job }} {{ $labels.host }}"))
        .contains("the label host")
        .hasLineCount(1);
  }

  @Test
  void aTemplateMayTestForALabel() {
    assertThat(
            check(
                "used > 900",
                "{{ if $labels.rack }}{{ $labels.rack }}{{ end }} {{ or"
                    + " $labels.zone \"-\" }} {{ range query \"x\" }}{{ .Labels.x"
                    + " }}{{ end }} $labels.y"))
        .isEmpty();
  }

  @Test
  void alertsThatReachNoIntegrationAreFound() {
    Map<String, String> typo = Map.of("severity", "paeg");
    assertThat(check("sum(used) > 900", typo, ""))
        .startsWith("error no-integrations: its alerts reach no integration")
        .contains("only to none");
    assertThat(check("used > 900", typo, ""))
        .startsWith("warning no-integrations: 1 of its 2 possible alerts");
    assertThat(check("used{host='a'} > 900", typo, "")).isEmpty();
  }

  @Test
  void anAlertThatIsNotForPeopleMayGoNowhere() {
    assertThat(check("vector(1)", Map.of(), ""))
        .startsWith("warning no-integrations")
        .hasLineCount(1);
    assertThat(check("sum(used) > 900", Map.of("severity", "none"), ""))
        .startsWith("warning no-integrations");
  }

  @Test
  void unknownLabelsMayReachAnyRoute() {
    assertThat(
            check(
                "sum(used) > 900", Map.of("severity", "{{ if gt $value 999.0 }}page{{ end }}"), ""))
        .isEmpty();
    assertThat(check("job:new > 1", Map.of("severity", "paeg"), "")).isEmpty();
    assertThat(check("job:new > 1", Map.of("severity", "paeg", "host", "b"), ""))
        .startsWith("error no-integrations");
  }

  @ParameterizedTest
  @ValueSource(strings = {"used[5m]", "(used > 1)[5m:]", "'text'"})
  void aResultThatNoRuleCanHaveIsAnError(String expression) {
    assertThat(check(expression, "")).startsWith("error").contains("every evaluation fails");
  }
}
