package tocsin.storage.head;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.memory.Admission;
import tocsin.promql.source.ArrivalListener;
import tocsin.promql.value.FloatHistogram;
import tocsin.promql.value.StaleMarker;
import tocsin.storage.chunk.IntHistogram;
import tocsin.storage.codec.ByteOut;
import tocsin.storage.head.Exemplars.Exemplar;
import tocsin.storage.wal.HistogramRecords;
import tocsin.storage.wal.LogSink;
import tocsin.storage.wal.WalRecords;

/// Samples that are validated against one window and committed together. Confined to one thread.
///
/// A replacement is logged in the out-of-order WAL as a deletion of its timestamp, followed by the
/// new sample. Releases that do not know replacements can replay that too.
public final class Batch {
  /// Records of about 64 KiB: large enough to compress, far below what a segment holds.
  private static final int RECORD_SAMPLES = 4096;

  /// A rule that has not written for this long has lost its series to their sender.
  private static final long RULE_PRECEDENCE_MILLIS = Duration.ofMinutes(5).toMillis();

  private final Head head;
  private final Window window;
  private final SampleOrigin origin;
  private final boolean fromPeer;

  private @Nullable MemSeries series;
  private final Log main = new Log();
  private final Log late = new Log();
  private final List<LoggedExemplar> exemplars = new ArrayList<>();

  private final List<Replacement> replacements = new ArrayList<>();

  /// The samples at which a peer has another value.
  private final List<Conflict> conflicts = new ArrayList<>();

  private boolean reportsLate;
  private @Nullable String shortage;

  private record Replacement(
      MemSeries series,
      long timestamp,
      long bits,
      @Nullable FloatHistogram histogram,
      boolean changed) {
    void addTo(Log log) {
      if (histogram == null) {
        log.add(series.id(), timestamp, bits);
      } else {
        log.histograms.add(new Logged(series.id(), timestamp, null, histogram));
      }
    }
  }

  private record Conflict(MemSeries series, long timestamp) {}

  /// The samples for one of the two logs.
  private static final class Log {
    int[] refs = new int[16];
    long[] timestamps = new long[16];
    long[] bits = new long[16];
    int floats;
    final List<Logged> histograms = new ArrayList<>();

    void add(int ref, long timestamp, long raw) {
      if (floats == refs.length) {
        // Three steps reach the 2,000 samples of a usual request.
        int capacity = floats < 128 ? 128 : floats < 2_048 ? 4 * floats : 2 * floats;
        refs = Arrays.copyOf(refs, capacity);
        timestamps = Arrays.copyOf(timestamps, capacity);
        bits = Arrays.copyOf(bits, capacity);
      }
      refs[floats] = ref;
      timestamps[floats] = timestamp;
      bits[floats++] = raw;
    }

    int size() {
      return floats + histograms.size();
    }

    void clear() {
      floats = 0;
      histograms.clear();
    }
  }

  private record LoggedExemplar(int ref, Exemplar exemplar) {}

  private record Logged(
      int ref, long timestamp, @Nullable IntHistogram integers, @Nullable FloatHistogram floats) {
    boolean isCustom() {
      int schema = integers != null ? integers.schema() : floats == null ? 0 : floats.schema();
      return schema == FloatHistogram.CUSTOM_BUCKETS_SCHEMA;
    }
  }

  Batch(Head head, Window window, SampleOrigin origin, boolean fromPeer) {
    this.head = head;
    this.window = window;
    this.origin = origin;
    this.fromPeer = fromPeer;
    this.reportsLate = fromPeer || origin == SampleOrigin.CLIENT;
  }

  /// Reports this member's own samples as late too.
  Batch reportingLate() {
    reportsLate = true;
    return this;
  }

  /// Selects the series for the following samples, creating it if necessary.
  ///
  /// @throws RefusedSeriesException if it is invalid or exceeds a limit
  /// @throws IOException if the WAL cannot be written
  public void on(LabelKey labels) throws RefusedSeriesException, IOException {
    series = head.series(labels, admission());
  }

  /// Selects a series that [HeadReplica#series] returned.
  public void select(MemSeries known) {
    series = known;
  }

  private Admission admission() {
    return fromPeer ? Admission.REPLICATED : Admission.NEW;
  }

  private MemSeries current() {
    if (series == null) {
      throw new IllegalStateException("no series is selected");
    }
    return series;
  }

  /// Returns the selected series, unless the sample is out of order and there is no memory for it.
  private MemSeries admit(long timestamp) throws RefusedSeriesException {
    MemSeries selected = current();
    if (window.keepsOutsideChunks(timestamp) && !fromPeer) {
      try {
        head.memory().admitLate(selected);
      } catch (RefusedSeriesException e) {
        shortage = e.getMessage();
        throw e;
      }
    }
    return selected;
  }

  /// Why samples were refused only for now, if any were. Their sender should retry after the
  /// commit.
  public Optional<String> retryReason() {
    return Optional.ofNullable(shortage);
  }

  /// Replaces the selected series after the head has dropped it.
  private MemSeries recreateSeries() throws RefusedSeriesException, IOException {
    MemSeries fresh = head.recreateSeries(LabelKey.of(current().labels()), admission());
    series = fresh;
    return fresh;
  }

  /// Whether a zero at the counter's start time would be in order for the selected series.
  ///
  /// @param timestamp that of the sample which follows the zero
  public boolean takesStart(long start, long timestamp) {
    window.expect(timestamp);
    return takesStart(start);
  }

  /// The same without the sample, so it is false while the store is empty.
  public boolean takesStart(long start) {
    return start != 0 && window.takesInOrder(start) && current().endsBefore(start);
  }

  /// Adds a float to the current series.
  public AppendResult add(long timestamp, double value) throws RefusedSeriesException, IOException {
    long raw = Double.doubleToRawLongBits(value);
    if (yieldsToRule(timestamp)) {
      return AppendResult.OVERRULED;
    }
    MemSeries into = admit(timestamp);
    AppendResult verdict = into.append(timestamp, raw, window);
    while (verdict == AppendResult.SERIES_GONE) {
      into = recreateSeries();
      verdict = into.append(timestamp, raw, window);
    }
    if (verdict.isNew()) {
      log(verdict).add(into.id(), timestamp, raw);
    }
    noteWriter(into, verdict, StaleMarker.is(value));
    return overrules(into, verdict)
        ? overwrite(timestamp, raw, null)
        : recordResult(into, timestamp, verdict);
  }

  /// Adds a histogram with integer counts to the current series.
  public AppendResult add(long timestamp, IntHistogram histogram)
      throws RefusedSeriesException, IOException {
    if (yieldsToRule(timestamp)) {
      return AppendResult.OVERRULED;
    }
    MemSeries into = admit(timestamp);
    AppendResult verdict = into.append(timestamp, histogram, window);
    while (verdict == AppendResult.SERIES_GONE) {
      into = recreateSeries();
      verdict = into.append(timestamp, histogram, window);
    }
    if (verdict.isNew()) {
      head.reserveHistogram(
          into, histogram.positiveDeltas().length + histogram.negativeDeltas().length);
      log(verdict).histograms.add(new Logged(into.id(), timestamp, histogram, null));
    }
    noteWriter(into, verdict, false);
    return overrules(into, verdict)
        ? overwrite(timestamp, 0, histogram.toFloat())
        : recordResult(into, timestamp, verdict);
  }

  /// Adds a histogram with float counts to the current series.
  public AppendResult add(long timestamp, FloatHistogram histogram)
      throws RefusedSeriesException, IOException {
    if (yieldsToRule(timestamp)) {
      return AppendResult.OVERRULED;
    }
    MemSeries into = admit(timestamp);
    AppendResult verdict = into.append(timestamp, histogram, window);
    while (verdict == AppendResult.SERIES_GONE) {
      into = recreateSeries();
      verdict = into.append(timestamp, histogram, window);
    }
    if (verdict.isNew()) {
      head.reserveHistogram(
          into, histogram.positiveBuckets().length + histogram.negativeBuckets().length);
      log(verdict).histograms.add(new Logged(into.id(), timestamp, null, histogram));
    }
    noteWriter(into, verdict, false);
    return overrules(into, verdict)
        ? overwrite(timestamp, 0, histogram)
        : recordResult(into, timestamp, verdict);
  }

  /// While rules are being moved, Prometheus sends the series that they write here too. Samples of
  /// both would count twice in a range, and put each other out of order.
  private boolean yieldsToRule(long timestamp) {
    MemSeries into = current();
    return into.isRecorded
        && origin == SampleOrigin.CLIENT
        && !fromPeer
        && into.endsNear(timestamp, RULE_PRECEDENCE_MILLIS);
  }

  private void noteWriter(MemSeries into, AppendResult verdict, boolean ends) {
    boolean sent = origin == SampleOrigin.CLIENT;
    if (verdict == AppendResult.STORED && into.isSent != sent) {
      into.isSent = sent;
    }
    if (!sent && hasNameOfResult(into)) {
      into.isRecorded = !ends;
    }
  }

  /// Any other name may be that of a scraped metric. A rule that reads and records it would repeat
  /// its last value for ever if the scrapes yielded.
  private static boolean hasNameOfResult(MemSeries series) {
    return isOfAlerts(series) || series.labels().get(Labels.METRIC_NAME).contains(":");
  }

  private static boolean isOfAlerts(MemSeries series) {
    return series.labels().get(Labels.METRIC_NAME).startsWith("ALERTS");
  }

  /// A scraper's samples of a member must not yield to that member's own.
  private boolean isOfRule(MemSeries into) {
    return origin == SampleOrigin.RECORDING_RULE || isOfAlerts(into);
  }

  /// Whether a peer's or a sender's result arrived before this member's own.
  private boolean overrules(MemSeries into, AppendResult verdict) {
    return (verdict == AppendResult.DUPLICATE || verdict == AppendResult.OUT_OF_ORDER)
        && origin != SampleOrigin.CLIENT
        && !fromPeer
        && (into.writtenByPeer || (into.isSent && isOfRule(into)));
  }

  /// Stores a rule's float in the current series, in place of any sample at its timestamp.
  public AppendResult replace(long timestamp, double value)
      throws RefusedSeriesException, IOException {
    return yieldsToOwnResult()
        ? add(timestamp, value)
        : overwrite(timestamp, Double.doubleToRawLongBits(value), null);
  }

  /// Stores a rule's histogram in the current series, in place of any sample at its timestamp.
  public AppendResult replace(long timestamp, FloatHistogram histogram)
      throws RefusedSeriesException, IOException {
    return yieldsToOwnResult() ? add(timestamp, histogram) : overwrite(timestamp, 0, histogram);
  }

  /// Each member corrects its own results of a recording rule.
  private boolean yieldsToOwnResult() {
    return fromPeer && origin == SampleOrigin.RECORDING_RULE && !current().writtenByPeer;
  }

  private AppendResult overwrite(long timestamp, long bits, @Nullable FloatHistogram histogram)
      throws RefusedSeriesException, IOException {
    MemSeries into = current();
    if (!fromPeer && timestamp < window.headStart()) {
      head.memory().admitLate(into);
    }
    AppendResult verdict = into.overwrite(timestamp, bits, histogram, window);
    while (verdict == AppendResult.SERIES_GONE) {
      into = recreateSeries();
      verdict = into.overwrite(timestamp, bits, histogram, window);
    }
    into.isOwn = true;
    replacements.add(new Replacement(into, timestamp, bits, histogram, verdict.isNew()));
    if (verdict.isNew()) {
      if (histogram != null) {
        head.reserveHistogram(
            into, histogram.positiveBuckets().length + histogram.negativeBuckets().length);
      }
      head.storedLate(into, window);
      head.moveMany(window);
    }
    return verdict;
  }

  /// Adds an exemplar of the current series.
  public Exemplars.Outcome add(Exemplar exemplar) {
    MemSeries of = current();
    Exemplars.Outcome outcome = head.exemplars().add(of.labels(), exemplar);
    if (outcome == Exemplars.Outcome.KEPT) {
      exemplars.add(new LoggedExemplar(of.id(), exemplar));
    }
    return outcome;
  }

  private Log log(AppendResult verdict) {
    return verdict == AppendResult.STORED_LATE ? late : main;
  }

  private AppendResult recordResult(MemSeries into, long timestamp, AppendResult verdict) {
    if (verdict == AppendResult.STORED_LATE) {
      head.storedLate(into, window);
    }
    head.moveMany(window);
    boolean own = origin != SampleOrigin.CLIENT;
    if (own) {
      into.isOwn = true;
      if (fromPeer ? verdict.isNew() : verdict == AppendResult.STORED) {
        into.writtenByPeer = fromPeer;
      } else if (fromPeer && verdict == AppendResult.DUPLICATE) {
        conflicts.add(new Conflict(into, timestamp));
      }
    }
    if (verdict.isStored() || fromPeer) {
      return verdict;
    }
    head.metrics().refused(verdict);
    return into.isOwn && !own ? AppendResult.OVERRULED : verdict;
  }

  /// Writes the samples to the WAL. For a client's samples, it also waits for replication.
  ///
  /// @throws IOException if the write fails; the samples are then readable but not durable
  public void commit() throws IOException {
    CommitListener listener = head.listener();
    long oldest = window.oldest();
    if (oldest != Long.MAX_VALUE) {
      listener.stored(origin, oldest);
    }
    window.close();
    reportArrival(oldest);
    head.moveAll(window);
    int histograms = main.histograms.size() + late.histograms.size();
    head.metrics().appended(main.floats + late.floats, histograms, late.size());
    List<ByteOut> inOrder = records(main);
    exemplars.forEach(each -> inOrder.add(record(each)));
    List<ByteOut> outOfOrder = records(late);
    if (!fromPeer) {
      // Before the disk can fail: a retry would find the samples present, and publish
      // nothing.
      listener.publish(origin, inOrder);
      listener.publish(origin, outOfOrder);
      listener.publish(origin, replacementsForPeers());
    }
    // The main log goes first, because it defines the series of both.
    write(inOrder, head.logs().main());
    logReplacements();
    write(outOfOrder, head.logs().late());
    main.clear();
    late.clear();
    exemplars.clear();
    replacements.clear();
    conflicts.clear();
    if (origin == SampleOrigin.CLIENT && !fromPeer) {
      listener.awaitReplication();
    }
  }

  private void reportArrival(long oldest) {
    if (!reportsLate) {
      return;
    }
    head.arrived(oldest);
    ArrivalListener listener = head.arrivals();
    boolean fromSender = origin == SampleOrigin.CLIENT;
    if (fromSender && oldest != Long.MAX_VALUE) {
      listener.received(oldest);
    }
    long through = listener.evaluatedThrough();
    var report = new LateReport(head, listener::late, through);
    if (oldest <= through) {
      forEachSample((id, timestamp) -> {
        if (!fromSender) {
          report.add(id, timestamp);
        } else if (timestamp <= through) {
          report(id, timestamp, listener::lateFromSender);
        }
      });
    }
    if (fromSender && listener.wantsPunctual()) {
      ObjLongConsumer<Labels> punctual = listener::punctualFromSender;
      forEachSample((id, timestamp) -> {
        if (timestamp > through) {
          report(id, timestamp, punctual);
        }
      });
    }
    conflicts.forEach(each -> report.add(each.series().id(), each.timestamp()));
    for (Replacement each : replacements) {
      if (each.changed()) {
        report.add(each.series().id(), each.timestamp());
      }
    }
    report.flush();
  }

  private interface SampleVisitor {
    void visit(int seriesId, long timestamp);
  }

  private void forEachSample(SampleVisitor visitor) {
    for (Log log : List.of(main, late)) {
      for (int i = 0; i < log.floats; i++) {
        visitor.visit(log.refs[i], log.timestamps[i]);
      }
      log.histograms.forEach(each -> visitor.visit(each.ref(), each.timestamp()));
    }
  }

  private void report(int seriesId, long timestamp, ObjLongConsumer<Labels> to) {
    MemSeries series = head.byId(seriesId);
    if (series != null) {
      to.accept(series.labels(), timestamp);
    }
  }

  /// Only a group's owner writes its `ALERTS`, so peers get those even if nothing changed here.
  private List<ByteOut> replacementsForPeers() {
    if (replacements.isEmpty()) {
      return List.of();
    }
    var samples = new Log();
    for (Replacement each : replacements) {
      if (each.changed() || origin == SampleOrigin.MEMBER) {
        each.addTo(samples);
      }
    }
    return records(samples).stream().map(WalRecords::replacing).toList();
  }

  private void logReplacements() throws IOException {
    for (int from = 0; from < replacements.size(); from += RECORD_SAMPLES) {
      int to = Math.min(replacements.size(), from + RECORD_SAMPLES);
      head.loggingReplacements.lock();
      try {
        logIfCurrent(replacements.subList(from, to));
      } finally {
        head.loggingReplacements.unlock();
      }
    }
  }

  /// Skips a sample that has since been replaced again or written to a block.
  private void logIfCurrent(List<Replacement> some) throws IOException {
    var deletions = new ByteOut(1024);
    WalRecords.beginTombstones(deletions);
    var samples = new Log();
    for (Replacement each : some) {
      long timestamp = each.timestamp();
      if (each.changed() && each.series().holds(timestamp, each.bits(), each.histogram())) {
        WalRecords.tombstone(deletions, each.series().id(), timestamp, timestamp);
        each.addTo(samples);
      }
    }
    if (samples.size() > 0) {
      LogSink log = head.logs().late();
      log.append(deletions);
      for (ByteOut record : records(samples)) {
        log.append(record);
      }
    }
  }

  /// Also waits for earlier records, which may hold the samples that this batch found present.
  private static void write(List<ByteOut> records, LogSink log) throws IOException {
    for (ByteOut record : records) {
      log.append(record);
    }
    log.await(log.last());
  }

  private static List<ByteOut> records(Log of) {
    var records = new ArrayList<ByteOut>();
    for (int from = 0; from < of.floats; from += RECORD_SAMPLES) {
      records.add(samples(of, from, Math.min(of.floats, from + RECORD_SAMPLES)));
    }
    of.histograms.forEach(each -> records.add(histogram(each)));
    return records;
  }

  private static ByteOut record(LoggedExemplar logged) {
    var record = new ByteOut(128);
    Exemplar exemplar = logged.exemplar();
    WalRecords.exemplar(
        record, logged.ref(), exemplar.timestampMillis(), exemplar.value(), exemplar.labels());
    return record;
  }

  private static ByteOut samples(Log of, int from, int to) {
    var record = new ByteOut(32 + 14 * (to - from));
    int ref = of.refs[from];
    long timestamp = of.timestamps[from];
    WalRecords.beginSamples(record, ref, timestamp);
    for (int i = from; i < to; i++) {
      WalRecords.sample(record, (long) of.refs[i] - ref, of.timestamps[i] - timestamp, of.bits[i]);
    }
    return record;
  }

  private static ByteOut histogram(Logged each) {
    var record = new ByteOut(256);
    if (each.integers() != null) {
      WalRecords.beginHistograms(record, each.isCustom(), each.ref(), each.timestamp());
      record.varint(0).varint(0);
      HistogramRecords.write(record, each.integers());
    } else if (each.floats() != null) {
      WalRecords.beginFloatHistograms(record, each.isCustom(), each.ref(), each.timestamp());
      record.varint(0).varint(0);
      HistogramRecords.write(record, each.floats());
    }
    return record;
  }
}
