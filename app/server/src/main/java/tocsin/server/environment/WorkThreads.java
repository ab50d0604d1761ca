package tocsin.server.environment;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.member.environment.Work;

/// Opens the threads for each kind of [Work].
final class WorkThreads {
  private WorkThreads() {}

  /// Work that computes for long gets platform threads, which are preempted. On virtual threads, it
  /// would occupy the carriers that alert posts and notifications need.
  static Executor open(String name, Work work, Lifecycle lifecycle) {
    ThreadFactory platform = Thread.ofPlatform().daemon().name(name + "-", 0).factory();
    ExecutorService threads =
        switch (work) {
          case NOTIFICATIONS, IO ->
              Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name(name + "-", 0).factory());
          case EVALUATIONS -> Executors.newCachedThreadPool(platform);
          case CONFIGURATION ->
              new ThreadPoolExecutor(
                  0,
                  Integer.MAX_VALUE,
                  1,
                  TimeUnit.MINUTES,
                  new SynchronousQueue<>(),
                  platform,
                  new ThreadPoolExecutor.DiscardPolicy());
        };
    AutoCloseable stop =
        switch (work) {
          case NOTIFICATIONS, CONFIGURATION -> threads::shutdownNow;
          case IO, EVALUATIONS -> threads;
        };
    lifecycle.opened(name + " threads", stop);
    return work == Work.CONFIGURATION ? task -> threads.execute(() -> run(task, threads)) : threads;
  }

  /// A shutdown does not wait for the task, so what the task uses may be closed under it.
  private static void run(Runnable task, ExecutorService threads) {
    try {
      task.run();
    } catch (RuntimeException e) {
      if (!threads.isShutdown()) {
        throw e;
      }
    }
  }
}
