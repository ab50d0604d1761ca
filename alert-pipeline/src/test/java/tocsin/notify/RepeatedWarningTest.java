package tocsin.notify;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import tocsin.testkit.SimLoop;

final class RepeatedWarningTest {
  private final SimLoop loop = new SimLoop();
  private final List<String> log = new ArrayList<>();
  private final RepeatedWarning warning =
      new RepeatedWarning(loop, count -> log.add(count + " more"));

  @Test
  void aBurstIsLoggedOnceWithItsCount() {
    occur(183, Duration.ofSeconds(1));
    loop.advance(Duration.ofMinutes(2));

    assertThat(log).containsExactly("first", "182 more");
  }

  @Test
  void separateOccurrencesAreEachLoggedWithoutACount() {
    occur(2, Duration.ofMinutes(5));

    assertThat(log).containsExactly("first", "first");
  }

  @Test
  void aLastingConditionIsLoggedAgainAfterAQuarterOfAnHour() {
    occur(130, Duration.ofSeconds(7));

    assertThat(log).containsExactly("first", "128 more", "first");
  }

  private void occur(int times, Duration pause) {
    for (int i = 0; i < times; i++) {
      if (warning.occurred()) {
        log.add("first");
      }
      loop.advance(pause);
    }
  }
}
