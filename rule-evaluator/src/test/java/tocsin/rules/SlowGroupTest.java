package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.promql.value.StaleMarker;

/// Groups whose evaluations take longer than their interval, or overlap reloads.
class SlowGroupTest {
  private final TestCluster cluster = new TestCluster();

  private static String group(String rules) {
    return "groups: [{name: g, rules: [" + rules + "]}]";
  }

  @ParameterizedTest
  @CsvSource({"50, 4", "50, 20", "1, 200"})
  void membersDoNotTakeASlowGroupFromEachOther(int rules, int secondsEach) {
    cluster.pace = () -> Duration.ofSeconds(secondsEach);
    String file =
        group(
            IntStream.range(0, rules)
                .mapToObj("{alert: A%d, expr: vector(1)}"::formatted)
                .collect(Collectors.joining(",")));
    List<TestCluster.Member> members = Stream.of("a", "b", "c").map(cluster::start).toList();
    members.forEach(member -> member.load("rules.yml", file));
    cluster.pass(3600);
    assertThat(cluster.pager.pages()).hasSize(rules).allMatch(page -> page.end.equals(Instant.MAX));
    double takeovers =
        members.stream()
            .mapToDouble(member -> member.metric("tocsin_rule_groups_taken_over"))
            .sum();
    assertThat(takeovers).isLessThanOrEqualTo(rules == 1 ? 3 : 0);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{record: kept, expr: vector(2)}",
        "{record: kept, expr: vector(2)}|{record: kept, expr: vector(3)}",
        "{record: kept, expr: vector(2)}|{record: kept, expr: vector(3)}|{record: kept,"
            + " expr: vector(1)}",
        "|{record: kept, expr: vector(3)}"
      })
  void anyNumberOfReloadsDuringOneEvaluationEndAsOneDoes(String reloads) {
    TestCluster.Member member = cluster.start("a");
    member.load(
        "rules.yml", group("{record: kept, expr: vector(1)}, {record: removed, expr: vector(1)}"));
    cluster.pass(60);
    cluster.pace = () -> Duration.ofSeconds(20);
    cluster.pass(15);
    for (String rules : reloads.split("\\|")) {
      member.load("rules.yml", rules.isEmpty() ? "groups: []" : group(rules));
    }
    cluster.pace = () -> Duration.ZERO;
    cluster.pass(120);
    assertThat(member.written)
        .filteredOn(sample -> StaleMarker.is(sample.value()))
        .extracting(sample -> sample.labels().get("__name__"))
        .containsExactly("removed");
    assertThat(member.metric("prometheus_rule_group_interval_seconds")).isEqualTo(15);
  }
}
