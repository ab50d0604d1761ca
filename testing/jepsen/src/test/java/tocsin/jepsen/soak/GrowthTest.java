package tocsin.jepsen.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;

class GrowthTest {
  @Test
  void aLogThatIsCaughtLessOftenAfterACompactionIsLevel() {
    assertThat(growth(GrowthTest::log)).isEmpty();
  }

  @Test
  void oneBurstIsNoGrowth() {
    assertThat(growth(step -> step == 70 ? 900 : 50)).isEmpty();
  }

  @Test
  void aSteadyLeakIsFound() {
    assertThat(growth(step -> 10L * step)).contains("size grew from 600 to 760");
  }

  @Test
  void aLeakIsFoundUnderCompactionsAndAfterABurst() {
    assertThat(growth(step -> (step == 20 ? 9_000 : log(step)) + 20L * step)).isPresent();
  }

  @Test
  void aSmallLeakIsFoundInALargeHeapOrMap() {
    assertThat(growth("live heap bytes", step -> (32L << 20) + step * (128L << 10))).isPresent();
    assertThat(growth("silences entries", step -> 1_000L + step)).isPresent();
  }

  @Test
  void aLongerQueueThatStillEmptiesIsLevel() {
    assertThat(growth("outbox entries", step -> step % 4 * (step < 64 ? 5L : 20L))).isEmpty();
  }

  private static long log(int step) {
    return step % 8 < (step < 64 ? 5 : 3) ? 40 : 540;
  }

  private static Optional<String> growth(IntToLongFunction byStep) {
    return growth("size", byStep);
  }

  private static Optional<String> growth(String name, IntToLongFunction byStep) {
    var byHour = new TreeMap<Integer, Long>();
    for (int step = 0; step < 80; step++) {
      byHour.put(3 * step, byStep.applyAsLong(step));
    }
    return Growth.of(name, byHour, 240);
  }
}
