package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.labels.Labels;
import tocsin.promql.value.StaleMarker;
import tocsin.replica.Stamp;
import tocsin.replica.Versioned;
import tocsin.rules.TestCluster.Member;
import tocsin.rules.replicated.GroupAssignment;
import tocsin.rules.replicated.GroupAssignmentSchema;

/// Ownership among three members with different definitions and samples.
class OwnershipTest {
  private static final int GROUPS = 9;
  private static final String FILE = "/etc/rules.yml";
  private static final String NEW_RULE = ", {alert: New, expr: up}";

  private final TestCluster cluster = new TestCluster();
  private final Member a = cluster.start("a");
  private final Member b = cluster.start("b");
  private final Member c = cluster.start("c");

  private static String rules(String prefix, String extra) {
    return IntStream.range(0, GROUPS)
        .mapToObj(i ->
            "- {name: %s%d, labels: {g: '%d'}, rules: [{record: r%d, expr: up}, {alert: Now, expr: up}, {alert: Later, expr: 'max_over_time(up[1h])', for: 1h}%s]}\n"
                .formatted(prefix, i, i, i, extra))
        .collect(Collectors.joining("", "groups:\n", ""));
  }

  private Map<Labels, AlertState> run() {
    cluster.scrape(Labels.of("__name__", "up"), _ -> 1, second -> second);
    List.of(a, b, c).forEach(member -> member.load(FILE, rules("g", "")));
    cluster.pass(60);
    assertThat(a.owners()).contains("a", "b", "c");
    assertThat(a.alerts()).hasSize(2 * GROUPS);
    return a.alerts();
  }

  @Test
  void aMemberWithAnOlderFileOwnsNothingAndIsReported() {
    run();
    List.of(a, c).forEach(member -> member.load(FILE, rules("g", NEW_RULE)));
    cluster.pass(16);
    assertThat(a.alerts()).hasSize(3 * GROUPS);
    assertThat(b.owners()).containsOnly("a", "c");
    assertThat(b.metric("tocsin_cluster_config_mismatch_peers")).isEqualTo(2);
    assertThat(cluster.await(a.manager.members()))
        .extracting(member -> member.outdatedGroups().size())
        .containsExactly(0, GROUPS, 0);
    b.load(FILE, rules("g", NEW_RULE));
    cluster.pass(16);
    assertThat(b.owners()).contains("b");
    assertThat(b.metric("tocsin_cluster_config_mismatch_peers")).isZero();
  }

  @Test
  void restartingDoesNotMakeAnOlderFileCurrent() {
    run();
    a.load(FILE, rules("g", "").replace("for: 1h", "for: 2h"));
    cluster.pass(16);
    b.kill();
    cluster.start("b").load(FILE, rules("g", ""));
    cluster.start("d").load(FILE, rules("g", ""));
    cluster.pass(30);
    assertThat(c.owners()).containsOnly("a");
  }

  @Test
  void aNewGroupLosesNoEvaluationIfItsOwnerDiesBeforeTheFirst() {
    cluster.scrape(Labels.of("__name__", "up"), _ -> 1, second -> second);
    cluster.pass(60);
    Instant loaded = cluster.loop.now();
    List.of(a, b, c).forEach(member -> member.load(FILE, rules("g", "")));
    cluster.pass(1);
    c.kill();
    cluster.pass(60);

    assertThat(a.alerts().values())
        .hasSize(2 * GROUPS)
        .allSatisfy(state -> assertThat(state.activeAt()).isBefore(loaded.plusSeconds(15)));
  }

  /// A known limit: nothing records when a group was loaded until it has been evaluated.
  @Test
  void aNewGroupBeginsAgainIfItsMemberRestartsBeforeTheFirstEvaluation() {
    cluster.scrape(Labels.of("__name__", "up"), _ -> 1, second -> second);
    a.load(FILE, rules("g", ""));
    List.of(a, b, c).forEach(Member::kill);
    cluster.pass(30);
    Instant restarted = cluster.loop.now();
    Member again = cluster.start("a");
    again.load(FILE, rules("g", ""));
    cluster.pass(60);

    assertThat(again.alerts().values())
        .hasSize(2 * GROUPS)
        .allSatisfy(state -> assertThat(state.activeAt()).isAfter(restarted));
  }

  @Test
  void aNewOwnerResendsWhatFiredJustBeforeTheCrash() {
    run();
    List.of(a, b, c).forEach(member -> member.load(FILE, rules("g", NEW_RULE)));
    while (a.alerts().size() < 3 * GROUPS) {
      cluster.pass(1);
    }
    List.of(a, b, c).forEach(Member::kill);
    cluster.sent.clear();
    cluster.start("a").load(FILE, rules("g", NEW_RULE));
    cluster.pass(20);
    assertThat(cluster.sent)
        .filteredOn(alert -> alert.labels().get("alertname").equals("New"))
        .extracting(alert -> alert.labels().get("g"))
        .containsOnly(IntStream.range(0, GROUPS).mapToObj(String::valueOf).toArray(String[]::new));
  }

  @Test
  void everyMemberShowsHowLongTheOwnerTook() {
    cluster.pace = () -> Duration.ofMillis(7);
    run();
    cluster.pass(30);
    for (Member member : List.of(a, b, c)) {
      assertThat(member.groups())
          .extracting(RuleGroupView::lastDuration)
          .allMatch(took -> took.toMillis() >= 14);
    }
  }

  @Test
  void oneMemberCannotRemoveARule() {
    run();
    List.of(a, b, c).forEach(member -> member.load(FILE, rules("g", NEW_RULE)));
    cluster.pass(16);
    b.load(FILE, rules("g", ""));
    cluster.pass(16);
    assertThat(b.owners()).containsOnly("a", "c");
  }

  @Test
  void aDifferentRoutingFileIsReported() {
    run();
    b.manager.routingLoaded(7);
    cluster.pass(2);
    assertThat(a.metric("tocsin_cluster_config_mismatch_peers")).isOne();
  }

  @Test
  void aMemberOwnsAndRecordsOnlyWhatItsSamplesCover() {
    Map<Labels, AlertState> before = run();
    b.written.clear();
    for (long coverage :
        List.of(SampleCoverage.NONE, cluster.loop.now().minusSeconds(1800).toEpochMilli())) {
      b.coverage = coverage;
      cluster.pass(60);
      assertThat(a.owners()).containsOnly("a", "c");
      assertThat(b.written).isEmpty();
    }
    b.coverage = cluster.loop.now().minusSeconds(7200).toEpochMilli();
    cluster.pass(30);
    assertThat(a.owners()).contains("b");
    assertThat(b.alerts()).isEqualTo(before);
  }

  @Test
  void membersThatAllRefuseSeriesGoOnEvaluatingWithoutAPause() {
    run();
    List<String> owners = a.owners();
    List.of(a, b, c).forEach(member -> member.coverage = SampleCoverage.OVER_CAPACITY);
    cluster.pass(2);
    assertThat(
            Stream.of(a, b, c)
                .mapToDouble(member -> member.metric("tocsin_rule_group_degraded"))
                .sum())
        .isEqualTo(owners.size());
  }

  @Test
  void theMostCompleteMemberEvaluatesWhenNoneQualifies() {
    run();
    a.coverage = SampleCoverage.NONE;
    b.coverage = cluster.loop.now().toEpochMilli();
    c.coverage = b.coverage - 1;
    cluster.pass(60);
    assertThat(c.metric("tocsin_rule_group_degraded")).isEqualTo(GROUPS);
    assertThat(a.groups())
        .allSatisfy(group -> assertThat(group.ticks().getFirst().member()).isEqualTo("c"));
  }

  @ParameterizedTest
  @CsvSource({
    "/etc/renamed.yml, g, false, false",
    "/etc/rules.yml, renamed, false, false",
    "/etc/renamed.yml, renamed, true, false",
    "/other/rules.yml, g, true, false",
    "/etc/renamed.yml, renamed, false, true",
    "/etc/renamed.yml, g, true, true"
  })
  void aRollingRenameKeepsAlertsAndTimers(
      String file, String prefix, boolean restart, boolean edited) {
    Map<Labels, AlertState> before = run();
    Set<String> events = cluster.events();
    for (Member old : List.of(a, b, c)) {
      if (restart) {
        old.kill();
        cluster.pass(20);
      }
      Member member = restart ? cluster.start(old.self()) : old;
      member.load(file, rules(prefix, edited ? ", {record: extra, expr: up}" : ""));
      cluster.sent.clear();
      cluster.pass(120);
      assertThat(member.alerts()).isEqualTo(before);
      assertThat(cluster.events()).isEqualTo(events);
      assertThat(member.written).noneMatch(sample -> StaleMarker.is(sample.value()));
    }
  }

  @Test
  void aRenameAcrossARestartOfAllMembersKeepsTimers() {
    Map<Labels, AlertState> before = run();
    List.of(a, b, c).forEach(Member::kill);
    cluster.pass(60);
    Member restarted = cluster.start("a").load("/new/name.yml", rules("renamed", ""));
    cluster.pass(60);
    assertThat(restarted.alerts()).isEqualTo(before);
  }

  @Test
  void membersWithDifferentDirectoriesShareGroups() {
    cluster.scrape(Labels.of("__name__", "up"), _ -> 1, second -> second);
    List.of(a, b, c).forEach(member -> member.load("/" + member.self() + FILE, rules("g", "")));
    cluster.pass(60);
    Map<Labels, AlertState> before = a.alerts();
    assertThat(a.owners()).contains("a", "b", "c").isEqualTo(b.owners());
    assertThat(a.metric("tocsin_cluster_config_mismatch_peers")).isZero();
    a.kill();
    cluster.pass(60);
    assertThat(b.alerts()).hasSize(2 * GROUPS).isEqualTo(before);
  }

  @Test
  void aNewOwnerRebuildsAlertStateThatNeverReachedIt() {
    cluster.network.delay("rule-state", Duration.ofDays(1));
    cluster.scrape(
        Labels.of("__name__", "up"),
        second -> second < 60 ? StaleMarker.VALUE : 1,
        second -> second);
    List.of(a, b).forEach(member -> member.load(FILE, rules("g", "")));
    cluster.pass(180);
    Map<Labels, AlertState> lost = a.alerts();
    assertThat(lost).isNotEmpty();
    a.kill();
    cluster.pass(30);
    assertThat(b.alerts()).containsAllEntriesOf(lost);
  }

  @ParameterizedTest
  @CsvSource({"a, b", "b, a"})
  void aMemberThatStartsBeforeItMeetsItsPeersResetsNoTimer(String first, String second) {
    Map<String, Member> members = Map.of("a", a, "b", b);
    cluster.network.cutOff(second, true);
    cluster.scrape(Labels.of("__name__", "up"), _ -> 1, time -> time);
    String rules = rules("g", ", {alert: Soon, expr: up, for: 90s}");
    members.get(first).load(FILE, rules);
    cluster.pass(120);
    Map<Labels, AlertState> before = members.get(first).alerts();
    before.keySet().removeIf(labels -> labels.get("alertname").equals("Now"));
    members.get(second).load(FILE, rules);
    cluster.pass(35);

    cluster.network.cutOff(second, false);
    cluster.pass(30);

    assertThat(before).hasSize(2 * GROUPS);
    assertThat(a.alerts()).containsAllEntriesOf(before);
    assertThat(b.alerts()).containsAllEntriesOf(before);
  }

  @Test
  void theFirstEvaluationWaitsForTheStateOfPeersForALimitedTime() {
    String rules =
        "groups: [{name: g, interval: 1s, rules: [{alert: A, expr: vector(1), for: 1h}]}]";
    a.load(FILE, rules);
    a.informed = false;
    cluster.pass(14);
    assertThat(a.alerts()).isEmpty();
    cluster.pass(4);
    assertThat(a.alerts()).hasSize(1);
  }

  @Test
  void onlyTheFirstEvaluationWaitsForTheStateOfPeers() {
    a.informed = false;
    a.load(
        FILE,
        "groups: [{name: g, interval: 1s, rules: [{record: r, expr: vector(1)}, {alert: A,"
            + " expr: vector(1)}]}]");
    cluster.pass(3);
    assertThat(a.alerts()).isEmpty();
    a.informed = true;
    cluster.pass(2);
    assertThat(a.alerts()).hasSize(1);
    a.informed = false;
    a.written.clear();
    cluster.pass(3);
    assertThat(a.written)
        .filteredOn(sample -> sample.labels().get("__name__").equals("ALERTS"))
        .hasSize(3);
  }

  @Test
  void aTimerThatRestartedWhileItsOwnerWasDownStaysRestarted() {
    cluster.scrape(
        Labels.of("__name__", "up"),
        second -> second >= 90 && second < 120 ? 0 : 1,
        second -> second);
    String rules = "groups: [{name: g, rules: [{alert: Up, expr: up > 0, for: 1h}]}]";
    a.load(FILE, rules);
    cluster.pass(60);
    b.load(FILE, rules);
    a.kill();
    cluster.pass(90);
    Map<Labels, AlertState> restarted = b.alerts();

    Member back = cluster.start("a").load(FILE, rules);
    cluster.pass(30);

    assertThat(back.alerts()).hasSize(1).isEqualTo(restarted).isEqualTo(b.alerts());
  }

  @Test
  void aMemberHandsItsGroupsOverWhenItStops() {
    run();
    cluster.await(a.manager.drain());
    cluster.pass(1);
    assertThat(b.owners()).containsOnly("b", "c");
  }

  @Test
  void mergingAssignmentsIsCommutativeAssociativeAndIdempotent() {
    var schema = GroupAssignmentSchema.MAP;
    var random = new Random(1);
    Supplier<Versioned<GroupAssignment>> any =
        () ->
            new Versioned<>(
                new GroupAssignment(
                    "m" + random.nextInt(2),
                    random.nextInt(3),
                    random.nextBoolean(),
                    Instant.EPOCH),
                new Stamp(random.nextInt(2), "m"));
    for (int i = 0; i < 500; i++) {
      var x = any.get();
      var y = any.get();
      var z = any.get();
      assertThat(schema.merge(x, x)).isEqualTo(x);
      assertThat(schema.merge(x, y)).isEqualTo(schema.merge(y, x));
      assertThat(schema.merge(schema.merge(x, y), z))
          .isEqualTo(schema.merge(x, schema.merge(y, z)));
      assertThat(schema.merge(x, y).value().epoch())
          .isEqualTo(Math.max(x.value().epoch(), y.value().epoch()));
    }
  }
}
