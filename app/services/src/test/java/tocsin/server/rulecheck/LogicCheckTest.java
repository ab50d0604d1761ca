package tocsin.server.rulecheck;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleSpec;
import tocsin.yaml.Problems;

/// Mistakes are found without samples, and the idioms that resemble them pass.
final class LogicCheckTest {
  private final LogicCheck check =
      new LogicCheck(
          List.of(
              recording("job:requests:sum", "sum by (job) (requests_total)"),
              recording("disk:used:ratio", "disk_used / disk_size"),
              recording("disk:full", "disk_used > 90"),
              recording("maintenance:on", "vector(0)"),
              recording("loop:a", "loop:a + 1")),
          _ -> Set.of());

  private static RuleSpec recording(String name, String expression) {
    return new RuleSpec.Recording(name, expression, new TreeMap<>(), 1);
  }

  private static RuleSpec alert(String name, String expression, String label) {
    return new RuleSpec.Alerting(
        name,
        expression,
        Duration.ofMinutes(5),
        Duration.ZERO,
        new TreeMap<>(Map.of("level", label)),
        new TreeMap<>(Map.of("summary", "{{ $value }}")),
        1);
  }

  private List<String> findings(RuleSpec rule) {
    return check.check(rule).stream()
        .map(each -> each.code() + ": " + each.cause().text())
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          count(up{job="a"} == 1) == 0 | never-true | is at least 1; it has no result
          1 > count by (job) (x) | never-true | use absent
          sum(count by (job) (x)) <= 0 | never-true | is at least 1
          count_over_time(x[5m]) == 0 | never-true | use absent_over_time
          x > 1 or count(x) == 0 | never-true | count(x) == 0 is never true
          absent(up{job="a"}) == 0 | never-true | is always 1
          absent_over_time(x[5m]) != 1 | never-true | leave out the comparison
          absent(sum(x) or vector(0)) | never-true | always has a result
          rate(x[5m]) < 0 | never-true | is at least 0
          up > 1 | never-true | between 0 and 1
          x > 1 and on() hour() > 24 | never-true | between 0 and 23
          x > 90 and x < 10 | never-true | no value meets both
          (x > bool 5) > 1 | never-true | between 0 and 1
          sum(rate(r{code="500"}[5m])) / sum(rate(r[5m])) > 5 | never-true | multiply it by 100
          rate(errors_total[5m]) / rate(requests_total[5m]) > 5 | never-true | between 0 and 1
          c{state="busy"} / ignoring(state) sum without(state) (c) > 80 | never-true | between 0 and 1
          1 - MemAvailable_bytes / MemTotal_bytes > 90 | never-true | between 0 and 1
          100 * (hits / (hits + misses)) > 100 | never-true | between 0 and 100
          jobs{state="a"} + jobs{state="b"} > 100 | never-true | the label state
          jobs{state="a"} > 0 and jobs{state!="a"} == 0 | never-true | ignoring, on or sum
          sum by (c) (rate(r{c="500"}[5m])) / sum by (c) (rate(r{c=~"2.."}[5m])) > 1 | never-true | the label c
          histogram_quantile(0.9, sum by (job) (rate(t_bucket[5m]))) > 1 | never-true | drops the label le
          disk_used / disk_size > 90 | never-true | multiply it by 100
          count(up == 0) / count(up) > 50 | never-true | between 0 and 1
          disk:used:ratio > 90 | never-true | between 0 and 1
          x > bool 5 | always-fires | remove bool
          sum(x{mode="a"} == bool 0) | always-fires | remove bool
          x > 5 or vector(0) | always-fires | all the time: or vector(0)
          sum(x > 5) or on() vector(0) | always-fires | all the time: or vector(0)
          (sum by (job) (x) or vector(0)) == 0 | always-fires | their labels differ
          (rate(x[5m]) or vector(0)) * 60 < 1 | always-fires | their labels differ
          up{job="a"} | always-fires | add a threshold
          rate(r{code="500"}[5m]) | always-fires | add a threshold
          x > 1 or y | always-fires | add a threshold
          disk:used:ratio | always-fires | add a threshold
          rate(x[5m]) >= 0 | always-fires | is always true
          disk_free / disk_size < 10 | always-fires | between 0 and 1
          errors_total > 100 | counter-without-rate | errors_total is a counter
          10 <= sum by (job) (errors_total) | counter-without-rate | use rate or increase
          errors_total / requests_total > 0.1 | counter-without-rate | errors_total
          rate(sum(x)[5m:]) > 1 | rate-of-sum | sum(x) adds up series
          increase(job:requests:sum[5m]) > 1 | rate-of-sum | apply increase before
          """)
  void aMistakeIsFoundOnce(String expression, String code, String text) {
    assertThat(findings(alert("A", expression, "")))
        .singleElement()
        .asString()
        .startsWith(code)
        .contains(text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "vector(1)",
        "vector(1) > 0",
        "x > 1 and on() vector(0) == 1",
        "absent(up) == 1",
        "count(x) > 0",
        "count(up == 0)",
        "count(x) < 2",
        "(count(x) or vector(0)) == 0",
        "(x or on() vector(0)) == 0",
        "(job:requests:sum or vector(0)) == 0",
        "(x or vector(0)) > 5",
        "sum(x or vector(0)) < 1",
        "sum(up == bool 1) == 0",
        "sum(up) > 1",
        "x unless y",
        "x and y",
        "x > 10 and x < 90",
        "x > 90 and on(job) x < 10",
        "ALERTS{severity='info'}",
        "node_taint{key='unreachable'} * on(node) group_left node_info",
        "disk:full",
        "maintenance:on == 1",
        "loop:a > 1",
        "deriv(x[5m]) < 0",
        "x != NaN",
        "load / cpus > 2",
        "vcpus_used / vcpus_total > 4",
        "100 * memory_used / memory_total > 150",
        "jobs{state='a'} + ignoring (state) jobs{state='b'} > 100",
        "jobs{state='a'} > 0 and on (queue) jobs{state='b'} == 0",
        "jobs{state='a'} > 1 or jobs{state='b'} > 1",
        "jobs{state='a'} > 1 and label_replace(jobs{state='b'}, 'state', 'a', '', '') > 1",
        "histogram_quantile(0.9, sum without (pod) (rate(t_bucket[5m]))) > 1",
        "histogram_quantile(0.9, sum(rate(native_seconds[5m]))) > 1",
        "disk_used / disk_size >= 1",
        "disk_used / disk_size * 100 > 90",
        "disk_used / disk_free > 9",
        "memory_used / memory_limit > 1.5",
        "rate(r[5m]) / rate(r[1d]) > 2",
        "sum(r) / sum(r offset 1d) > 2",
        "sum(r{a='1'}) / sum(r{a='2'}) > 2",
        "avg(r{a='1'}) / avg(r) > 2",
        "r / on(job) group_left avg by (job) (r) > 2",
        "sum by (a) (r) / on() group_left sum by (b) (r) > 2",
        "uncorrectable_errors_total > 0",
        "workers_total < 3",
        "errors_total - errors_total offset 5m > 10",
        "errors_total / errors_total offset 5m > 2",
        "rate(errors_total[5m]) > 1 and requests_total > 100",
        "sum(rate(x[5m])) > 1",
        "rate(max(x)[5m:]) > 1",
        "deriv(sum(x)[5m:]) > 1"
      })
  void aSoundRulePasses(String expression) {
    assertThat(findings(alert("A", expression, ""))).isEmpty();
  }

  @Test
  void aRecordingRuleAndAHeartbeatNeedNoCondition() {
    assertThat(findings(recording("r", "x > bool 1 or vector(0)"))).isEmpty();
    assertThat(findings(alert("Watchdog", "count(up)", ""))).isEmpty();
    assertThat(findings(recording("r", "rate(sum(x)[5m:])"))).hasSize(1);
  }

  @Test
  void aLabelMayDependOnTheValueButNotContainIt() {
    for (String label : List.of("{{ $value }}", "at {{- .Value | humanize }}")) {
      assertThat(findings(alert("A", "x > 5", label)))
          .singleElement()
          .asString()
          .contains("value-in-label: the label level", "for timer");
      assertThat(findings(alert("A", "x == 5", label))).isEmpty();
    }
    for (String label :
        List.of("{{ if gt $value 9.0 }}high{{ end }}", "{{ $labels.Value }} $value")) {
      assertThat(findings(alert("A", "x > 5", label))).isEmpty();
    }
  }

  @Test
  void theRulesThatMonitorTocsinPass() throws IOException {
    Path file = Path.of(System.getProperty("tocsin.root"), "deploy/monitoring/alerts.yml");
    List<RuleSpec> rules =
        RuleFile.read("alerts.yml", Files.readString(file), _ -> {}, new Problems()).stream()
            .flatMap(group -> group.rules().stream())
            .toList();
    assertThat(rules).isNotEmpty().allSatisfy(rule -> assertThat(findings(rule)).isEmpty());
  }
}
