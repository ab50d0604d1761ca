package tocsin.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.alert.AlertPool;
import tocsin.labels.Labels;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryUse;
import tocsin.problem.LostAlerts;
import tocsin.testkit.PeerNetwork;
import tocsin.testkit.SimLoop;

/// Rules with too many alerts are shed before other alerts.
final class RuleFloodTest {
  private final SimLoop loop = new SimLoop();
  private final MemoryBudget budget = new MemoryBudget(5_000_000, Map.of());
  private final AlertStore store =
      new AlertStore(
          new PeerNetwork(loop, Duration.ZERO).start("a").open(AlertSchema.of(Duration.ZERO), loop),
          loop,
          "a",
          new AlertLimits(
              new AlertLimits.Bounds(0, 0, false, () -> false, budget.pool(MemoryUse.ALERTS)),
              new LostAlerts(),
              new PrometheusRegistry()),
          new AlertPool(),
          (_, _) -> {});

  @BeforeEach
  void flood() {
    budget.pool(MemoryUse.SERIES).add("flood", budget.total() / 2);
    for (int rule = 0; rule < 3; rule++) {
      assertThat(rejected(store.putFromRules(alerts("Flood" + rule, 2_000)))).isPositive();
    }
  }

  @Test
  void postedAlertsAreStillAccepted() {
    assertThat(rejected(store.put(alerts("Posted", 200)))).isZero();
  }

  @Test
  void smallRulesAreStillAccepted() {
    assertThat(rejected(store.putFromRules(alerts("Small", 20)))).isZero();
  }

  @Test
  void aBoundedNumberOfRareNamesIsAcceptedWhileOtherUsesExceedTheBudget() {
    budget.pool(MemoryUse.RULE_STATE).add("stored", budget.total() / 2);

    assertThat(rejected(store.put(alerts("Rare", 1)))).isZero();
    List<Alert> distinct =
        IntStream.range(0, 1_000).mapToObj(i -> alerts("Name" + i, 1).getFirst()).toList();
    assertThat(rejected(store.put(distinct))).isBetween(800, 900);
  }

  @Test
  void aFloodOfEventsLeavesRoomForItsSenderOnceItIsResolved() {
    List<Alert> events =
        alerts("uptime", 2_000).stream()
            .map(each -> each.labelled(each.labels().with("event_sender", "uptime")))
            .toList();
    assertThat(rejected(store.put(events))).isPositive();
    assertThat(rejected(store.put(events.subList(1_990, 2_000)))).isEqualTo(10);

    for (Alert each : store.select(entry -> entry.alert().name().equals("uptime"))) {
      var _ = store.putEvent(each.heardAt(loop.now()).endingAt(loop.now()));
    }
    assertThat(rejected(store.put(events.subList(1_990, 2_000)))).isZero();
  }

  private int rejected(CompletableFuture<Integer> put) {
    loop.advance(Duration.ofSeconds(1));
    return put.resultNow();
  }

  private List<Alert> alerts(String name, int count) {
    Instant now = loop.now();
    return IntStream.range(0, count)
        .mapToObj(i -> Labels.of(Labels.ALERT_NAME, name, "id", Integer.toString(i)))
        .map(labels -> new Alert(labels, Labels.EMPTY, now, now.plusSeconds(300), now, "", false))
        .toList();
  }
}
