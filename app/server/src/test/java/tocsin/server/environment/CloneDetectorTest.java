package tocsin.server.environment;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CloneDetectorTest {
  private static final String LOW = "10.0.0.1:9094";
  private static final String HIGH = "10.0.0.2:9094";

  private long now;

  private List<Boolean> verdicts(String own, String previous, String other, int everySeconds) {
    var detector = new CloneDetector(own, previous, () -> now);
    var verdicts = new ArrayList<Boolean>();
    for (int i = 0; i < 3; i++) {
      verdicts.add(detector.isClone(other));
      now += Duration.ofSeconds(everySeconds).toNanos();
    }
    return verdicts;
  }

  @Test
  void aDataDirectoryThatHasMovedIsTheClone() {
    assertThat(verdicts(LOW, HIGH, HIGH, 10)).containsOnly(true);
  }

  @Test
  void ifNeitherHasMovedOnlyTheHigherAddressGivesWayAndOnlyAfterAWhile() {
    assertThat(verdicts(HIGH, HIGH, LOW, 10)).containsExactly(false, false, true);
    assertThat(verdicts(LOW, LOW, HIGH, 10)).containsOnly(false);
  }

  @Test
  void anOriginalKeepsItsNameWhileOneCloneAfterAnotherStarts() {
    assertThat(verdicts(HIGH, HIGH, LOW, 60)).containsOnly(false);
  }
}
