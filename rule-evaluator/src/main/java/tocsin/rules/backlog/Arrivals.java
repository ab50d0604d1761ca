package tocsin.rules.backlog;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.loop.EventLoop;
import tocsin.promql.source.ArrivalListener;
import tocsin.replica.Replication;
import tocsin.rules.backlog.Backlogs.Range;
import tocsin.rules.group.SeriesName;
import tocsin.rules.time.RuleTiming;

/// Collects what the store reports on its writers' threads. Thread-safe.
public final class Arrivals implements ArrivalListener {
  /// Further series that are due for a rewind are merged by name.
  private static final int MAX_SERIES = 200_000;

  private final EventLoop loop;
  private final LongSupplier clock;
  private final LongConsumer onAge;
  private final Backlogs backlogs;
  private final Runnable onLate;
  private final ReentrantLock lock = new ReentrantLock();
  private final AtomicBoolean announced = new AtomicBoolean();
  private final AtomicLong evaluatedThrough = new AtomicLong(Long.MIN_VALUE);
  private final AtomicReference<@Nullable Runnable> onNextReceived = new AtomicReference<>();
  private volatile Instant lastReceived = Instant.MIN;
  private volatile Predicate<String> isRead = _ -> false;

  /// The late samples that are due. Guarded by [#lock].
  private Map<Labels, Range> late = new HashMap<>();

  /// @param onAge gets the age of the oldest sample of each batch, in milliseconds
  /// @param onLate runs on the loop when there is something to drain
  public Arrivals(
      EventLoop loop,
      LongConsumer onAge,
      RuleTiming.Rewinding timing,
      Supplier<Duration> maxSettle,
      Replication replication,
      Runnable onLate) {
    this.loop = loop;
    this.clock = () -> loop.now().toEpochMilli();
    this.onAge = onAge;
    this.onLate = onLate;
    this.backlogs =
        new Backlogs(
            timing,
            maxSettle,
            this::due,
            this::announce,
            new LagStarts(replication, loop),
            clock.getAsLong());
  }

  public Backlogs backlogs() {
    return backlogs;
  }

  /// Sets the metric names whose series are followed. So is `up`, which shows a backlog in which
  /// all the series that rules read have ended.
  public void watch(Predicate<String> metrics) {
    isRead = metrics.or(Backlogs.UP::equals);
  }

  /// Call it before samples up to this time are read.
  public void evaluating(long sampleMillis) {
    evaluatedThrough.accumulateAndGet(sampleMillis, Math::max);
  }

  @Override
  public long evaluatedThrough() {
    return evaluatedThrough.get();
  }

  @Override
  public void received(long oldest) {
    Instant now = loop.now();
    lastReceived = now;
    Runnable waiting = onNextReceived.get();
    if (waiting != null && onNextReceived.compareAndSet(waiting, null)) {
      loop.executeUnbounded(waiting);
    }
    onAge.accept(now.toEpochMilli() - Math.max(0, oldest));
  }

  /// Runs a task on the loop when a sender next reaches this member, in place of any earlier one.
  public void whenReceived(Runnable task) {
    onNextReceived.set(task);
  }

  public Instant lastReceived() {
    return lastReceived;
  }

  @Override
  public void lateFromSender(Labels series, long timestamp) {
    if (isRead.test(series.get(Labels.METRIC_NAME))) {
      backlogs.arrived(series, timestamp, true, clock);
    }
  }

  @Override
  public boolean wantsPunctual() {
    return backlogs.hasRuns();
  }

  @Override
  public void punctualFromSender(Labels series, long timestamp) {
    backlogs.arrived(series, timestamp, false, clock);
  }

  /// Repairs and the results of peers are due at once.
  @Override
  public void late(Labels series, long timestamp) {
    due(series, new Range(timestamp, timestamp));
  }

  private void due(Labels series, Range range) {
    lock.lock();
    try {
      late.merge(
          late.size() < MAX_SERIES
              ? series
              : series.retain(Set.of(Labels.METRIC_NAME, Labels.ALERT_NAME)),
          range,
          Range::with);
    } finally {
      lock.unlock();
    }
    announce();
  }

  private Map<Labels, Range> takeLate() {
    lock.lock();
    try {
      Map<Labels, Range> taken = late;
      late = new HashMap<>();
      return taken;
    } finally {
      lock.unlock();
    }
  }

  private void announce() {
    if (!announced.get() && announced.compareAndSet(false, true)) {
      loop.executeUnbounded(onLate);
    }
  }

  /// Returns and forgets the late samples that are due, by name and series.
  public Map<SeriesName, Map<Labels, Range>> drain() {
    var byName = new LinkedHashMap<SeriesName, Map<Labels, Range>>();
    if (announced.getAndSet(false)) {
      takeLate()
          .forEach((series, range) ->
              byName
                  .computeIfAbsent(SeriesName.of(series), _ -> new HashMap<>())
                  .put(series, range));
    }
    return byName;
  }
}
