package tocsin.loop;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class StallsTest {
  private static final long SECOND = 1_000_000_000L;

  @Test
  void aLongTaskShowsWhileItRunsAndForFiveMinutes() {
    var stalls = new Stalls();
    stalls.began(0);
    assertThat(stalls.recent(SECOND / 2)).isZero();
    assertThat(stalls.current(7 * SECOND)).hasSeconds(7);
    assertThat(stalls.recent(7 * SECOND)).hasSeconds(7);
    stalls.ended(9 * SECOND);
    stalls.began(100 * SECOND);
    stalls.ended(102 * SECOND);
    assertThat(stalls.current(200 * SECOND)).isZero();
    assertThat(stalls.recent(200 * SECOND)).hasSeconds(9);
    assertThat(stalls.recent(310 * SECOND)).hasSeconds(2);
    assertThat(stalls.recent(410 * SECOND)).isZero();
  }
}
