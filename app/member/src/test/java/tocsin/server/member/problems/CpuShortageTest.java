package tocsin.server.member.problems;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.loop.EventLoop;
import tocsin.loop.VirtualLoop;
import tocsin.problem.Problem;

final class CpuShortageTest {
  private static final long PERIOD_MILLIS = 100;

  private final VirtualLoop time = new VirtualLoop(Instant.EPOCH);
  private long quotaMillis = PERIOD_MILLIS;

  /// The loop of a busy process, which runs only at the start of each period, as under Linux.
  private final class Throttled implements EventLoop {
    @Override
    public Instant now() {
      return time.now();
    }

    @Override
    public long monotonicNanos() {
      return time.monotonicNanos();
    }

    @Override
    public void execute(Runnable task) {
      long elapsed = time.now().toEpochMilli() % PERIOD_MILLIS;
      time.after(Duration.ofMillis(elapsed < quotaMillis ? 0 : PERIOD_MILLIS - elapsed), task);
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
      return time.after(delay, () -> execute(task));
    }
  }

  private List<Problem> after(Duration span, CpuShortage detector) {
    time.advance(span);
    return detector.find(time.now());
  }

  @ParameterizedTest
  @ValueSource(ints = {50, 100, 250, 500})
  void aMemberThatUsesUpItsLimitNamesItForAWhile(int millicores) {
    var detector = new CpuShortage(new Throttled(), () -> OptionalInt.of(millicores));
    assertThat(after(Duration.ofMinutes(1), detector)).isEmpty();

    quotaMillis = millicores / 10;
    assertThat(after(Duration.ofSeconds(20), detector))
        .singleElement()
        .satisfies(problem -> assertThat(problem.summary()).contains(millicores + " millicores"));

    quotaMillis = PERIOD_MILLIS;
    assertThat(after(Duration.ofMinutes(6), detector)).isEmpty();
  }

  @Test
  void aShortBurstIsNoShortage() {
    var detector = new CpuShortage(new Throttled(), OptionalInt::empty);
    quotaMillis = 10;
    time.advance(Duration.ofSeconds(8));
    quotaMillis = PERIOD_MILLIS;

    assertThat(after(Duration.ofMinutes(1), detector)).isEmpty();
  }
}
