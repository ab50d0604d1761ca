package tocsin.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class LoopThreadTest {
  @Test
  void tasksRunOneAtATimeInOrder() {
    var seen = new ArrayList<Integer>();
    try (var loop = new LoopThread("test", 1_000)) {
      for (int i = 0; i < 100; i++) {
        int number = i;
        loop.execute(() -> seen.add(number));
      }
      assertThat(loop.ask(() -> List.copyOf(seen)).join()).hasSize(100).isSorted();
    }
  }

  @Test
  void essentialTasksRunOnAFullLoop() {
    var result = new CompletableFuture<String>();
    var hold = new CountDownLatch(1);
    try (var loop = new LoopThread("test", 1)) {
      var held = new CountDownLatch(1);
      loop.execute(() -> {
        held.countDown();
        await(hold);
      });
      await(held);
      loop.execute(() -> {});
      assertThatThrownBy(() -> loop.execute(() -> {}))
          .isInstanceOf(RejectedExecutionException.class);
      loop.executeUnbounded(() -> result.complete("news"));
      hold.countDown();
      assertThat(result.join()).isEqualTo("news");
    }
  }

  @Test
  void timersRunInOrderOfDueTime() {
    var seen = new ArrayList<String>();
    var last = new CompletableFuture<List<String>>();
    try (var loop = new LoopThread("test", 10)) {
      // The delays are far apart, because this thread may be descheduled.
      loop.after(
          Duration.ofSeconds(2),
          () -> {
            seen.add("late");
            last.complete(List.copyOf(seen));
          });
      loop.after(Duration.ofSeconds(1), () -> seen.add("cancelled")).cancel();
      loop.after(Duration.ZERO, () -> seen.add("early"));
      assertThat(last.join()).containsExactly("early", "late");
    }
  }

  @Test
  void aDueTimerRunsBeforeQueuedTasks() {
    var seen = new ArrayList<String>();
    var last = new CompletableFuture<List<String>>();
    try (var loop = new LoopThread("test", 10)) {
      loop.execute(() -> {
        loop.execute(() -> seen.add("task"));
        loop.execute(() -> last.complete(List.copyOf(seen)));
        loop.after(Duration.ZERO, () -> seen.add("timer"));
      });
      assertThat(last.join()).containsExactly("timer", "task");
    }
  }

  @Test
  void timersThatAreAlwaysDueAndTasksThatNeverEndBothMakeProgress() {
    var timers = new CountDownLatch(100);
    var tasks = new CountDownLatch(100);
    try (var loop = new LoopThread("test", 10)) {
      loop.execute(() -> {
        repeat(loop, tasks);
        repeat(task -> loop.after(Duration.ZERO, task), timers);
      });
      assertThat(
              CompletableFuture.runAsync(() -> {
                await(timers);
                await(tasks);
              }))
          .succeedsWithin(Duration.ofSeconds(30));
    }
  }

  private static void repeat(Executor next, CountDownLatch runs) {
    runs.countDown();
    next.execute(() -> repeat(next, runs));
  }

  @Test
  void cancellingTimersKeepsTheOthersInOrder() {
    var seen = new ArrayList<Integer>();
    try (var loop = new LoopThread("test", 10)) {
      var hold = new CountDownLatch(1);
      var held = new CountDownLatch(1);
      loop.execute(() -> {
        held.countDown();
        await(hold);
      });
      await(held);
      var timers = new ArrayList<EventLoop.Timer>();
      for (int i = 0; i < 1_000; i++) {
        int number = i;
        timers.add(loop.after(Duration.ZERO, () -> seen.add(number)));
      }
      for (int i = 0; i < 1_000; i += 2) {
        timers.get(i).cancel();
        timers.get(i).cancel();
      }
      assertThat(loop.load().timers()).isEqualTo(500);
      hold.countDown();
      var last = new CompletableFuture<List<Integer>>();
      loop.after(Duration.ZERO, () -> last.complete(List.copyOf(seen)));
      assertThat(last.join()).hasSize(500).isSorted().allMatch(number -> number % 2 == 1);
    }
  }

  @Test
  void aTaskThatFailsDoesNotStopTheLoop() {
    try (var loop = new LoopThread("test", 10)) {
      loop.execute(() -> {
        throw new IllegalStateException("planted");
      });
      assertThat(loop.ask(() -> "alive").join()).isEqualTo("alive");
      assertThat(loop.load().failed()).isEqualTo(1);
    }
  }

  @Test
  void aFullLoopRejectsTasks() {
    var gate = new CountDownLatch(1);
    try (var loop = new LoopThread("full", 1)) {
      var busy = new CountDownLatch(1);
      loop.execute(() -> {
        busy.countDown();
        await(gate);
      });
      await(busy);
      loop.execute(() -> {});
      assertThatThrownBy(() -> loop.execute(() -> {}))
          .isInstanceOf(RejectedExecutionException.class)
          .hasMessage("loop full has 1 tasks waiting");
      assertThat(loop.load())
          .satisfies(load -> assertThat(load.name()).isEqualTo("full"))
          .satisfies(load -> assertThat(load.waiting()).isEqualTo(1))
          .satisfies(load -> assertThat(load.limit()).isEqualTo(1))
          .satisfies(load -> assertThat(load.refused()).isEqualTo(1));
      gate.countDown();
    }
  }

  @Test
  void aClosedLoopHasRunWhatWasQueuedAndTakesNothingMore() {
    var seen = new ArrayList<String>();
    var loop = new LoopThread("closing", 10);
    loop.execute(() -> seen.add("queued"));
    loop.close();
    assertThat(seen).containsExactly("queued");
    assertThatThrownBy(() -> loop.execute(() -> {})).hasMessage("loop closing is closed");
  }

  @Test
  void timeIsConstantDuringATask() {
    try (var loop = new LoopThread("test", 10)) {
      assertThat(loop.ask(() -> loop.now().equals(loop.now())).join()).isTrue();
    }
  }

  @Test
  void anIdleLoopRunsARequestOnTheCallersThread() {
    try (var loop = new LoopThread("test", 10)) {
      assertThat(loop.ask(Thread::currentThread).join()).isEqualTo(Thread.currentThread());
    }
  }

  @Test
  void aVirtualThreadNeverHoldsUpTheLoop() {
    try (var loop = new LoopThread("test", 10)) {
      var answeredBy = new CompletableFuture<String>();
      join(
          Thread.startVirtualThread(
              () -> answeredBy.complete(loop.ask(() -> Thread.currentThread().getName()).join())));
      assertThat(answeredBy.join()).isEqualTo("test");
    }
  }

  @Test
  void aRequestWaitsForQueuedTasks() {
    var seen = new ArrayList<String>();
    var hold = new CountDownLatch(1);
    var held = new CountDownLatch(1);
    try (var loop = new LoopThread("test", 10)) {
      loop.execute(() -> {
        held.countDown();
        await(hold);
        seen.add("first");
      });
      await(held);
      loop.execute(() -> seen.add("second"));
      CompletableFuture<List<String>> answer = loop.ask(() -> List.copyOf(seen));
      assertThat(answer).isNotDone();
      hold.countDown();
      assertThat(answer.join()).containsExactly("first", "second");
    }
  }

  @Test
  void aNestedRequestRunsAfterTheCurrentTask() {
    try (var loop = new LoopThread("test", 10)) {
      CompletableFuture<Boolean> inner =
          loop.ask(
                  () -> {
                    CompletableFuture<String> asked = loop.ask(() -> "later");
                    return asked.isDone();
                  })
              .toCompletableFuture();
      assertThat(inner.join()).isFalse();
    }
  }

  @Test
  void tasksOfManyCallersNeverOverlap() {
    var count = new int[1];
    try (var loop = new LoopThread("test", 100_000)) {
      var threads = new ArrayList<Thread>();
      for (int i = 0; i < 8; i++) {
        threads.add(
            Thread.ofVirtual()
                .start(() -> {
                  for (int j = 0; j < 10_000; j++) {
                    if (j % 2 == 0) {
                      loop.ask(() -> count[0]++).join();
                    } else {
                      loop.execute(() -> count[0]++);
                    }
                  }
                }));
      }
      for (Thread thread : threads) {
        join(thread);
      }
      assertThat(loop.ask(() -> count[0]).join()).isEqualTo(80_000);
    }
  }

  private static void join(Thread thread) {
    try {
      thread.join();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void anEarlierTimerWakesALoopThatWaitsForALaterOne() {
    try (var loop = new LoopThread("test", 10)) {
      loop.after(Duration.ofHours(1), () -> {});
      for (int i = 0; i < 20; i++) {
        var fired = new CompletableFuture<Boolean>();
        loop.after(Duration.ofMillis(1), () -> {}).cancel();
        loop.after(Duration.ofMillis(3), () -> fired.complete(true));
        assertThat(fired).succeedsWithin(Duration.ofSeconds(30));
      }
    }
  }
}
