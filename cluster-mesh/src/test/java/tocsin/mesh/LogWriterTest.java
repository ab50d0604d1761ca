package tocsin.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tocsin.durable.RecordLog;
import tocsin.loop.EventLoop;

final class LogWriterTest {
  private final Disk disk = new Disk();
  private final Turns loop = new Turns();
  private final Map<String, String> known = new HashMap<>();
  private final LogWriter<String> logWriter =
      new LogWriter<>(
          "things", loop, disk, new MeshMetrics(new PrometheusRegistry()), this::record);

  private byte[] record(String key) {
    return (key + '=' + known.getOrDefault(key, "")).getBytes(StandardCharsets.UTF_8);
  }

  private void write(String key, String value) {
    known.put(key, value);
    logWriter.append(key, record(key));
  }

  /// Collects the durability results that arrive when the disk responds.
  private List<Boolean> asked() {
    var safe = new ArrayList<Boolean>();
    logWriter.whenDurable(failure -> safe.add(failure.isEmpty()));
    return safe;
  }

  @Test
  void aBatchBecomesDurableTogether() {
    write("a", "1");
    write("b", "1");
    List<Boolean> safe = asked();
    assertThat(safe).isEmpty();
    disk.answer(true);
    loop.run();
    assertThat(safe).containsExactly(true);
    assertThat(disk.records).containsExactly("a=1", "b=1");
  }

  @Test
  void nothingIsDurableUntilFailedWritesSucceed() {
    write("a", "1");
    List<Boolean> first = asked();
    disk.answer(false);
    loop.run();
    assertThat(first).containsExactly(false);

    logWriter.tick();
    write("b", "1");
    List<Boolean> second = asked();
    disk.answer(false); // the record of `a`, once more
    disk.answer(true);
    loop.run();
    assertThat(second).containsExactly(false);

    logWriter.tick();
    List<Boolean> third = asked();
    disk.answer(true);
    disk.answer(true);
    loop.run();
    assertThat(third).containsExactly(true);
    assertThat(disk.records).containsExactly("b=1", "a=1");
  }

  @Test
  void aFullLoopMissesNoFailure() {
    write("a", "1");
    logWriter.tick();
    loop.isFull = true;
    disk.answer(false);
    loop.isFull = false;

    List<Boolean> safe = asked();
    disk.answer(true);
    loop.run();
    assertThat(safe).containsExactly(false);
    logWriter.tick();
    disk.answer(true);
    loop.run();
    assertThat(disk.records).containsExactly("a=1");
  }

  /// The later write is rejected by the full queue while the earlier one is being retried.
  @Test
  void aRetriedRecordDoesNotCoverANewerFailure() {
    write("a", "1");
    logWriter.tick();
    disk.answer(false);
    loop.run();
    logWriter.tick();
    write("a", "2");
    disk.isFull = true;
    List<Boolean> safe = asked();
    disk.isFull = false;
    disk.answer(true);
    loop.run();
    assertThat(safe).containsExactly(false);

    logWriter.tick();
    disk.answer(true);
    loop.run();
    assertThat(disk.records).containsExactly("a=1", "a=2");
  }

  /// A disk whose responses the test controls.
  private static final class Disk implements RecordLog {
    private final Deque<Consumer<@Nullable Exception>> waiting = new ArrayDeque<>();
    private final List<String> records = new ArrayList<>();
    private boolean isFull;

    void answer(boolean takesIt) {
      waiting.remove().accept(takesIt ? null : new IOException("no"));
    }

    @Override
    public void append(List<byte[]> written, Completion completion) {
      if (isFull) {
        completion.done(new IOException("full"));
        return;
      }
      waiting.add(failure -> {
        if (failure == null) {
          written.forEach(each -> records.add(new String(each, StandardCharsets.UTF_8)));
        }
        completion.done(failure);
      });
    }

    @Override
    public void append(byte[] record, Completion completion) {
      append(List.of(record), completion);
    }

    @Override
    public void barrier(Completion completion) {
      append(List.of(), completion);
    }

    @Override
    public void recover(Consumer<byte[]> each) {}

    @Override
    public boolean isWorthCompacting() {
      return false;
    }

    @Override
    public void compact(Iterable<byte[]> snapshot) {}

    @Override
    public Optional<String> trouble() {
      return Optional.empty();
    }
  }

  private static final class Turns implements EventLoop {
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private boolean isFull;

    void run() {
      while (!tasks.isEmpty()) {
        tasks.remove().run();
      }
    }

    @Override
    public void execute(Runnable task) {
      if (isFull) {
        throw new RejectedExecutionException("full");
      }
      tasks.add(task);
    }

    @Override
    public Instant now() {
      return Instant.EPOCH;
    }

    @Override
    public long monotonicNanos() {
      return 0;
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
      throw new UnsupportedOperationException("no timers here");
    }
  }
}
