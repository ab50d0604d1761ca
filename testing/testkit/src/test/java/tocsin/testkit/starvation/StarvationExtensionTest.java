package tocsin.testkit.starvation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.UncheckedIOException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import tocsin.testkit.Await;

final class StarvationExtensionTest {
  private final CpuProbe probe = new CpuProbe();

  private static void missDeadline() {
    Await.until("it rains", Duration.ZERO, () -> false);
  }

  private Throwable failureWith(int percentOfACore, ThrowingCallable test) {
    return catchThrowable(() ->
        new StarvationExtension(probe)
            .run(() -> {
              probe.add(new CpuProbe.Sample(System.nanoTime(), percentOfACore, 100));
              test.call();
              return null;
            }));
  }

  @Test
  void aMissedDeadlineWithoutCpuIsMarked() {
    assertThat(failureWith(10, StarvationExtensionTest::missDeadline))
        .isInstanceOf(StarvedError.class)
        .hasMessageContaining("10 % of a core")
        .cause()
        .hasMessageContaining("it rains");
  }

  @Test
  void aRequestThatTimedOutIsAMissedDeadline() {
    ThrowingCallable request =
        () -> {
          throw new UncheckedIOException(new HttpTimeoutException("request timed out"));
        };

    assertThat(failureWith(10, request)).isInstanceOf(StarvedError.class);
  }

  @Test
  void aMissedDeadlineWithEnoughCpuIsAPlainFailure() {
    assertThat(failureWith(50, StarvationExtensionTest::missDeadline))
        .isExactlyInstanceOf(AssertionError.class);
  }

  @Test
  void starvationBeforeTheTestExcusesNothing() {
    probe.add(new CpuProbe.Sample(System.nanoTime() - 1_000_000, 1, 10_000));

    assertThat(failureWith(90, StarvationExtensionTest::missDeadline))
        .isExactlyInstanceOf(AssertionError.class);
  }

  @Test
  void aViolationIsNeverMarked() {
    var violation = new AssertionError("a page was sent twice");

    ThrowingCallable checker =
        () -> {
          throw violation;
        };

    assertThat(failureWith(1, checker)).isSameAs(violation);
  }

  @Test
  void aRunningProbeMeasuresAShare() {
    long start = System.nanoTime();
    CpuProbe running = CpuProbe.start();

    Await.eventually(() -> assertThat(running.shareSince(start)).isStrictlyBetween(0.0, 1.0));
  }
}
