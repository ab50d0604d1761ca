package tocsin.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tocsin.testkit.SimLoop;

final class PeerHealthTest {
  private final SimLoop loop = new SimLoop();
  private final PeerHealth health = new PeerHealth(loop);

  PeerHealthTest() {
    health.peersChanged(Set.of("b"));
  }

  @Test
  void aSlowReplyOutweighsFastOnesAndIsThenForgotten() {
    health.replied("b", Duration.ofSeconds(4).toNanos());
    loop.advance(Duration.ofSeconds(14));
    health.replied("b", 0);
    assertThat(health.lag("b")).hasSeconds(4);

    loop.advance(Duration.ofSeconds(16));
    assertThat(health.lag("b")).isZero();
  }

  @Test
  void onlyAPeerThatWasAskedCanBeSilent() {
    loop.advance(Duration.ofMinutes(1));
    health.asked("b");
    loop.advance(Duration.ofSeconds(14));
    health.asked("b");
    assertThat(health.isSilent("b")).isFalse();

    loop.advance(Duration.ofSeconds(1));
    assertThat(health.isSilent("b")).isTrue();

    health.replied("b", 0);
    assertThat(health.isSilent("b")).isFalse();
  }

  @Test
  void aStallOfThisLoopIsNoSilenceOfThePeer() {
    health.asked("b");
    loop.advance(Duration.ofSeconds(20));
    health.stalled(Duration.ofSeconds(10).toNanos());
    assertThat(health.isSilent("b")).isFalse();

    loop.advance(Duration.ofSeconds(5));
    assertThat(health.isSilent("b")).isTrue();
  }

  @Test
  void aReplyMayBeWaitingInTheBacklogOfThisLoop() {
    long arrived = loop.monotonicNanos();
    health.asked("b");
    loop.advance(Duration.ofSeconds(20));
    health.reads(arrived);

    assertThat(health.backlog()).hasSeconds(20);
    assertThat(health.isSilent("b")).isFalse();
  }

  @Test
  void aRestartAndItsRollbackAreNoFlapping() {
    leaveAndReturn();
    leaveAndReturn();
    assertThat(health.isFlapping("b")).isFalse();

    leaveAndReturn();
    assertThat(health.isFlapping("b")).isTrue();

    loop.advance(Duration.ofMinutes(5));
    assertThat(health.isFlapping("b")).isFalse();
  }

  private void leaveAndReturn() {
    health.peersChanged(Set.of());
    loop.advance(Duration.ofSeconds(10));
    health.peersChanged(Set.of("b"));
  }
}
