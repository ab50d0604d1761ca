package tocsin.history;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.history.detail.Detail;
import tocsin.labels.Fingerprint;
import tocsin.replica.FieldWriter;

/// Writes this member's events to an [EventStore] on its own thread. Events that do not fit in the
/// queue are counted and dropped, because history must never delay a notification.
public final class DiskHistory implements History, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DiskHistory.class);
  private static final int MAX_QUEUED_EVENTS = 65_536;
  private static final int MAX_QUEUED_ALERTS = 500_000;
  private static final int MAX_RECORD_BYTES = 1 << 20;
  private static final int MAX_SEGMENT_BYTES = 4 << 20;
  private static final int MIN_SEGMENTS = 16;
  private static final int BATCH = 1_024;
  private static final Duration MAX_SEGMENT_AGE = Duration.ofDays(1);
  private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(2);

  /// Collects events for this long, so that a storm does not cost a write for each.
  private static final long LINGER_NANOS = 10_000_000;

  private sealed interface Entry {}

  private record Add(Event event) implements Entry {}

  private record Flush(CountDownLatch done) implements Entry {}

  private final BlockingQueue<Entry> queue = new ArrayBlockingQueue<>(MAX_QUEUED_EVENTS);
  private final AtomicInteger queuedAlerts = new AtomicInteger();
  private final AtomicLong unreportedLosses = new AtomicLong();
  private final CompletableFuture<Void> indexed = new CompletableFuture<>();
  private final EventStore store;
  private final Counter added;
  private final Counter lost;
  private final Thread thread;
  private final FieldWriter record = new FieldWriter(0);
  private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
  private @Nullable Segment current;
  private boolean failing;
  private volatile Runnable afterWrite = () -> {};
  private volatile boolean closing;

  /// Opens the history of a cluster member. Existing files are indexed in the background.
  public DiskHistory(Path folder, HistorySettings settings, PrometheusRegistry registry)
      throws IOException {
    this.store = new EventStore(Files.createDirectories(folder), settings);
    this.added =
        Counter.builder()
            .name("tocsin_history_events_total")
            .help("History events of this member, including lost ones.")
            .register(registry);
    this.lost =
        Counter.builder()
            .name("tocsin_history_events_lost_total")
            .help("History events dropped because the disk was too slow or failed.")
            .register(registry);
    Thread.ofPlatform().name("history-index").daemon().start(this::index);
    this.thread = Thread.ofPlatform().name("history").daemon().start(this::run);
  }

  private void index() {
    store.load(() -> closing);
    if (!closing) {
      indexed.complete(null);
    }
  }

  /// Runs a task once the existing files are indexed: at once, or on the thread that does that.
  public void whenIndexed(Runnable task) {
    var _ = indexed.thenRun(task);
  }

  /// Checks, without changing them, that the files directly in `folder` have no event of a newer
  /// format. Call this before opening the history, which deletes the oldest files.
  ///
  /// @throws tocsin.durable.NewerFormatException if they have one
  public static void checkFormat(Path folder) throws IOException {
    HistoryFiles.checkFormat(folder);
  }

  /// The files that a backup of `folder` needs.
  public static List<Path> files(Path folder) throws IOException {
    return HistoryFiles.all(folder);
  }

  /// The written events of this member, and those copied from peers.
  public EventStore store() {
    return store;
  }

  void afterWrite(Runnable listener) {
    afterWrite = listener;
  }

  @Override
  public void add(Event event) {
    added.inc();
    if (queuedAlerts.get() < MAX_QUEUED_ALERTS && queue.offer(new Add(event))) {
      queuedAlerts.addAndGet(event.alerts().size());
    } else {
      lose(1);
    }
  }

  private void lose(int events) {
    lost.inc(events);
    unreportedLosses.addAndGet(events);
  }

  private void run() {
    var batch = new ArrayList<Entry>();
    try {
      while (!closing || !queue.isEmpty()) {
        Entry first = queue.poll(1, TimeUnit.MINUTES);
        if (first == null) {
          applyRetention();
          continue;
        }
        if (first instanceof Add && queue.size() < BATCH) {
          LockSupport.parkNanos(LINGER_NANOS);
        }
        batch.add(first);
        queue.drainTo(batch, BATCH);
        process(batch);
        batch.clear();
      }
    } catch (InterruptedException e) {
      LOG.debug("History writer interrupted", e);
    }
  }

  private void process(List<Entry> batch) {
    var events = new ArrayList<Event>(batch.size());
    var flushes = new ArrayList<CountDownLatch>();
    for (Entry entry : batch) {
      switch (entry) {
        case Add(Event event) -> events.add(event);
        case Flush(CountDownLatch done) -> flushes.add(done);
      }
    }
    if (!events.isEmpty()) {
      write(events);
      queuedAlerts.addAndGet(-events.stream().mapToInt(event -> event.alerts().size()).sum());
      afterWrite.run();
    }
    flushes.forEach(CountDownLatch::countDown);
  }

  private void write(List<Event> events) {
    long losses = unreportedLosses.get();
    Instant now =
        Collections.max(List.of(events.getLast().at(), store.settings().clock().instant()));
    try {
      if (losses > 0) {
        encode(
            Event.of(
                now,
                Event.Kind.EVENTS_LOST,
                List.of(),
                "",
                "",
                new Detail.Note(losses + " events")));
      }
      for (Event event : events) {
        if (buffer.size() >= BlockIndex.BLOCK_BYTES) {
          writeBuffer(now);
        }
        encode(event);
      }
      writeBuffer(now);
      unreportedLosses.addAndGet(-losses);
      failing = false;
    } catch (IOException e) {
      lose(events.size());
      if (!failing) {
        LOG.atWarn().addKeyValue("err", e).log("Writing the alert history failed");
      }
      failing = true;
    }
  }

  private void encode(Event event) {
    EventCodec.encode(event, record);
    if (record.length() > MAX_RECORD_BYTES) {
      lose(1);
    } else {
      Records.frame(record, buffer);
    }
  }

  private void writeBuffer(Instant now) throws IOException {
    byte[] bytes = buffer.toByteArray();
    buffer.reset();
    if (current == null || isFinished(current, now)) {
      applyRetention();
      current = store.startSegment(now);
    }
    current.append(current.length(), bytes, 0);
  }

  private boolean isFinished(Segment segment, Instant now) {
    return segment.length()
            > Math.min(MAX_SEGMENT_BYTES, store.settings().maxBytes() / MIN_SEGMENTS)
        || now.toEpochMilli() - segment.id.number() > MAX_SEGMENT_AGE.toMillis()
        || store.find(segment.id).isEmpty();
  }

  private void applyRetention() {
    try {
      store.applyRetention();
    } catch (IOException e) {
      LOG.atWarn().addKeyValue("err", e).log("Deleting old alert history failed");
    }
  }

  /// Waits briefly until the store has every event added so far, and returns whether it does.
  public boolean flush() throws InterruptedException {
    var done = new CountDownLatch(1);
    return store.awaitLoaded(FLUSH_TIMEOUT)
        && queue.offer(new Flush(done))
        && done.await(FLUSH_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
  }

  @Override
  public List<Event> find(Predicate<Event> wanted, int most) {
    return newest(EventQuery.ALL.where(wanted), most);
  }

  @Override
  public List<Event> of(Fingerprint alert, int most) {
    return newest(EventQuery.ALL.alerts(Set.of(alert)), most);
  }

  private List<Event> newest(EventQuery query, int limit) {
    try {
      if (!flush()) {
        LOG.warn("The alert history is behind; some events are missing from a query");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return List.of();
    }
    return store.newest(query).limit(limit).map(StoredEvent::event).toList().reversed();
  }

  /// Writes the queued events and stops.
  @Override
  public void close() {
    closing = true;
    try {
      queue.put(new Flush(new CountDownLatch(1)));
      thread.join(TimeUnit.SECONDS.toMillis(10));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
