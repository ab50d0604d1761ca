package tocsin.storage.head;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.memory.Admission;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryUse;
import tocsin.promql.source.ArrivalListener;
import tocsin.promql.source.CancellationCheck;
import tocsin.promql.source.LabelCounter;
import tocsin.quota.Limit;
import tocsin.quota.Quotas;
import tocsin.reason.Reason;
import tocsin.storage.chunk.Chunk;
import tocsin.storage.codec.ByteOut;
import tocsin.storage.head.Exemplars.Exemplar;
import tocsin.storage.head.Window.Sealed;
import tocsin.storage.match.ValueTest;
import tocsin.storage.wal.LogSink;
import tocsin.storage.wal.WalRecords;

/// The newest samples of all series, in memory. Thread-safe.
///
/// Concurrent batches may reach the WAL in a different order than the chunks. Replay accepts any
/// order.
public final class Head {
  private static final Logger LOG = LoggerFactory.getLogger(Head.class);
  private static final int LARGE_RECORD = 64 * 1024;
  private static final int MOVED_AT_ONCE = 64;

  /// The number of out-of-order samples for which a series rewrites its chunks. More take more
  /// memory, and fewer take more time.
  private static final int FOLDED_AT_ONCE = 32;

  private final SeriesTable table = new SeriesTable();
  private final LabelIndex index = new LabelIndex();
  private final Bounds bounds;
  private final SeriesLimits limits;
  private final Logs logs;
  private final Exemplars exemplars;
  private final SealedChunks sealed;
  private final HeadMetrics metrics;
  private final SeriesMemory memory;
  private volatile Quotas quotas = Quotas.NONE;
  private final AtomicInteger count = new AtomicInteger();
  private volatile CommitListener listener = CommitListener.NONE;
  private volatile ArrivalListener arrivals = ArrivalListener.NONE;
  private final AtomicLong oldestUnwatched = new AtomicLong(Long.MAX_VALUE);

  /// Held while replacements are logged, so that the last record has the current value.
  final ReentrantLock loggingReplacements = new ReentrantLock();

  /// The head's write-ahead logs.
  ///
  /// @param main series, in-order samples, deletions and exemplars
  /// @param late out-of-order samples, which must be replayed even if a block covers their time
  public record Logs(LogSink main, LogSink late) {
    /// Logs that discard everything.
    public static final Logs NONE = new Logs(LogSink.NONE, LogSink.NONE);
  }

  /// Creates an empty head.
  ///
  /// @param maxExemplars how many exemplars to keep
  /// @param sealed the storage for full chunks, which the caller closes
  public Head(
      Bounds bounds,
      SeriesLimits limits,
      Logs logs,
      int maxExemplars,
      SealedChunks sealed,
      HeadMetrics metrics) {
    this(bounds, limits, logs, maxExemplars, sealed, metrics, MemoryBudget.unlimited());
  }

  /// Creates an empty head whose series and exemplars count against a memory budget.
  public Head(
      Bounds bounds,
      SeriesLimits limits,
      Logs logs,
      int maxExemplars,
      SealedChunks sealed,
      HeadMetrics metrics,
      MemoryBudget budget) {
    this.memory = new SeriesMemory(budget.pool(MemoryUse.SERIES), index);
    this.bounds = bounds;
    this.limits = limits;
    this.logs = logs;
    this.exemplars = new Exemplars(maxExemplars, budget.pool(MemoryUse.CACHES));
    this.sealed = sealed;
    this.metrics = metrics;
    metrics.watch(this);
  }

  /// The time range that the head holds and accepts.
  public Bounds bounds() {
    return bounds;
  }

  Logs logs() {
    return logs;
  }

  /// See [tocsin.promql.source.SeriesSource#revision].
  public long revision() {
    return bounds.revisions().current();
  }

  /// See [tocsin.promql.source.SeriesSource#oldestChange].
  public long oldestChange(long revision, long fromExclusive) {
    return bounds.revisions().oldestChange(revision, fromExclusive);
  }

  /// Reports that samples from a time on were deleted, or added to the store as a block.
  public void reportChange(long timestamp) {
    bounds.revisions().changed(timestamp);
  }

  /// Reports that samples before a time have left the store.
  public void reportExpiry(long timestamp) {
    bounds.revisions().expired(timestamp);
  }

  /// How often samples have moved from the head to blocks.
  public long moves() {
    return bounds.revisions().moves();
  }

  /// The newest exemplars.
  public Exemplars exemplars() {
    return exemplars;
  }

  /// The storage for full chunks.
  public SealedChunks sealed() {
    return sealed;
  }

  /// Moves a window's sealed chunks off the heap if there are enough for one write.
  public void moveMany(Window window) {
    if (window.sealed().size() >= MOVED_AT_ONCE) {
      moveAll(window);
    }
  }

  /// Moves a window's sealed chunks off the heap.
  public void moveAll(Window window) {
    List<Sealed> from = window.sealed();
    if (!from.isEmpty()) {
      List<Chunk> moved = sealed.keep(from.stream().map(Sealed::chunk).toList());
      for (int i = 0; i < moved.size(); i++) {
        from.get(i).series().replace(from.get(i).chunk(), moved.get(i));
      }
      from.clear();
    }
  }

  HeadMetrics metrics() {
    return metrics;
  }

  /// The number of series.
  public int seriesCount() {
    return index.size();
  }

  /// Begins a batch of a client's samples, for one thread.
  public Batch batch() {
    Window window = listener.hasGaps() ? bounds.window().merging() : bounds.window();
    return new Batch(this, window, SampleOrigin.CLIENT, false);
  }

  /// Begins a batch of samples that this member produced at `now`.
  public Batch ownBatch(long now, SampleOrigin origin) {
    return new Batch(this, bounds.own(now), origin, false);
  }

  /// Begins a batch of this member's own metrics at `now`. Unlike a rule result, such a sample can
  /// be late for the rules.
  public Batch metricsBatch(long now) {
    return ownBatch(now, SampleOrigin.MEMBER).reportingLate();
  }

  /// Sets the listener for the arrival of samples.
  public void watch(ArrivalListener newListener) {
    arrivals = newListener;
  }

  /// Notes samples that arrive before a listener is set.
  void arrived(long oldest) {
    if (arrivals.equals(ArrivalListener.NONE)) {
      oldestUnwatched.accumulateAndGet(oldest, Math::min);
    }
  }

  /// The oldest timestamp that arrived before a listener was set, or [Long#MAX_VALUE].
  public long oldestUnwatched() {
    return oldestUnwatched.get();
  }

  /// The listener for the arrival of samples.
  public ArrivalListener arrivals() {
    return arrivals;
  }

  /// Returns the operations that replication needs.
  public HeadReplica replica() {
    return new HeadReplica(this, index);
  }

  CommitListener listener() {
    return listener;
  }

  void listen(CommitListener newListener) {
    listener = newListener;
  }

  /// Finds or creates a series.
  ///
  /// @throws RefusedSeriesException if it is invalid or exceeds a limit
  /// @throws IOException if the WAL cannot be written
  MemSeries series(LabelKey key, Admission admission) throws RefusedSeriesException, IOException {
    MemSeries existing = table.find(key);
    return existing != null ? existing : make(key, admission);
  }

  /// Like [#series], but skips a dropped series that is still in the table.
  MemSeries recreateSeries(LabelKey key, Admission admission)
      throws RefusedSeriesException, IOException {
    return make(key, admission);
  }

  private MemSeries make(LabelKey key, Admission admission)
      throws RefusedSeriesException, IOException {
    Labels labels;
    int bytes;
    try {
      labels = key.toLabels();
      limits.check(labels, count.get());
      checkTeam(labels, admission);
      bytes = memory.admit(labels, admission);
    } catch (RefusedSeriesException e) {
      metrics.refusedSeries();
      throw e;
    }
    try {
      return table.findOrAdd(
          key, () -> memory.add(index.add(labels, key.hash(), this::created), bytes));
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /// What a peer has accepted is not refused, or the members' copies would differ.
  private void checkTeam(Labels labels, Admission admission) throws RefusedSeriesException {
    Optional<String> full = admission == Admission.NEW ? fullTeam(labels) : Optional.empty();
    if (full.isPresent()) {
      throw new RefusedSeriesException(
          Reason.SERIES_LIMIT, "new series rejected: " + quotas.refuse(full.get(), Limit.SERIES));
    }
  }

  private Optional<String> fullTeam(Labels labels) {
    return quotas
        .limitedTeam(labels, Limit.SERIES)
        .filter(team ->
            !quotas.limitsOf(team).allow(Limit.SERIES, index.count(quotas.label(), team) + 1L));
  }

  /// Limits the series of each team from now on.
  public void limit(Quotas teams) {
    quotas = teams;
    memory.shareBy(teams::label);
  }

  /// The number of series with a label value.
  public int seriesCount(String label, String value) {
    return index.count(label, value);
  }

  /// The number of series that match.
  public int seriesCount(List<Matcher> matchers) {
    return index.count(ValueTest.of(matchers));
  }

  private void created(MemSeries series) {
    var record = new ByteOut(256);
    WalRecords.beginSeries(record);
    WalRecords.series(record, series.id(), series.labels());
    try {
      logs.main().append(record);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    metrics.created();
    count.incrementAndGet();
  }

  /// Restores a series from the WAL, or returns the existing one with the same labels.
  public MemSeries restore(long ref, Labels labels) {
    return restore(ref, labels, LabelKey.of(labels));
  }

  MemSeries restore(long ref, Labels labels, LabelKey key) {
    int id = (int) ref;
    int bytes = memory.estimate(labels);
    boolean usable = ref > 0 && ref == id && index.series(id) == null;
    MemSeries series =
        table.findOrAdd(
            key,
            () ->
                memory.add(
                    usable
                        ? index.restore(id, labels, key.hash())
                        : index.add(labels, key.hash(), this::created),
                    bytes));
    count.set(index.size());
    return series;
  }

  /// Whether a stored series fits into memory. If not, the caller skips it, and the head is
  /// partial.
  public boolean admitStored(long ref, Labels labels) {
    boolean fits = has((int) ref) || memory.admitStored(labels);
    if (!fits) {
      index.skip((int) ref);
    }
    return fits;
  }

  void skipStored(int id) {
    index.skip(id);
    memory.skipStored();
  }

  /// The memory that the stored series which were not loaded would need; 0 if the head is complete.
  public long unloadedBytes() {
    return memory.unloadedBytes();
  }

  /// Accounts for a series that holds histograms with this many buckets.
  public void reserveHistogram(MemSeries series, int buckets) {
    memory.addHistogram(series, buckets);
  }

  /// Updates the reservations for the out-of-order samples of all series.
  public void resizeLate() {
    table.all().forEach(memory::resizeLate);
  }

  /// Accounts for a new out-of-order sample. The series' chunks take its out-of-order samples once
  /// there are many, or when memory is short.
  public void storedLate(MemSeries series, Window window) {
    boolean isShort = memory.resizeLate(series) && memory.isShortForLate();
    if (series.foldLate(isShort ? 1 : FOLDED_AT_ONCE, window) == 0 || isShort) {
      memory.resizeLate(series);
    }
  }

  /// Moves the out-of-order samples of all series into their chunks, where they take less memory
  /// and are faster to read.
  ///
  /// @return whether those that remain, for closed ranges, should be written to a block now,
  ///   because memory is short
  public boolean foldLate() {
    Window window = bounds.replay();
    boolean remain = false;
    for (MemSeries series : table.all()) {
      remain |= series.foldLate(1, window) > 0;
      memory.resizeLate(series);
      moveMany(window);
    }
    moveAll(window);
    return memory.takeShortage() && remain;
  }

  @Nullable MemSeries byId(int id) {
    return index.series(id);
  }

  SeriesMemory memory() {
    return memory;
  }

  boolean hasRoomFor(Labels labels) {
    try {
      limits.check(labels, count.get());
    } catch (RefusedSeriesException _) {
      return false;
    }
    return fullTeam(labels).isEmpty() && memory.fits(labels, Admission.NEW);
  }

  /// Restores an exemplar from the WAL.
  public void restore(MemSeries of, Exemplar exemplar) {
    exemplars.add(of.labels(), exemplar);
  }

  /// Returns a selector that tracks the matching series.
  public HeadSelector select(List<Matcher> matchers) {
    return new HeadSelector(index, matchers);
  }

  /// The names of all labels.
  public Set<String> labelNames() {
    return index.names();
  }

  /// Whether any series has a label of this name.
  public boolean hasLabel(String name) {
    return index.hasName(name);
  }

  /// The values of a label.
  public Set<String> labelValues(String name) {
    return index.values(name);
  }

  /// Counts the matching series by each of their labels, and returns their number.
  public int seriesCount(List<Matcher> matchers, LabelCounter counter) {
    return index.count(ValueTest.of(matchers), counter);
  }

  MemSeries[] seriesById() {
    LabelIndex.Created all = index.createdSince(0, Integer.MAX_VALUE);
    return all == null ? new MemSeries[0] : all.series();
  }

  /// Drops everything, as if nothing had been restored.
  void clear() {
    List<MemSeries> gone = table.all();
    table.drop(gone);
    index.drop(gone);
    gone.forEach(memory::remove);
    count.set(0);
    exemplars.clear();
    memory.forgetUnloaded();
    sealed.forgetBefore(Long.MAX_VALUE);
  }

  /// Whether a series has this id.
  public boolean has(int id) {
    return index.series(id) != null;
  }

  /// Durably deletes a time range from the matching series.
  ///
  /// @return the number of series affected
  /// @throws IOException if the WAL cannot be written; a restart may then restore the samples
  public int delete(List<Matcher> matchers, Deletion range) throws IOException {
    var record = new ByteOut(1024);
    WalRecords.beginTombstones(record);
    int count = 0;
    for (MemSeries series : select(matchers).series(CancellationCheck.ENDLESS)) {
      Optional<Deletion> own = series.delete(range);
      if (own.isEmpty()) {
        continue;
      }
      count++;
      WalRecords.tombstone(record, series.id(), own.get().from(), own.get().to());
      if (record.size() > LARGE_RECORD) {
        logDeletions(record);
        WalRecords.beginTombstones(record);
      }
    }
    logDeletions(record);
    return count;
  }

  private void logDeletions(ByteOut record) throws IOException {
    logs.main().await(logs.main().append(record));
    logs.late().await(logs.late().append(record));
  }

  /// Captures the samples before a time, to write them to blocks.
  public HeadCut cut(long before) {
    return HeadCut.of(table.all(), before);
  }

  /// Drops the samples that were written to blocks.
  public void forget(HeadCut written) {
    bounds.revisions().moving();
    written.forgetLate();
    forgetBefore(written.before());
  }

  /// Drops the samples before a time, and the series that become empty.
  public void forgetBefore(long timestamp) {
    bounds.forgetBefore(timestamp);
    List<MemSeries> gone = new ArrayList<>();
    for (MemSeries series : table.all()) {
      if (series.forgetBefore(timestamp) == 0) {
        gone.add(series);
      }
    }
    table.drop(gone);
    index.drop(gone);
    gone.forEach(memory::remove);
    resizeLate();
    sealed.forgetBefore(timestamp);
    count.set(index.size());
    metrics.removed(gone.size());
    LOG.atInfo()
        .addKeyValue("before", timestamp)
        .addKeyValue("seriesDropped", gone.size())
        .addKeyValue("seriesLeft", count.get())
        .log("Head truncated");
  }
}
