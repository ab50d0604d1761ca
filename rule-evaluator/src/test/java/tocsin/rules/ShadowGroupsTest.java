package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.yaml.Problems;

/// Groups that are evaluated without notifying, and then go live.
class ShadowGroupsTest {
  private static final Labels NODE = Labels.of("__name__", "up", "instance", "a");
  private static final String DOWN =
      """
      groups:
        - name: g
          rules:
            - {alert: Down, expr: up == 0, for: %s}
            - {record: 'up:copy', expr: up}
      """;

  private final TestCluster cluster = new TestCluster();

  private static List<RuleGroupSpec> groups(String holdFor) {
    return RuleFile.read("rules.yml", DOWN.formatted(holdFor), _ -> {}, new Problems());
  }

  private void load(TestCluster.Member member, String holdFor, boolean shadow) {
    var settings =
        new RuleSettings(
            Duration.ofSeconds(15),
            Duration.ZERO,
            Duration.ofMinutes(1),
            "http://tocsin",
            Labels.EMPTY,
            cluster.operation);
    cluster.await(member.manager.update(groups(holdFor), settings, _ -> shadow));
  }

  private static AlertState state(TestCluster.Member member) {
    assertThat(member.alerts()).hasSize(1);
    return member.alerts().values().iterator().next();
  }

  @Test
  void aFiringAlertIsSentWithItsOriginalStartAtTheFirstLiveEvaluation() {
    TestCluster.Member member = cluster.start("a");
    cluster.scrape(NODE, _ -> 0, second -> second);
    load(member, "1m", true);
    cluster.pass(100);
    assertThat(member.groups().getFirst().shadow()).isTrue();
    var firing = (AlertState.Firing) state(member);
    assertThat(cluster.sent).isEmpty();

    load(member, "1m", false);
    cluster.pass(16);
    assertThat(cluster.sent).extracting(Alert::startsAt).containsExactly(firing.firedAt());
  }

  @Test
  void anIncidentThatEndedInShadowModeIsNeverSentEvenAfterARewind() {
    TestCluster.Member member = cluster.start("a");
    cluster.scrape(NODE, second -> second < 150 ? 0 : 1, second -> second);
    cluster.scrape(NODE.with("instance", "late"), _ -> 1, second -> Math.max(second, 300));
    load(member, "1m", true);
    cluster.pass(120);
    assertThat(state(member)).isInstanceOf(AlertState.Firing.class);
    cluster.pass(80);
    load(member, "1m", false);
    cluster.pass(600);
    assertThat(member.metric("tocsin_rule_rewinds")).isPositive();
    assertThat(cluster.sent).isEmpty();
  }

  @Test
  void anIncidentThatEndedInShadowModeForLackOfSamplesIsNotSentEither() {
    TestCluster.Member member = cluster.start("a");
    cluster.scrape(NODE, _ -> 0, second -> second < 100 ? second : 10_000);
    load(member, "1m", true);
    cluster.pass(120);
    assertThat(state(member)).isInstanceOf(AlertState.Firing.class);
    cluster.pass(320);

    load(member, "1m", false);
    cluster.pass(600);

    assertThat(cluster.sent).isEmpty();
  }

  @Test
  void aGroupIsLiveAsSoonAsOneMemberHasReloaded() {
    List<TestCluster.Member> members = Stream.of("a", "b", "c").map(cluster::start).toList();
    cluster.scrape(NODE, _ -> 0, second -> second);
    members.forEach(member -> load(member, "1m", true));
    cluster.pass(120);
    var firing = (AlertState.Firing) state(members.getFirst());
    TestCluster.Member other =
        members.stream()
            .filter(member -> !member.owners().contains(member.self()))
            .findFirst()
            .orElseThrow();

    load(other, "1m", false);
    cluster.pass(31);
    assertThat(cluster.sent)
        .isNotEmpty()
        .allMatch(alert -> alert.startsAt().equals(firing.firedAt()));
  }

  @Test
  void anInheritedTimerFiresOnTimeAndSurvivesARewind() {
    TestCluster.Member member = cluster.start("a");
    Instant activeAt = cluster.loop.now().minus(Duration.ofMinutes(57));
    cluster.scrape(NODE, _ -> 0, second -> second);
    cluster.scrape(NODE.with("instance", "late"), _ -> 1, second -> Math.max(second, 300));
    load(member, "1h", true);
    cluster.pass(40);
    inherit(member, state(member).activeAt(), activeAt);
    load(member, "1h", false);
    cluster.pass(600);
    assertThat(member.metric("tocsin_rule_rewinds")).isPositive();
    assertThat(state(member).activeAt()).isEqualTo(activeAt);
    assertThat(cluster.events()).hasSize(1);
    assertThat(cluster.sent.getFirst().startsAt())
        .isBetween(activeAt.plusSeconds(3600), activeAt.plusSeconds(3615));
  }

  @Test
  void anotherOccurrenceInheritsNothing() {
    TestCluster.Member member = cluster.start("a");
    cluster.scrape(NODE, _ -> 0, second -> second);
    load(member, "1h", false);
    cluster.pass(40);
    AlertState before = state(member);
    inherit(member, before.activeAt().minusSeconds(15), Instant.EPOCH);
    cluster.pass(40);
    assertThat(state(member)).isEqualTo(before);
  }

  private static void inherit(TestCluster.Member member, Instant pendingSince, Instant activeAt) {
    RuleGroupSpec group = groups("1h").getFirst();
    Labels alert = member.alerts().keySet().iterator().next();
    member.manager.inherit(
        List.of(
            new InheritedTimer(
                group.key(), group.rules().getFirst().identity(), alert, pendingSince, activeAt)));
  }

  @Test
  void resultsReachASharedStorageOnlyOnceTheGroupIsLive() {
    var world = new World();
    world.shared = true;
    world.result("up", NODE, 0);
    world.result("up == 0", NODE, 0);
    RuleSettings settings = RuleSettings.defaults("http://tocsin");
    var _ = world.manager.update(groups("1m"), settings, _ -> true);
    world.loop.advance(Duration.ofMinutes(5));
    assertThat(world.evaluated).isNotEmpty();
    assertThat(world.written).isEmpty();

    var _ = world.manager.update(groups("1m"), settings, _ -> false);
    world.loop.advance(Duration.ofSeconds(61));
    assertThat(world.written)
        .extracting(sample -> sample.labels().get("__name__"))
        .contains("up:copy", "ALERTS");
    assertThat(world.alerts).hasSize(1);
  }
}
