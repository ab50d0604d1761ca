package tocsin.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alert.Alert;
import tocsin.alert.AlertPool;
import tocsin.labels.Labels;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryUse;
import tocsin.problem.LostAlerts;
import tocsin.quota.Limit;
import tocsin.quota.Limits;
import tocsin.quota.Quotas;
import tocsin.testkit.PeerNetwork;
import tocsin.testkit.SimLoop;

/// Teams without limits share the memory for alerts.
final class TeamFloodTest {
  private static final int FLOOD = 10_000;

  private final SimLoop loop = new SimLoop();
  private final MemoryBudget budget = new MemoryBudget(10_000_000, Map.of());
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
  private String label = "team";

  @BeforeEach
  void haveTeams() {
    store.limit(
        new Quotas() {
          @Override
          public String label() {
            return label;
          }

          @Override
          public Limits limitsOf(String team) {
            return Limits.NONE;
          }

          @Override
          public void reached(String team, Limit limit) {}
        });
  }

  private int rejected(String team, int count, IntFunction<String> name) {
    Instant now = loop.now();
    var put =
        store.put(
            IntStream.range(0, count)
                .mapToObj(
                    i -> Labels.of(Labels.ALERT_NAME, name.apply(i), "team", team, "id", "" + i))
                .map(labels ->
                    new Alert(labels, Labels.EMPTY, now, now.plusSeconds(300), now, "", false))
                .toList());
    loop.advance(Duration.ofSeconds(1));
    return put.resultNow();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 5, 20, 200, FLOOD})
  void aFloodOfAnyNumberOfNamesLeavesRoomForOtherTeams(int names) {
    assertThat(rejected("noisy", FLOOD, i -> "Flood" + i % names)).isBetween(1, FLOOD / 2);

    assertThat(rejected("shop", 50, _ -> "Flood0")).isZero();
    assertThat(rejected("shop", 50, _ -> "Down")).isZero();
    assertThat(rejected("cart", 200, i -> "Own" + i)).isZero();
    assertThat(rejected("", 1, _ -> "OfNoTeam")).isZero();
  }

  @Test
  void aFloodOfOneNameLeavesRoomForTheSameTeam() {
    assertThat(rejected("noisy", FLOOD, _ -> "Flood")).isPositive();

    assertThat(rejected("noisy", 20, i -> "Other" + i)).isZero();
  }

  @Test
  void aFloodWithoutATeamLeavesRoomToo() {
    assertThat(rejected("", FLOOD, i -> "Flood" + i)).isPositive();

    assertThat(rejected("shop", 50, _ -> "Down")).isZero();
  }

  @Test
  void alertsFromBeforeTheTeamsCountAgainstTheirTeam() {
    label = "";
    assertThat(rejected("noisy", 5_000, i -> "Early" + i)).isZero();
    label = "team";
    assertThat(rejected("noisy", FLOOD, i -> "Flood" + i)).isPositive();

    assertThat(rejected("shop", 50, _ -> "Down")).isZero();
  }
}
