package tocsin.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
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
import tocsin.testkit.PeerNetwork;
import tocsin.testkit.SimLoop;

/// Members agree on an alert that one of them refreshed in memory and the other resolved. Otherwise
/// they would notify it as firing and as resolved in turn.
final class RefreshInMemoryTest {
  private static final Labels LABELS = Labels.of("alertname", "Down");

  private final SimLoop loop = new SimLoop();
  private final PeerNetwork network = new PeerNetwork(loop, Duration.ZERO);
  private final AlertStore a = store("a");
  private final AlertStore b = store("b");
  private final Instant start = loop.now();

  @BeforeEach
  void fire() {
    refresh(0);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 5, 81})
  void aResolutionWinsWithinTheToleratedSkewAndAgainstAWrongClock(int secondsAhead) {
    refresh(secondsAhead);
    resolve();
    assertThat(resolved()).containsExactly(true, true);
  }

  @Test
  void aRefreshByAFastClockWinsOnBothUntilTheResolutionIsRepeated() {
    refresh(51);
    Instant end = loop.now();
    resolve();
    assertThat(resolved()).containsExactly(false, false);

    post(b, end, loop.now());
    assertThat(resolved()).containsExactly(true, true);
  }

  @Test
  void aLaterRefreshInAPartitionWinsOnBoth() {
    network.cutOff("a", true);
    resolve();
    loop.advance(Duration.ofSeconds(10));
    refresh(0);
    network.cutOff("a", false);
    loop.advance(Duration.ofSeconds(3));
    assertThat(resolved()).containsExactly(false, false);

    loop.advance(Duration.ofMinutes(5));
    assertThat(resolved()).containsExactly(true, true);
  }

  private void refresh(int secondsAhead) {
    post(a, loop.now().plusSeconds(300), loop.now().plusSeconds(secondsAhead));
  }

  private void resolve() {
    post(b, loop.now(), loop.now());
  }

  @Test
  void alertsWithOneFingerprintStayApart() {
    Labels first = Labels.of("8yn0iYCKYHlIj4-BwPqk", "x", "alertname", "A");
    Labels second = Labels.of("GReLUrM4wMqfg9yzV3KQ", "x", "alertname", "A");
    assertThat(first.fingerprint()).isEqualTo(second.fingerprint());
    var _ =
        a.put(
            List.of(
                new Alert(
                    first, Labels.EMPTY, start, start.plusSeconds(600), loop.now(), "", false)));
    loop.advance(Duration.ofSeconds(3));
    var _ =
        b.put(List.of(new Alert(second, Labels.EMPTY, start, loop.now(), loop.now(), "", false)));
    loop.advance(Duration.ofSeconds(3));

    assertThat(a.get(first.fingerprint()).labels()).isEqualTo(first);
    assertThat(a.get(first.fingerprint()).isResolved(loop.now())).isFalse();
    assertThat(
            a.get(second.with("fingerprint_collision", "1").fingerprint()).isResolved(loop.now()))
        .isTrue();
  }

  private void post(AlertStore to, Instant end, Instant received) {
    var _ = to.put(List.of(new Alert(LABELS, Labels.EMPTY, start, end, received, "", false)));
    loop.advance(Duration.ofSeconds(3));
  }

  private List<Boolean> resolved() {
    return List.of(a, b).stream()
        .map(store -> store.get(LABELS.fingerprint()).isResolved(loop.now()))
        .toList();
  }

  private AlertStore store(String member) {
    var memory = new MemoryBudget(5_000_000, Map.of()).pool(MemoryUse.ALERTS);
    return new AlertStore(
        network.start(member).open(AlertSchema.of(Duration.ofHours(1)), loop),
        loop,
        member,
        new AlertLimits(
            new AlertLimits.Bounds(0, 0, false, () -> false, memory),
            new LostAlerts(),
            new PrometheusRegistry()),
        new AlertPool(),
        (_, _) -> {});
  }
}
