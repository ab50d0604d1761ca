package tocsin.durable;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HungDiskTest {
  @Test
  void afterAMinuteWritesFailAtOnceUntilTheDiskAnswers(@TempDir Path folder) throws Exception {
    var nanos = new AtomicLong();
    var entered = new CompletableFuture<Void>();
    var answers = new CompletableFuture<Void>();
    try (var disk = new DiskThread("disk", new PendingWrites(nanos::get))) {
      DurableLog log = DurableLog.open(folder, disk);
      // The callback runs within the batch, so it holds the thread as a hung fsync does.
      log.barrier(_ -> {
        entered.complete(null);
        answers.join();
      });
      entered.join();
      nanos.set(Duration.ofSeconds(59).toNanos());
      CompletableFuture<Optional<Exception>> queued = append(log);
      Optional<String> before = log.trouble();

      nanos.set(Duration.ofSeconds(60).toNanos());
      Optional<String> after = log.trouble();
      CompletableFuture<Optional<Exception>> refused = append(log);
      boolean wasRefusedAtOnce = refused.isDone();
      answers.complete(null);

      assertThat(before).isEmpty();
      assertThat(after).hasValueSatisfying(error -> assertThat(error).contains("hung"));
      assertThat(wasRefusedAtOnce).isTrue();
      assertThat(refused.join()).isPresent();
      assertThat(queued.join()).isEmpty();
      assertThat(append(log).join()).isEmpty();
      assertThat(log.trouble()).isEmpty();
    }
  }

  private static CompletableFuture<Optional<Exception>> append(DurableLog log) {
    var result = new CompletableFuture<Optional<Exception>>();
    log.append(new byte[1], failure -> result.complete(Optional.ofNullable(failure)));
    return result;
  }
}
