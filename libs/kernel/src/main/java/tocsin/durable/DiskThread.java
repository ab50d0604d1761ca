package tocsin.durable;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The thread that writes all logs. Queued writes are batched, with one fsync for each log. When
/// the queue is full or a batch has hung, new writes fail immediately.
public final class DiskThread implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DiskThread.class);
  private static final int LIMIT = 200_000;
  private static final int BATCH = 4_096;

  private final BlockingQueue<Job> jobs = new LinkedBlockingQueue<>(LIMIT);

  /// The records that are queued or being written.
  private final AtomicInteger queued = new AtomicInteger();

  private final PendingWrites pending;
  private final ExecutorService background;
  private final Thread thread;
  private volatile boolean closing;

  sealed interface Job {}

  /// A write without records is a barrier.
  record Write(DurableLog log, List<byte[]> records, RecordLog.Completion completion)
      implements Job {}

  record Replace(DurableLog log, Iterable<byte[]> records) implements Job {}

  private record Wake() implements Job {}

  /// Starts the thread.
  public DiskThread(String name) {
    this(name, new PendingWrites(System::nanoTime));
  }

  DiskThread(String name, PendingWrites pending) {
    this.pending = pending;
    background =
        Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name(name + "-compaction").daemon(true).factory());
    thread = Thread.ofPlatform().name(name).daemon(true).start(this::run);
  }

  void submit(Job job) {
    int records = records(job);
    Optional<String> refusal = closing ? Optional.of("the log is closed") : error();
    if (refusal.isPresent() || queued.get() + records > LIMIT || !jobs.offer(job)) {
      String reason = refusal.orElse(LIMIT + " records are waiting for the disk");
      switch (job) {
        case Write(var _, var _, var completion) -> completion.done(new IOException(reason));
        case Replace(var log, var _) -> log.notCompacted(new IOException(reason));
        case Wake() -> {}
      }
    } else {
      queued.addAndGet(records);
    }
  }

  /// An error message while a batch is hung.
  Optional<String> error() {
    return pending.error();
  }

  private static int records(Job job) {
    return job instanceof Write write ? write.records().size() : 0;
  }

  /// Runs a slow task in the background, so that writes continue.
  void background(Runnable task) {
    background.execute(task);
  }

  private void run() {
    var batch = new ArrayList<Job>();
    Set<DurableLog> known = new LinkedHashSet<>();
    try {
      while (!closing || !jobs.isEmpty()) {
        batch.add(jobs.take());
        jobs.drainTo(batch, BATCH);
        try (var _ = pending.track()) {
          work(batch, known);
        }
        batch.forEach(job -> queued.addAndGet(-records(job)));
        batch.clear();
      }
    } catch (InterruptedException e) {
      LOG.warn("The disk thread was interrupted with " + jobs.size() + " jobs left");
    }
    known.forEach(DiskThread::close);
  }

  private static void close(DurableLog log) {
    try {
      log.closeChannel();
    } catch (IOException e) {
      LOG.warn("A log could not be closed", e);
    }
  }

  private static void work(List<Job> batch, Set<DurableLog> known) {
    Map<DurableLog, List<RecordLog.Completion>> waiting = new LinkedHashMap<>();
    known.forEach(DurableLog::begin);
    for (Job job : batch) {
      switch (job) {
        case Write(var log, var records, var completion) -> {
          known.add(log);
          write(log, records, completion, waiting);
        }
        case Replace(var log, var records) -> {
          known.add(log);
          settle(log, waiting.remove(log));
          log.replace(records);
        }
        case Wake() -> {}
      }
    }
    waiting.forEach(DiskThread::settle);
  }

  private static void write(
      DurableLog log,
      List<byte[]> records,
      RecordLog.Completion completion,
      Map<DurableLog, List<RecordLog.Completion>> waiting) {
    try {
      for (byte[] record : records) {
        log.write(record);
      }
      waiting.computeIfAbsent(log, _ -> new ArrayList<>()).add(completion);
    } catch (IOException e) {
      complete(List.of(completion), e);
      // The failure also discarded the buffered writes.
      List<RecordLog.Completion> lost = waiting.remove(log);
      complete(lost == null ? List.of() : lost, e);
    }
  }

  private static void settle(DurableLog log, @Nullable List<RecordLog.Completion> completions) {
    if (completions == null) {
      return;
    }
    try {
      log.force();
      complete(completions, null);
    } catch (IOException e) {
      complete(completions, e);
    }
  }

  private static void complete(List<RecordLog.Completion> all, @Nullable Exception failure) {
    for (RecordLog.Completion each : all) {
      try {
        each.done(failure);
      } catch (RuntimeException e) {
        LOG.warn("A write completion callback failed", e);
      }
    }
  }

  /// Writes the queued records, then closes all logs.
  @Override
  public void close() {
    closing = true;
    try {
      if (!jobs.offer(new Wake(), 1, TimeUnit.SECONDS)) {
        LOG.debug("The disk queue is full at shutdown");
      }
      thread.join(TimeUnit.SECONDS.toMillis(30));
      background.shutdown();
      if (!background.awaitTermination(30, TimeUnit.SECONDS)) {
        LOG.warn("Log compaction did not finish before shutdown; the old segments are kept");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
