package tocsin.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.ConnectException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class AwaitTest {
  private final AtomicInteger attempts = new AtomicInteger();

  @Test
  void failedAssertionsAndRefusedConnectionsAreRetried() {
    int result =
        Await.result(
            Duration.ofMinutes(1),
            () -> {
              if (attempts.incrementAndGet() == 1) {
                throw new ConnectException();
              }
              assertThat(attempts).hasValue(3);
              return attempts.get();
            });

    assertThat(result).isEqualTo(3);
  }

  @Test
  void aTimeoutReportsWhatWasExpected() {
    assertThatThrownBy(() -> Await.until("it rains", Duration.ofMillis(10), () -> false))
        .isInstanceOf(AssertionError.class)
        .hasMessage("after PT0.01S: expected that it rains");
  }

  @Test
  void anotherExceptionEndsTheWaitAtOnce() {
    var exited = new IllegalStateException("the process has exited");

    assertThatThrownBy(() ->
            Await.eventually(() -> {
              attempts.incrementAndGet();
              throw exited;
            }))
        .cause()
        .isSameAs(exited);
    assertThat(attempts).hasValue(1);
  }
}
