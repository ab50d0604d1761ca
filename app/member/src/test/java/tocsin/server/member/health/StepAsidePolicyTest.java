package tocsin.server.member.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class StepAsidePolicyTest {
  private static final Set<Fault> NONE = Set.of();
  private static final Set<Fault> DISK = Set.of(Fault.DISK);
  private static final Set<Fault> CLOCK = Set.of(Fault.CLOCK);
  private static final Set<Fault> BOTH = Set.of(Fault.DISK, Fault.CLOCK);
  private static final Report WELL = new Report(true, NONE);

  private final StepAsidePolicy policy = new StepAsidePolicy();
  private long now;

  private boolean isAsideAfter(int seconds, Set<Fault> own, Report... peers) {
    for (int passed = 0; passed < seconds; passed += 5) {
      now += Duration.ofSeconds(5).toNanos();
      policy.update(own, List.of(peers), now);
    }
    return policy.isAside();
  }

  @Test
  void aMemberStepsAsideOnlyForAWorkingPeerThatCanDoMore() {
    assertThat(isAsideAfter(600, DISK)).isFalse();
    assertThat(isAsideAfter(600, DISK, new Report(true, DISK))).isFalse();
    assertThat(isAsideAfter(600, DISK, new Report(true, CLOCK))).isFalse();
    assertThat(isAsideAfter(600, DISK, new Report(false, NONE))).isFalse();
    assertThat(isAsideAfter(25, BOTH, new Report(true, CLOCK))).isTrue();
  }

  @Test
  void aPeerThatNoticesTheSameFaultLaterMovesNothing() {
    assertThat(isAsideAfter(20, DISK, WELL)).isFalse();
    assertThat(isAsideAfter(600, DISK, new Report(true, DISK))).isFalse();
    assertThat(isAsideAfter(20, DISK, WELL)).isFalse();
  }

  @Test
  void workDoesNotMoveBackIfThePeerGetsTheFaultToo() {
    assertThat(isAsideAfter(25, DISK, WELL)).isTrue();
    assertThat(isAsideAfter(600, DISK, new Report(true, DISK))).isTrue();
  }

  @Test
  void aMemberReturnsAtOnceIfNoPeerIsAsGood() {
    assertThat(isAsideAfter(25, DISK, WELL)).isTrue();
    assertThat(isAsideAfter(5, DISK)).isFalse();
    assertThat(isAsideAfter(25, DISK, WELL)).isTrue();
    assertThat(isAsideAfter(5, NONE, new Report(true, DISK))).isFalse();
  }

  @Test
  void eachRelapseDoublesTheTimeUntilItReturns() {
    for (int minutes : List.of(1, 2, 4, 8, 16, 16)) {
      assertThat(isAsideAfter(25, DISK, WELL)).isTrue();
      assertThat(isAsideAfter(60 * minutes - 5, NONE, WELL)).isTrue();
      assertThat(isAsideAfter(5, NONE, WELL)).isFalse();
    }
    assertThat(isAsideAfter(3_600, NONE, WELL)).isFalse();
    assertThat(isAsideAfter(25, DISK, WELL)).isTrue();
    assertThat(isAsideAfter(60, NONE, WELL)).isFalse();
  }
}
