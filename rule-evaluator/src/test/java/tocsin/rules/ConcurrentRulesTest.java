package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tocsin.labels.Scope;
import tocsin.quota.Limit;
import tocsin.quota.Limits;
import tocsin.quota.Quotas;
import tocsin.yaml.Problems;

/// The team `shop` may run two rules at once, and `bank` any number.
class ConcurrentRulesTest {
  private static final int GROUPS = 12;

  private final TestCluster cluster = new TestCluster();
  private final TestCluster.Member member = cluster.start("a");
  private final List<String> reached = new ArrayList<>();

  @BeforeEach
  void limit() {
    member.manager.limit(
        new Quotas() {
          @Override
          public String label() {
            return "team";
          }

          @Override
          public Limits limitsOf(String team) {
            return team.equals("shop")
                ? new Limits(Map.of(Limit.CONCURRENT_RULES, 2L))
                : Limits.NONE;
          }

          @Override
          public void reached(String team, Limit limit) {
            reached.add(team + " " + limit.key());
          }
        });
  }

  @Test
  void slowRulesOfOneTeamWaitForEachOtherAndAllGetTheirTurn() {
    cluster.pace = () -> Duration.ofSeconds(10);
    load(Stream.concat(groups("shop"), groups("bank")));
    var most = new HashMap<String, Long>();
    for (int second = 0; second < 300; second++) {
      cluster.pass(1);
      running().forEach((team, count) -> most.merge(team, count, Math::max));
    }

    assertThat(most.get("shop")).isEqualTo(2);
    assertThat(most.get("bank")).isGreaterThan(2);
    assertThat(reached).containsOnly("shop max_concurrent_rules");
    assertThat(member.written.stream().map(SampleSink.Sample::labels).distinct())
        .hasSize(2 * GROUPS);
  }

  @Test
  void shortWaitsAreNotReported() {
    cluster.pace = () -> Duration.ofMillis(500);
    load(groups("shop"));
    cluster.pass(300);

    assertThat(member.written.stream().map(SampleSink.Sample::labels).distinct()).hasSize(GROUPS);
    assertThat(reached).isEmpty();
  }

  @Test
  void theQueueDrainsOnceTheRulesAreRemoved() {
    cluster.pace = () -> Duration.ofSeconds(10);
    load(groups("shop"));
    cluster.pass(120);

    var _ = member.manager.update(List.of());
    cluster.pass(10 * GROUPS / 2);

    assertThat(running()).isEmpty();
  }

  private Map<String, Long> running() {
    return cluster.await(member.manager.runningByTeam());
  }

  private void load(Stream<RuleGroupSpec> groups) {
    cluster.await(member.manager.update(groups.toList()));
  }

  private static Stream<RuleGroupSpec> groups(String team) {
    return IntStream.range(0, GROUPS)
        .mapToObj("groups: [{name: g%1$d, rules: [{record: r%1$d, expr: vector(1)}]}]"::formatted)
        .map(text -> RuleFile.read(team + ".yml", text, _ -> {}, new Problems()).getFirst())
        .map(group -> group.confinedTo(Scope.of("team", team)));
  }
}
