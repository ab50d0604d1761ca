package tocsin.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import tocsin.outbox.PauseSchema;
import tocsin.outbox.Pauses;
import tocsin.testkit.PeerNetwork;
import tocsin.testkit.SimLoop;

final class CallSpacingTest {
  private final SimLoop loop = new SimLoop();
  private final PeerNetwork network = new PeerNetwork(loop, Duration.ofMillis(5));

  private CallSpacing member(String name) {
    var pauses = new Pauses(network.start(name).open(PauseSchema.MAP, loop));
    var spacing =
        new CallSpacing(
            "ana", Duration.ofMinutes(1), pauses, Peers.alone(name), loop, Duration.ofSeconds(2));
    pauses.listen(spacing::observe);
    return spacing;
  }

  @Test
  void aMemberThatStepsBackLeavesTheReservationOfItsPeer() {
    CallSpacing a = member("a");
    CallSpacing b = member("b");
    loop.advance(Duration.ofSeconds(1));
    Instant start = loop.now();
    a.reserve();
    b.reserve();
    loop.advance(Duration.ofSeconds(1));
    assertThat(b.conflict(false)).isPositive();

    b.finish(false);
    loop.advance(Duration.ofSeconds(1));
    assertThat(a.conflict(false)).isZero();
    assertThat(b.turn()).isEqualTo(start.plusSeconds(60));
  }
}
