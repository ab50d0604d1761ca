package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.replica.Replication;
import tocsin.rules.RuleGroupMark.Kind;
import tocsin.rules.RuleGroupMark.Tick;
import tocsin.rules.SampleSink.Refused;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.schedule.RuleManager;
import tocsin.testkit.PeerNetwork;
import tocsin.testkit.SimLoop;
import tocsin.yaml.Problems;

/// The distribution of groups as members join and leave, in virtual time.
class PlacementTest {
  private static final Duration INTERVAL = Duration.ofSeconds(30);
  private static final int GROUPS = 24;

  private final SimLoop loop = new SimLoop();
  private final PeerNetwork network = new PeerNetwork(loop, Duration.ofMillis(5));
  private final Map<String, RuleManager> managers = new HashMap<>();
  private final List<Evaluation> evaluations = new ArrayList<>();
  private final Set<SampleSink.Sample> written = new HashSet<>();
  private boolean shared = true;

  /// An expression that was evaluated.
  private record Evaluation(String member, String expression, Instant at) {}

  /// One member's storage. Each evaluation takes a second.
  private final class Own implements Expressions, SampleSink {
    private final String member;

    private Own(String member) {
      this.member = member;
    }

    @Override
    public Expression compile(String text) {
      return new Expression() {
        @Override
        public String canonical() {
          return text;
        }

        @Override
        public List<Sample> evaluate(long atMillis) {
          evaluations.add(new Evaluation(member, text, Instant.ofEpochMilli(atMillis)));
          return List.of(new Sample(Labels.of("instance", "n1"), atMillis, 1));
        }
      };
    }

    @Override
    public List<Refused> append(List<Sample> samples) {
      written.addAll(samples);
      return List.of();
    }

    @Override
    public boolean isShared() {
      return shared;
    }
  }

  private GroupOwnership seenBy(String member) {
    return new GroupOwnership() {
      @Override
      public String self() {
        return member;
      }

      @Override
      public List<String> order(String group) {
        Comparator<String> byHash = Comparator.comparingInt(each -> (each + group).hashCode());
        return network.seenBy(member).stream().sorted(byHash).toList();
      }

      @Override
      public void watch(Runnable listener) {
        network.watch(listener);
      }
    };
  }

  private void start(String member) {
    start(member, GROUPS);
  }

  /// A member whose files hold the first groups only.
  private void start(String member, int known) {
    Replication replication = network.start(member);
    var own = new Own(member);
    var dependencies =
        new RuleDependencies(
            loop,
            task -> loop.after(Duration.ofSeconds(1), task),
            replication,
            own,
            own,
            _ -> {},
            (text, _) -> text,
            seenBy(member),
            new RuleMetrics(new PrometheusRegistry()));
    var opened = RuleManager.open(dependencies, settings());
    loop.settle();
    RuleManager manager = opened.join();
    pass(Duration.ofMillis(20)); // replicated state arrives before the rules load
    var _ = manager.update(groups().subList(0, known));
    loop.settle();
    managers.put(member, manager);
  }

  private static RuleSettings settings() {
    return new RuleSettings(
        INTERVAL,
        Duration.ZERO,
        Duration.ofMinutes(1),
        "http://tocsin",
        Labels.EMPTY,
        RuleSettings.Operation.DEFAULT);
  }

  private static List<RuleGroupSpec> groups() {
    String yaml =
        IntStream.range(0, GROUPS)
            .mapToObj(i ->
                "- {name: g%d, rules: [{record: r%d, expr: e%d}, {alert: A, expr: a%d}]}"
                    .formatted(i, i, i, i))
            .collect(Collectors.joining("\n", "groups:\n", "\n"));
    var problems = new Problems();
    List<RuleGroupSpec> groups = RuleFile.read("r.yml", yaml, _ -> {}, problems);
    assertThat(problems.report()).isEmpty();
    return groups;
  }

  private void crash(String member) {
    network.crash(member);
    var _ = managers.remove(member).stop();
    loop.settle();
  }

  private void pass(Duration span) {
    loop.advance(span);
  }

  /// How many groups each member has evaluated since a time.
  private Map<String, Long> counted(Instant since) {
    return evaluations.stream()
        .filter(each -> each.at().isAfter(since) && each.expression().startsWith("e"))
        .map(each -> each.member() + " " + each.expression())
        .distinct()
        .collect(Collectors.groupingBy(each -> each.split(" ")[0], Collectors.counting()));
  }

  private List<RuleGroupView> views(String member) {
    var groups = managers.get(member).groups();
    loop.settle();
    return groups.join();
  }

  /// Every evaluation ran exactly once, except the two that a new owner repeats.
  private void assertEachOnce(Instant from) {
    Map<String, List<Instant>> slots =
        evaluations.stream()
            .filter(each -> !each.at().isBefore(from))
            .collect(
                Collectors.groupingBy(
                    Evaluation::expression,
                    Collectors.mapping(Evaluation::at, Collectors.toList())));
    assertThat(slots).hasSize(2 * GROUPS);
    slots.forEach((expression, at) -> {
      List<Instant> sorted = at.stream().distinct().sorted().toList();
      assertThat(at.size() - sorted.size()).as(expression).isLessThanOrEqualTo(6);
      Instant first = sorted.getFirst();
      List<Instant> expected =
          Stream.iterate(first, each -> each.plus(INTERVAL)).limit(sorted.size()).toList();
      assertThat(sorted).as(expression).isEqualTo(expected);
      assertThat(sorted.getLast()).isAfter(loop.now().minus(INTERVAL.multipliedBy(2)));
    });
  }

  @Test
  void sharedGroupsAreEvaluatedByTheirOwnersAlone() {
    start("a");
    start("b");
    start("c");
    Instant begin = loop.now();
    pass(Duration.ofMinutes(10));
    assertEachOnce(begin);
    assertThat(counted(begin).keySet()).containsExactlyInAnyOrder("a", "b", "c");
  }

  @Test
  void localGroupsAreRecordedByAllAndAlertedByOne() {
    shared = false;
    start("a");
    start("b");
    Instant begin = loop.now();
    pass(Duration.ofMinutes(5));
    assertThat(counted(begin)).isEqualTo(Map.of("a", (long) GROUPS, "b", (long) GROUPS));
    List<Evaluation> alerting =
        evaluations.stream().filter(each -> each.expression().startsWith("a")).toList();
    assertThat(alerting.stream().map(each -> each.expression() + each.at()))
        .doesNotHaveDuplicates();
  }

  @Test
  void aJoiningMemberGetsItsShareWithoutAMissedEvaluation() {
    start("a");
    Instant begin = loop.now();
    pass(Duration.ofMinutes(3));
    start("b");
    start("c");
    pass(Duration.ofMinutes(20));
    assertEachOnce(begin);
    Map<String, Long> now = counted(loop.now().minus(Duration.ofMinutes(2)));
    assertThat(now).hasSize(3);
    // Each group costs 2 s in 30 s, and the tolerance is 20% around the mean of eight groups.
    assertThat(now.values()).allSatisfy(count -> assertThat(count).isBetween(6L, 9L));
  }

  @Test
  void theGroupsOfADeadMemberFailOver() {
    start("a");
    start("b");
    start("c");
    Instant begin = loop.now();
    pass(Duration.ofMinutes(5));
    crash("b");
    pass(Duration.ofMinutes(5));
    start("b");
    pass(Duration.ofMinutes(10));
    Map<String, Long> atLast = counted(loop.now().minus(Duration.ofMinutes(2)));
    assertThat(atLast.keySet()).containsExactlyInAnyOrder("a", "b", "c");
    // The evaluation that b was running when it died may be repeated.
    Map<String, Set<Instant>> slots =
        evaluations.stream()
            .filter(each -> each.at().isAfter(begin))
            .collect(
                Collectors.groupingBy(
                    Evaluation::expression,
                    Collectors.mapping(Evaluation::at, Collectors.toSet())));
    slots.forEach((expression, at) -> assertNoGap(expression, at.stream().sorted().toList()));
    assertThat(views("c")).allSatisfy(PlacementTest::assertCompleteHistory);
  }

  private static void assertNoGap(String what, List<Instant> slots) {
    for (int i = 1; i < slots.size(); i++) {
      assertThat(slots.get(i)).as(what).isEqualTo(slots.get(i - 1).plus(INTERVAL));
    }
  }

  @Test
  void everyMemberReportsAllGroups() {
    start("a");
    start("b");
    pass(Duration.ofMinutes(5));
    assertThat(views("b"))
        .allSatisfy(group ->
            assertThat(group.rules()).allSatisfy(rule -> assertThat(rule.health()).isEqualTo("ok")))
        .allSatisfy(PlacementTest::assertCompleteHistory);
  }

  /// Every member runs the recording rules, and only the owner the alerting rules.
  @Test
  void everyMemberReportsAlertingRulesThatAPeerEvaluates() {
    shared = false;
    start("a");
    start("b");
    pass(Duration.ofMinutes(5));
    for (String member : List.of("a", "b")) {
      assertThat(views(member))
          .flatExtracting(RuleGroupView::rules)
          .allSatisfy(rule -> {
            assertThat(rule.health()).isEqualTo("ok");
            assertThat(rule.lastEvaluation().orElseThrow())
                .isAfter(loop.now().minus(INTERVAL.multipliedBy(2)));
          });
    }
  }

  private static void assertCompleteHistory(RuleGroupView group) {
    List<Tick> ticks = group.ticks();
    assertThat(ticks).isNotEmpty();
    assertNoGap(group.spec().name(), ticks.reversed().stream().map(Tick::slot).toList());
    assertThat(ticks)
        .allMatch(tick -> tick.kind() == Kind.IN_TIME || tick.kind() == Kind.CAUGHT_UP);
  }

  @Test
  void theSeriesOfAGroupThatMovesDoNotEnd() {
    start("a");
    pass(Duration.ofMinutes(3));
    start("b");
    pass(Duration.ofMinutes(10));
    assertThat(written).noneMatch(sample -> tocsin.promql.value.StaleMarker.is(sample.value()));
  }

  /// During a rolling change of rule files, one member lacks half of the groups.
  @Test
  void sharedGroupsStayWithTheMembersThatLoadedThem() {
    start("a");
    pass(Duration.ofMinutes(3));
    start("b", GROUPS / 2);
    Instant joined = loop.now();
    pass(Duration.ofMinutes(30));
    Map<String, Set<Instant>> slots =
        evaluations.stream()
            .collect(
                Collectors.groupingBy(
                    Evaluation::expression,
                    Collectors.mapping(Evaluation::at, Collectors.toSet())));
    assertThat(slots).hasSize(2 * GROUPS);
    slots.forEach((expression, at) -> {
      assertNoGap(expression, at.stream().sorted().toList());
      Instant newest = at.stream().max(Comparator.naturalOrder()).orElseThrow();
      assertThat(newest).as(expression).isAfter(loop.now().minus(INTERVAL.multipliedBy(2)));
    });
    assertThat(counted(joined)).containsOnlyKeys("a", "b");
  }

  /// Two members have failed to load the new files.
  @Test
  void localGroupsStayWithTheMembersThatLoadedThem() {
    shared = false;
    start("a");
    start("b", 0);
    start("c", 0);
    pass(Duration.ofMinutes(5));
    Instant late = loop.now().minus(INTERVAL.multipliedBy(2));
    assertThat(
            evaluations.stream()
                .filter(each -> each.at().isAfter(late))
                .map(Evaluation::expression)
                .filter(each -> each.startsWith("a"))
                .distinct())
        .hasSize(GROUPS);
  }
}
