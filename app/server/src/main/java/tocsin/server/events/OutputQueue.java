package tocsin.server.events;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.config.alertmanager.EventOutput;

/// The queue and the workers of one output, so that a slow output delays no other. Events that do
/// not fit are dropped and counted.
final class OutputQueue {
  private static final Logger LOG = LoggerFactory.getLogger(OutputQueue.class);
  private static final int MAX_QUEUED_BYTES = 32 << 20;
  private static final int MAX_WORKERS = 1024;
  private static final long POLL_NANOS = Duration.ofMillis(200).toNanos();

  private final String name;
  private final EventSink sink;
  private final EventOutput.Batch limits;
  private final EventMetrics metrics;
  private final BlockingQueue<Encoded> queue;
  private final Semaphore freeBytes = new Semaphore(MAX_QUEUED_BYTES);
  private final List<Thread> workers = new ArrayList<>();
  private final AtomicBoolean failing = new AtomicBoolean();

  /// Held while a batch is collected, so that workers do not split it.
  private final ReentrantLock collecting = new ReentrantLock();

  /// The event that did not fit into the previous batch.
  private @Nullable Encoded carried;

  private volatile boolean closing;

  private record Encoded(EventType type, byte[] bytes) {}

  OutputQueue(
      String name, EventSink sink, int capacity, EventOutput.Batch limits, EventMetrics metrics) {
    this.name = name;
    this.sink = sink;
    this.queue = new LinkedBlockingQueue<>(capacity);
    this.limits = limits;
    this.metrics = metrics;
  }

  OutputQueue start(int count) {
    for (int i = 0; i < Math.min(count, MAX_WORKERS); i++) {
      workers.add(Thread.ofVirtual().name("event-output").start(this::work));
    }
    return this;
  }

  void offer(EventType type, ProtoMessage event) {
    byte[] bytes = sink.encode(event);
    if (freeBytes.tryAcquire(bytes.length)) {
      if (queue.offer(new Encoded(type, bytes))) {
        return;
      }
      freeBytes.release(bytes.length);
    }
    metrics.outputDrops().labelValues(name).inc();
  }

  private void work() {
    try {
      for (List<Encoded> batch = nextBatch(); !batch.isEmpty(); batch = nextBatch()) {
        write(batch);
      }
    } catch (InterruptedException _) {
      LOG.atWarn()
          .addKeyValue("output", name)
          .log("Event output closed before all events were written");
    }
  }

  /// Empty once the output is closing and its queue is drained.
  private List<Encoded> nextBatch() throws InterruptedException {
    collecting.lockInterruptibly();
    try {
      var batch = new ArrayList<Encoded>();
      Encoded next = carried != null ? carried : poll(Long.MAX_VALUE);
      long deadline = System.nanoTime() + limits.flushInterval().toNanos();
      // The size includes the brackets and commas of a JSON array.
      long size = 1;
      while (next != null && (batch.isEmpty() || size + next.bytes().length < limits.maxBytes())) {
        batch.add(next);
        size += next.bytes().length + 1;
        next = batch.size() < limits.maxEvents() ? poll(deadline - System.nanoTime()) : null;
      }
      carried = next;
      return batch;
    } finally {
      collecting.unlock();
    }
  }

  private @Nullable Encoded poll(long nanos) throws InterruptedException {
    for (long left = nanos; left > 0 && !closing; left -= POLL_NANOS) {
      Encoded event = queue.poll(Math.min(left, POLL_NANOS), TimeUnit.NANOSECONDS);
      if (event != null) {
        return event;
      }
    }
    return queue.poll();
  }

  private void write(List<Encoded> batch) throws InterruptedException {
    boolean written = false;
    try {
      sink.write(batch.stream().map(Encoded::bytes).toList());
      written = true;
      failing.set(false);
    } catch (IOException | RuntimeException e) {
      if (!failing.getAndSet(true)) {
        LOG.atWarn()
            .addKeyValue("output", name)
            .addKeyValue("err", e.toString())
            .log("Writing events failed; they will be dropped until the output" + " recovers");
      }
    }
    for (Encoded event : batch) {
      freeBytes.release(event.bytes().length);
      metrics
          .recorded()
          .labelValues(event.type().label(), name, written ? "success" : "error")
          .inc();
      metrics
          .bytes()
          .labelValues(event.type().label(), name)
          .inc(written ? event.bytes().length : 0);
    }
  }

  /// Lets the workers end once the queue is drained.
  void beginClose() {
    closing = true;
  }

  /// Waits for the workers until the deadline, then stops them.
  void finishClose(Instant deadline) {
    try {
      for (Thread worker : workers) {
        worker.join(Duration.between(Instant.now(), deadline));
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    workers.forEach(Thread::interrupt);
    sink.close();
  }
}
