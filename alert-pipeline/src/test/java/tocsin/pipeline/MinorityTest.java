package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tocsin.outbox.DeliveryPolicies;
import tocsin.outbox.DeliveryPolicy;
import tocsin.pipeline.World.Member;

/// With `minority_hold`, a member without a majority sends late, but always sends.
final class MinorityTest {
  private static final String HELD = "tocsin_notifications_held_in_minority";

  private final World world = new World();
  private Member a;
  private Member b;
  private Member c;

  @BeforeEach
  void holdForAMinute() {
    DeliveryPolicy terms = DeliveryPolicy.DEFAULT;
    world.outbox =
        new DeliveryPolicies(
            new DeliveryPolicy(
                terms.rate(),
                terms.atOnce(),
                terms.deadline(),
                terms.digest(),
                Optional.empty(),
                terms.escalations(),
                Duration.ofMinutes(1)),
            Map.of());
    a = world.start("a");
    b = world.start("b");
    c = world.start("c");
  }

  @Test
  void aPartitionThatHealsInTimeCausesNoDuplicate() {
    world.network.cutOff("c", true);
    a.post(world.firing("Down", "1"));
    c.post(world.firing("Down", "1"));
    world.advance(30);
    assertThat(world.sent).containsExactly("10s pager, first notification: +1");
    world.network.cutOff("c", false);
    world.advance(100);
    assertThat(world.sent).hasSize(1);
  }

  @Test
  void aPartitionThatLastsDelaysAndSuppressesNothing() {
    world.network.cutOff("c", true);
    c.post(world.firing("Down", "1"));
    world.advance(69);
    assertThat(world.sent).isEmpty();
    assertThat(why(c)).contains("Not sent yet").contains("no majority").contains("minority_hold");
    assertThat(held(c)).isEqualTo(1);
    world.advance(2);
    assertThat(world.sent).containsExactly("70s pager, first notification: +1");
    assertThat(held(a)).isZero();
  }

  @Test
  void twoOfThreeAreAMajorityAndTheLastOneIsNot() {
    c.kill();
    a.post(world.firing("Down", "1"));
    world.advance(15);
    assertThat(world.sent).hasSize(1);
    b.kill();
    a.post(world.firing("Slow", "1"));
    world.advance(60);
    assertThat(world.sent).hasSize(1);
    world.advance(15);
    assertThat(world.sent).hasSize(2);
  }

  @Test
  void anUnconfirmedLeaseStartsTheHold() {
    world.advance(1);
    world.network.silence("c", true);
    c.post(world.firing("Down", "1"));
    world.advance(60);
    assertThat(world.sent).isEmpty();
    world.advance(20);
    assertThat(world.sent).hasSize(1);
  }

  private String why(Member member) {
    return member
        .pipeline
        .explain(world.firing("Down", "1").fingerprint(), List.of())
        .orElseThrow()
        .ways()
        .getFirst()
        .integrations()
        .getFirst()
        .why();
  }

  private static double held(Member member) {
    return member.metrics.scrape().stream()
        .filter(found -> found.getMetadata().getName().equals(HELD))
        .flatMap(found -> found.getDataPoints().stream())
        .mapToDouble(point -> ((CounterDataPointSnapshot) point).getValue())
        .sum();
  }
}
