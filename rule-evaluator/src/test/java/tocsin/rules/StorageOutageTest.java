package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alert.Alert;
import tocsin.labels.Labels;

class StorageOutageTest {
  private static final Labels NODE = Labels.of("instance", "a");
  private static final String RULES =
      "groups: [{name: g, rules: [{record: copy, expr: load}, {alert: High, expr: load}]}]";

  private final World world = new World();

  StorageOutageTest() {
    world.shared = true;
    world.result("load", NODE, 1);
    world.run(RULES);
    pass(60);
  }

  private void pass(int seconds) {
    world.loop.advance(Duration.ofSeconds(seconds));
  }

  private List<Long> recorded() {
    return world.written.stream()
        .filter(sample -> sample.labels().get(Labels.METRIC_NAME).equals("copy"))
        .map(SampleSink.Sample::timestampMillis)
        .toList();
  }

  @Test
  void theEvaluationsOfAnOutageRunAfterwardsInOrder() {
    world.storageIsDown = true;
    pass(600);
    assertThat(world.groups().getFirst().rules()).allMatch(rule -> rule.lastError().equals("503"));
    assertThat(world.alerts.getLast().endsAt()).isAfter(world.loop.now().plusSeconds(60));
    world.storageIsDown = false;
    pass(60);
    assertThat(recorded()).hasSize(24).isSorted().doesNotHaveDuplicates();
    assertThat(world.alerts).noneMatch(alert -> alert.isResolved(alert.updatedAt()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aWaitForIngestionNeverGoesBackInTime(boolean beginsWithARestart) {
    List<Instant> starts = world.alerts.stream().map(Alert::startsAt).distinct().toList();
    if (beginsWithARestart) {
      world.restart();
    }
    world.manager.awaitIngestion(_ -> Duration.ofSeconds(45));
    world.run(RULES);
    pass(300);
    assertThat(recorded()).isSorted();
    assertThat(world.loop.now().toEpochMilli() - recorded().getLast()).isBetween(45_000L, 75_000L);
    int points = (int) ((recorded().getLast() - recorded().getFirst()) / 30_000) + 1;
    assertCaughtUp(points);
    assertThat(world.alerts.stream().map(Alert::startsAt).distinct()).isEqualTo(starts);
  }

  @Test
  void anOutageThatEndsDuringAnEvaluationLosesNoPoint() {
    world.failingQueries = 1;
    pass(60);
    assertThat(recorded()).hasSize(4).isSorted().doesNotHaveDuplicates();
  }

  @Test
  void anErrorInTheQueryIsNotRepeated() {
    world.failures.put("load", "many-to-many matching");
    pass(600);
    world.failures.clear();
    pass(60);
    assertThat(recorded()).hasSize(4);
  }

  /// The storage returns without the samples of the outage.
  private void outage(int seconds) {
    world.catchUpWait = Duration.ofSeconds(90);
    world.storageIsDown = true;
    pass(seconds);
    world.storageIsDown = false;
    world.nothing("load");
  }

  private void assertCaughtUp(int points) {
    assertThat(recorded().stream().distinct()).hasSize(points).isSorted();
    assertThat(world.written).noneMatch(sample -> Double.isNaN(sample.value()));
    assertThat(world.alerts).noneMatch(alert -> alert.isResolved(alert.updatedAt()));
    assertThat(world.groups().getFirst().rules()).allMatch(rule -> rule.lastError().isEmpty());
  }

  @ParameterizedTest
  @ValueSource(strings = {"nothing", "restart", "reload"})
  void theCatchUpWaitsForTheSenders(String meanwhile) {
    outage(600);
    pass(15);
    switch (meanwhile) {
      case "restart" -> {
        world.restart();
        world.run(RULES);
      }
      case "reload" -> world.run(RULES.replace("name: g", "name: g, limit: 9"));
      default -> {}
    }
    pass(70);
    assertThat(world.groups().getFirst().rules())
        .allMatch(rule -> rule.lastError().contains("catch_up_wait"));
    assertThat(world.alerts.getLast().endsAt()).isAfter(world.loop.now().plusSeconds(60));

    world.result("load", NODE, 1);
    pass(35);
    assertCaughtUp(26);
  }

  @Test
  void aShortOutageHasAShortWait() {
    outage(30);
    world.catchUpWait = Duration.ofHours(1);
    pass(30);
    world.result("load", NODE, 1);
    pass(60);
    assertCaughtUp(6);
  }

  @Test
  void slownessBeforeAndDuringAnOutageDoesNotThinOutTheCatchUp() {
    world.delays.add(Duration.ofSeconds(10));
    pass(30);
    world.pace = Duration.ofSeconds(18);
    world.slow = true;
    outage(570);
    world.slow = false;
    world.result("load", NODE, 1);
    pass(120);
    assertCaughtUp(26);
  }

  @Test
  void anOutageWithinOneEvaluationIsCaughtUp() {
    world.catchUpWait = Duration.ofSeconds(90);
    world.delays.addAll(List.of(Duration.ofMinutes(2), Duration.ofMinutes(2)));
    world.failingQueries = 2;
    pass(150);
    world.nothing("load");
    pass(50);
    world.result("load", NODE, 1);
    pass(70);
    assertCaughtUp(11);
  }

  @Test
  void anOutageEndsAlthoughTheProbeIsAlwaysRefused() {
    world.failures.put("tocsin:storage_probe", "403");
    outage(60);
    world.result("load", NODE, 1);
    pass(120);
    assertCaughtUp(8);
  }

  @Test
  void aGroupCatchesUpAfterTheGroupThatRecordsItsInput() {
    world.run(
        "groups: [{name: g, rules: [{record: copy, expr: load}]}, {name: h, interval: 5s,"
            + " rules: [{alert: A, expr: copy}]}]");
    pass(60);
    outage(30);
    world.evaluated.clear();
    pass(120);

    assertThat(world.evaluated.getFirst()).startsWith("load");
    assertThat(world.evaluated).contains("copy 0");
  }

  /// A known limit. Fresh samples prove nothing: each queue of vmagent retries its own old block,
  /// while another has already delivered all newer ones.
  @Test
  void freshSamplesDoNotEndTheWait() {
    outage(600);
    world.result("load", NODE, 1);
    int before = recorded().size();
    pass(85);
    assertThat(recorded()).hasSize(before);
    pass(35);
    assertCaughtUp(26);
  }
}
