package tocsin.rules.backlog;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.rules.group.Lateness;
import tocsin.rules.time.RuleTiming;

/// Tells the backlogs of senders from old timestamps and jitter. Times are in epoch milliseconds.
/// Thread-safe.
///
/// A *run* of a series begins with a sample that an evaluation has missed, and ends when current
/// samples arrive in real time. It is a backlog once the age of its samples on arrival has fallen
/// by more than two of its intervals. A backlog is due for a rewind when its series is current. A
/// series whose timestamps are always old has one endless run, with a [SteadyAge]. Its backlog is
/// due when it has that age again.
///
/// A shorter stall can still empty a window of two samples. Its series is due by itself, if the age
/// has fallen by more than its timestamps can jitter.
public final class Backlogs {
  /// About 30 MiB, since the labels are the store's. Further series share a run by their name.
  private static final int MAX_SERIES = 200_000;

  /// The metric that a scraper adds to each scrape.
  static final String UP = "up";

  /// Samples arrive in real time if their age changes by at most a tenth of their interval.
  private static final int STEADY_DIVISOR = 10;

  private final RuleTiming.Rewinding timing;
  private final Supplier<Duration> maxSettle;
  private final BiConsumer<Labels, Range> onDue;
  private final Runnable onFound;
  private final LagStarts lagStarts;
  private final Map<Labels, Run> runs = new ConcurrentHashMap<>();

  /// The runs that have ended recently, with their series. A backlog that arrives out of order can
  /// be split into several.
  private final Map<Run, Labels> ended = new ConcurrentHashMap<>();

  /// The metrics that have series with a steady age, each with the time that last showed it.
  private final Map<String, Long> oldMetrics = new ConcurrentHashMap<>();

  /// The recent timestamps of late `up` samples. The scraper has set them, so a sample that has one
  /// of them is late because of its sender, and not because of its exporter.
  private final Set<Long> lateScrapes = ConcurrentHashMap.newKeySet();

  private final long started;

  private volatile Optional<Long> previousEnded = Optional.empty();

  private final EarliestTime oldestArriving = new EarliestTime();

  /// When the first of the backlogs began to arrive that have become due since the last sweep, and
  /// their oldest timestamp.
  private final EarliestTime dueSince = new EarliestTime();

  private final EarliestTime dueFrom = new EarliestTime();

  private final EarliestTime dueBeforeStart = new EarliestTime();

  /// When a fault explains the late samples that arrive, so that they are no jitter.
  private volatile Optional<Range> disturbed = Optional.empty();

  /// The timestamps of late samples.
  public record Range(long oldest, long newest) {
    public Range with(Range other) {
      return new Range(Math.min(oldest, other.oldest), Math.max(newest, other.newest));
    }
  }

  /// What the samples of a run have shown so far.
  private enum State {
    /// They were only a little late.
    JITTER,
    /// One was too old for jitter.
    BEHIND,
    /// They have arrived faster than real time, although none was old. The interval is short.
    BRIEF_BACKLOG,
    /// They were old, and have arrived faster than real time.
    BACKLOG;

    boolean wasOld() {
      return this == BEHIND || this == BACKLOG;
    }

    boolean isBacklog() {
      return this == BRIEF_BACKLOG || this == BACKLOG;
    }

    State afterOldSample() {
      return isBacklog() ? BACKLOG : BEHIND;
    }

    State afterAgeFell() {
      return wasOld() ? BACKLOG : BRIEF_BACKLOG;
    }
  }

  /// Late samples that no rewind has been asked to cover.
  ///
  /// @param since when the first of them arrived
  private record Unreported(Range range, long since) {}

  /// Guarded by its own lock.
  private final class Run {
    private final ReentrantLock lock = new ReentrantLock();
    private final boolean ofOneSeries;
    private SteadyAge age;
    private long lastArrival;
    private long oldest;
    private long newest;
    private long peakAge;
    private long count;
    private State state = State.JITTER;

    /// The first timestamp of its late samples, and of those that led up to them.
    private long lateFrom;

    /// When the first of them arrived.
    private long lateSince;

    private @Nullable Unreported unreported;

    /// Begins a run at a late sample, which is still to be added.
    Run(long timestamp, long now, boolean ofOneSeries) {
      this.ofOneSeries = ofOneSeries;
      age = new SteadyAge(now);
      lastArrival = now;
      oldest = timestamp;
      newest = timestamp;
      peakAge = now - timestamp;
      lateFrom = timestamp;
      lateSince = now;
    }

    <T> T locked(Supplier<T> action) {
      lock.lock();
      try {
        return action.get();
      } finally {
        lock.unlock();
      }
    }

    void update(Runnable action) {
      lock.lock();
      try {
        action.run();
      } finally {
        lock.unlock();
      }
    }

    long interval() {
      return (newest - oldest) / Math.max(1, count - 1);
    }

    long currentAge(long interval) {
      return Math.max(
          maxSettle.get().toMillis(), Math.min(2 * interval, timing.currentAge().toMillis()));
    }

    boolean isCurrent(long interval) {
      return lastArrival - newest <= currentAge(interval);
    }

    /// Jitter is over sooner than a run of old samples, whose sender may catch up slowly.
    boolean isOverAt(long timestamp, long now) {
      long interval = (Math.max(newest, timestamp) - oldest) / Math.max(1, count);
      return count > 0
          && timestamp > newest
          && isCurrent(interval)
          && growth(timestamp, now)
              >= -Math.min(interval / (state.wasOld() ? STEADY_DIVISOR : 2), jitter(interval));
    }

    /// By how much the age can fall without a stall. A low `max_settle` says that it varies little.
    long jitter(long interval) {
      long ofExporter =
          Math.min(
              timing.jitter().toMillis(), Math.max(2 * maxSettle.get().toMillis(), interval / 2));
      return lateScrapes.contains(oldest)
          ? Math.min(ofExporter, RuleTiming.DEFAULT.settling().batchAge().toMillis())
          : ofExporter;
    }

    /// By how much a sample is older on arrival than the newest was.
    long growth(long timestamp, long now) {
      return now - timestamp - (lastArrival - newest);
    }

    /// A sender that falls behind slowly is current at first, which ends one run after another.
    void continueIfOlder(Run before, long timestamp, long now) {
      if (before.unreported != null
          && before.growth(timestamp, now) > (timestamp - before.newest) / STEADY_DIVISOR) {
        unreported = before.unreported;
        lateFrom = before.lateFrom;
        lateSince = before.lateSince;
      }
    }

    void add(Labels series, long timestamp, boolean late, long now) {
      count++;
      lastArrival = now;
      oldest = Math.min(oldest, timestamp);
      newest = Math.max(newest, timestamp);
      peakAge = Math.max(peakAge, now - timestamp);
      OptionalLong stalledFrom = age.add(timestamp, now, interval(), maxSettle.get().toMillis());
      if (isAlwaysOld()) {
        stalledFrom.ifPresent(from -> onDue.accept(series, stalled(from)));
        oldMetrics.put(series.get(Labels.METRIC_NAME), now);
      }
      if (late) {
        addLate(series, timestamp, now);
      }
      if (!state.isBacklog()
          && count > 1
          && Math.min(peakAge - (now - newest), newest - oldest) > 2 * interval()) {
        state = state.afterAgeFell();
        oldestArriving.add(oldest);
        onFound.run();
      }
      if (state.isBacklog() && unreported != null && isCurrent(interval())) {
        dueFrom.add(lateFrom);
        dueBeforeStart(withDowntime(lateFrom));
        dueSince.add(lateSince);
        report(series);
      }
      if (unreported != null
          && isCurrent(interval())
          && peakAge - (now - newest) > jitter(interval())) {
        // The samples stay unreported, because the stall may yet prove to be a backlog.
        onDue.accept(series, unreported.range());
      }
      if (lateFrom < started && hasCaughtUp()) {
        lagStarts.takeInherited(series).ifPresent(Backlogs.this::dueBeforeStart);
      }
      if (disturbedAt(now).filter(time -> isUnreportedSince(time.oldest())).isPresent()
          && hasCaughtUp()) {
        report(series);
      }
    }

    /// The times to rewind after a stall of old timestamps. If none of its samples was due while
    /// the previous process ran, that one's evaluations stand. A rewind hides nothing from them, so
    /// repeating only the last ones would cut an incident in two.
    private Range stalled(long from) {
      long first = previousEnded.filter(end -> from < end && end <= from + age.get()).orElse(from);
      return new Range(first, Math.max(first, newest));
    }

    private void addLate(Labels series, long timestamp, long now) {
      lateFrom = Math.min(lateFrom, timestamp);
      lateSince = Math.min(lateSince, now);
      // Rewinds hide old timestamps, also those that have been reported.
      var range = new Range(isAlwaysOld() ? lateFrom : timestamp, timestamp);
      unreported =
          unreported == null
              ? new Unreported(range, now)
              : new Unreported(unreported.range().with(range), unreported.since());
      if (!state.wasOld() && now - timestamp > timing.jitter().toMillis()) {
        state = state.afterOldSample();
        lagStarts.fellBehind(series, withDowntime(lateFrom));
      }
    }

    /// Like [#isCurrent], for a run that may be too short to show an interval.
    boolean hasCaughtUp() {
      return isCurrent(count > 1 ? interval() : timing.currentAge().toMillis());
    }

    /// Whether it has old samples that no rewind has been asked to cover.
    boolean isBehind() {
      return state.wasOld() && unreported != null;
    }

    Lateness lateness(long offset, long now) {
      if (unreported == null || lastArrival - newest < offset) {
        return Lateness.NONE;
      }
      if (state.wasOld()) {
        return Lateness.BEHIND;
      }
      return lastArrival >= now - timing.jitter().toMillis() ? Lateness.JITTER : Lateness.NONE;
    }

    boolean isUnreportedSince(long time) {
      return unreported != null && unreported.since() >= time;
    }

    boolean isAlwaysOld() {
      return ofOneSeries && age.isKnown(interval()) && !isCurrent(interval());
    }

    /// The samples before a run were punctual, unless they arrived before this process started. Its
    /// sender may have been punctual while the previous process ran.
    long firstUnseenAt(long time) {
      if (!isAlwaysOld() || previousEnded.filter(end -> time < end).isPresent()) {
        return Long.MAX_VALUE;
      }
      long unseen = time - age.get() + 1;
      return oldest < started ? unseen : Math.max(oldest, unseen);
    }

    void reportIf(Predicate<Run> selected, Labels series) {
      update(() -> {
        if (selected.test(this)) {
          report(series);
        }
      });
    }

    void report(Labels series) {
      if (unreported != null) {
        Range late = unreported.range();
        long from = state.wasOld() ? withDowntime(late.oldest()) : late.oldest();
        onDue.accept(series, new Range(from, late.newest()));
        unreported = null;
        // The ages were those of a backlog, and its rewind must see the samples in time.
        age = new SteadyAge(lastArrival);
      }
    }
  }

  /// @param onDue receives the late samples that are due for a rewind
  /// @param onFound called when [#oldestArriving] or [#takeDueBeforeStart] may have changed
  Backlogs(
      RuleTiming.Rewinding timing,
      Supplier<Duration> maxSettle,
      BiConsumer<Labels, Range> onDue,
      Runnable onFound,
      LagStarts lagStarts,
      long now) {
    this.started = now;
    this.timing = timing;
    this.maxSettle = maxSettle;
    this.onDue = onDue;
    this.onFound = onFound;
    this.lagStarts = lagStarts;
  }

  /// Notes the last time for which the previous process has followed the samples.
  public void continueFrom(Instant followedThrough) {
    previousEnded = Optional.of(followedThrough.toEpochMilli());
  }

  /// A lag that is older than this process may have begun while none followed the samples.
  private long withDowntime(long timestamp) {
    return timestamp < started ? Math.min(timestamp, previousEnded.orElse(timestamp)) : timestamp;
  }

  /// Whether any series has a run, so that its punctual samples matter.
  boolean hasRuns() {
    return !runs.isEmpty();
  }

  /// Notes a sender's sample.
  ///
  /// @param late whether an evaluation has missed it
  void arrived(Labels labels, long timestamp, boolean late, LongSupplier clock) {
    Labels series = labels;
    Run run = runs.get(series);
    if (run == null && runs.size() >= MAX_SERIES) {
      series = Labels.of(Labels.METRIC_NAME, labels.get(Labels.METRIC_NAME));
      run = runs.get(series);
    }
    if (run == null && !late) {
      return;
    }
    if (late && labels.get(Labels.METRIC_NAME).equals(UP) && lateScrapes.size() < MAX_SERIES) {
      lateScrapes.add(timestamp);
    }
    long now = clock.getAsLong();
    Run before = run;
    if (before != null && before.locked(() -> before.isOverAt(timestamp, now))) {
      runs.remove(series);
      lagStarts.caughtUp(series);
      if (ended.size() < MAX_SERIES) {
        ended.put(before, series);
      }
      run = null;
    }
    if (run != null || late) {
      Labels key = series;
      Run current =
          run == null
              ? runs.computeIfAbsent(series, _ -> new Run(timestamp, now, key.equals(labels)))
              : run;
      if (before != null && run == null) {
        before.update(() -> current.update(() -> current.continueIfOlder(before, timestamp, now)));
      }
      current.update(() -> current.add(key, timestamp, late, now));
    }
  }

  /// Whether a series has old or recent late samples that no rewind has been asked to cover. Its
  /// timestamps may then show no gap, although the fold or a recording rule has not seen them.
  ///
  /// @param offset the `query_offset` of the reader, for which younger samples are not late
  public Lateness lateness(Labels series, long offset, long now) {
    Run run = runs.get(series);
    return run == null ? Lateness.NONE : run.locked(() -> run.lateness(offset, now));
  }

  /// The names of the metrics that may have series whose timestamps are always old.
  public Set<String> oldMetrics() {
    return oldMetrics.keySet();
  }

  /// For a series whose timestamps are always old, the first timestamp that was not due to arrive
  /// by a time. For any other, [Long#MAX_VALUE].
  public long firstUnseenAt(Labels series, long time) {
    Run run = runs.get(series);
    return run == null ? Long.MAX_VALUE : run.locked(() -> run.firstUnseenAt(time));
  }

  /// Reports the late series that arrived with the backlogs which have become due. They are too
  /// short to be backlogs themselves, or have ended inside them. If a sender falls behind slowly,
  /// the first late samples of its series arrive far apart, but have similar timestamps.
  public void sweep(long now) {
    dueSince
        .take()
        .ifPresent(since -> sweep(since, Math.min(now, dueFrom.take().orElse(now)), now));
  }

  private void sweep(long since, long from, long now) {
    long slack = timing.senderSpread().toMillis();
    Predicate<Run> withThem =
        run ->
            run.isUnreportedSince(since - slack)
                || (run.lateFrom >= from - 4 * slack
                    && run.lateFrom <= from + slack
                    && !(run.isAlwaysOld() && run.age.goesOn(now, run.interval())));
    report(withThem, withThem);
    // The last samples of a slow sender are hardly late.
    var rest = new Range(now, now + slack);
    disturbed = Optional.of(disturbedAt(now).map(rest::with).orElse(rest));
  }

  private Optional<Range> disturbedAt(long now) {
    return disturbed.filter(time -> now <= time.newest());
  }

  private void dueBeforeStart(long from) {
    if (from < started) {
      dueBeforeStart.add(from);
      onFound.run();
    }
  }

  /// Where a backlog began that has become due, if that was before this process. It then cannot
  /// tell which series have ended in it. The margin covers those that fell behind a scrape earlier,
  /// and the evaluations that were settling when the previous process ended.
  public Optional<Instant> takeDueBeforeStart() {
    Duration margin = maxSettle.get().plus(timing.senderSpread());
    return dueBeforeStart.take().map(from -> Instant.ofEpochMilli(from).minus(margin));
  }

  /// Reports the series that are late between two times as soon as they are current again, however
  /// little they were late. Around a fault of a member, that is no jitter.
  public void disturbed(long from, long until) {
    disturbed = Optional.of(new Range(from, until));
    Predicate<Run> since = run -> run.isUnreportedSince(from);
    report(since, since.and(Run::hasCaughtUp));
  }

  private void report(Predicate<Run> ofEnded, Predicate<Run> ofOthers) {
    ended.forEach((run, series) -> run.reportIf(ofEnded, series));
    runs.forEach((series, run) -> run.reportIf(ofOthers, series));
  }

  /// The oldest timestamp of the backlogs that are not due yet, or [Instant#MAX].
  public Instant oldestArriving() {
    return oldestArriving
        .get()
        .map(this::withDowntime)
        .map(Instant::ofEpochMilli)
        .orElse(Instant.MAX);
  }

  /// Forgets the series that have fallen silent, unless a rewind can still reach their old samples.
  /// A backlog that takes longer to arrive than a rewind may take no longer counts as arriving: its
  /// sender delivers old samples in batches.
  public void forgetOld(long now) {
    long recent = now - timing.budget().toMillis();
    long horizon = now - timing.reach().toMillis();
    var _ = oldestArriving.take();
    lateScrapes.removeIf(timestamp -> timestamp < recent);
    oldMetrics.values().removeIf(confirmed -> confirmed < horizon);
    ended.keySet().removeIf(run -> run.lastArrival < now - 4 * timing.senderSpread().toMillis());
    runs.values()
        .removeIf(run ->
            run.locked(() -> {
              if (run.unreported != null
                  && run.unreported.since() > recent
                  && run.state.isBacklog()) {
                oldestArriving.add(run.unreported.range().oldest());
              }
              return run.lastArrival < (run.isBehind() ? horizon : recent);
            }));
  }
}
