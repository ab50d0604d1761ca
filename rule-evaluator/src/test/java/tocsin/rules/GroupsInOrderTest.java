package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.promql.value.StaleMarker;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.schedule.DependencyBarrier;
import tocsin.rules.time.Slots;

/// Dependencies between groups, and concurrency within a group.
class GroupsInOrderTest {
  private final World world = new World();

  private List<String> callbacks(Consumer<DependencyBarrier> then) {
    var ticks = new DependencyBarrier(world.loop);
    Slots slots = Slots.of("f", "g", Duration.ofSeconds(30));
    ticks.begins("g", slots, slots.atOrBefore(world.loop.now()));
    var callbacks = new ArrayList<String>();
    ticks.await(
        List.of("g", "unknown"),
        world.loop.now(),
        Duration.ofSeconds(5),
        late -> callbacks.add("on " + late));
    then.accept(ticks);
    world.loop.settle();
    return callbacks;
  }

  @Test
  void aGroupRunsWhenItsInputsAreReady() {
    Slots slots = Slots.of("f", "g", Duration.ofSeconds(30));
    assertThat(callbacks(_ -> {})).isEmpty();
    assertThat(callbacks(ticks -> ticks.done("g", slots.atOrBefore(world.loop.now()))))
        .containsExactly("on []");
    assertThat(callbacks(ticks -> ticks.ends("g"))).containsExactly("on []");
  }

  @Test
  void aGroupRunsWithoutItsInputsAfterTheTimeout() {
    assertThat(callbacks(_ -> world.loop.advance(Duration.ofSeconds(4)))).isEmpty();
    assertThat(callbacks(_ -> world.loop.advance(Duration.ofSeconds(5)))).containsExactly("on [g]");
  }

  @Test
  void onlyIndependentRulesRunConcurrently() {
    world.slow = true;
    for (String each : List.of("x", "y", "z", "a")) {
      world.result(each, Labels.of("l", each), 1);
    }
    world.run(
        """
        groups:
        - name: g
          interval: 10m
          rules:
          - {record: a, expr: x}
          - {record: b, expr: y}
          - {record: c, expr: z}
          - {record: d, expr: a}
        """);
    while (world.evaluated.isEmpty()) {
      world.loop.advance(Duration.ofSeconds(1));
    }
    assertThat(world.evaluated).hasSize(3);
    world.loop.advance(Duration.ofSeconds(60));
    Map<String, List<String>> seen =
        Map.of(
            "written",
            world.written.stream()
                .map(Sample::labels)
                .map(labels -> labels.get("__name__"))
                .toList());
    assertThat(seen.get("written")).containsExactlyInAnyOrder("a", "b", "c");
    world.loop.advance(Duration.ofSeconds(60));
    assertThat(world.evaluated).hasSize(4).last().asString().startsWith("a ");
  }

  /// The first may inhibit the others. It has a slow query, or waits for one.
  @ParameterizedTest
  @ValueSource(strings = {"x", "recorded"})
  void alertsAreSentInTheOrderOfTheirRules(String first) {
    world.run(
        """
        groups:
        - name: g
          interval: 10m
          rules:
          - {record: recorded, expr: x}
          - {alert: Site, expr: %s}
          - {alert: Host, expr: y}
          - {alert: Disk, expr: z}
        """
            .formatted(first));
    world.loop.advance(Duration.ofMinutes(20));
    for (String each : List.of("x", "y", "z", "recorded")) {
      world.result(each, Labels.of("l", each), 1);
    }
    Stream.of(4, 3, 2, 1).map(Duration::ofSeconds).forEach(world.delays::add);

    world.loop.advance(Duration.ofMinutes(10));

    assertThat(world.alerts).extracting(Alert::name).containsExactly("Site", "Host", "Disk");
  }

  @Test
  void anEndWaitsForTheLastAlertingRuleAndAFiringAlertDoesNot() {
    world.run(
        """
        groups:
        - name: g
          interval: 10m
          rules:
          - {alert: Site, expr: x}
          - {alert: Slow, expr: y}
        """);
    world.result("x", Labels.of("site", "old"), 1);
    world.loop.advance(Duration.ofMinutes(20));
    world.alerts.clear();
    world.result("x", Labels.of("site", "new"), 1);
    Stream.of(0, 60).map(Duration::ofSeconds).forEach(world.delays::add);
    while (world.alerts.isEmpty()) {
      world.loop.advance(Duration.ofSeconds(1));
    }
    assertThat(world.alerts).extracting(alert -> alert.labels().get("site")).containsExactly("new");

    world.loop.advance(Duration.ofMinutes(1));

    assertThat(world.alerts)
        .extracting(alert -> alert.labels().get("site"))
        .containsExactly("new", "old");
  }

  @Test
  void aReloadDuringAnEvaluationWaitsForItsEnd() {
    world.slow = true;
    world.result("x", Labels.of("l", "1"), 1);
    String group = "groups: [{name: g, interval: 5m, rules: [{record: a, expr: x}%s]}]";
    world.run(group.formatted(""));
    while (world.evaluated.isEmpty()) {
      world.loop.advance(Duration.ofSeconds(1));
    }
    world.nothing("x");
    world.run(group.formatted(", {record: b, expr: y}"));
    world.loop.advance(Duration.ofMinutes(12));
    assertThat(world.written)
        .as("what the old run wrote is known to the new one, which marks it stale")
        .anyMatch(sample -> StaleMarker.is(sample.value()));
  }

  @Test
  void changedLineNumbersDoNotRestartAGroup() {
    world.result("x", Labels.of("l", "1"), 1);
    world.run("groups: [{name: g, rules: [{record: a, expr: x}]}]");
    RuleGroupView before = world.groups().getFirst();
    world.run("\n\n\ngroups: [{name: g, rules: [{record: a, expr: x}]}]");
    assertThat(world.groups().getFirst().spec()).isSameAs(before.spec());
  }
}
