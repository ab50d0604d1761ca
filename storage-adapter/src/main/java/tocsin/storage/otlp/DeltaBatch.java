package tocsin.storage.otlp;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.Consumer;
import tocsin.labels.Labels;
import tocsin.promql.histogram.Histograms;
import tocsin.promql.value.FloatHistogram;
import tocsin.storage.head.AppendResult;
import tocsin.storage.head.Batch;
import tocsin.storage.head.LabelKey;
import tocsin.storage.head.RefusedSeriesException;
import tocsin.storage.otlp.StoredTotals.Lookup;

/// Converts the delta points of one request to cumulative samples. Confined to its thread.
///
/// ## Algorithm
///
/// The running total of a series is its last sample. There is no other state, so totals survive
/// whatever samples survive.
///
/// 1. One member at a time converts ([DeltaPeers]), and it holds a lock from reading a total to
///    appending the next. Concurrent requests therefore take turns.
/// 2. Another member may have converted the previous point, and its sample may not be here yet. So
///    unless a point starts exactly at the last sample, all peers are asked for theirs. An
///    acknowledged sample is on two members, so one of those asked has it.
/// 3. A point after the last sample is stored as that sample plus its delta. If its period starts
///    after that sample, the old total is repeated at the start, so that `increase` sees the rise
///    however long the exporter was silent. The first point follows a zero in the same way.
/// 4. A point before the last sample was overtaken. The total of that time is repeated at its
///    timestamp, and its delta is added one millisecond after the last sample.
/// 5. The points of one millisecond are added up. Those that come in a later request are added
///    after the last sample too, if [CountedPoints] shows that they are no retry.
///
/// ## Invariants
///
/// - Every counted point has a sample at its timestamp. That is how a retry is recognized.
/// - No sample is ever replaced, and none is lower than an earlier one unless a delta is negative.
final class DeltaBatch {
  /// Limits the memory of the waiting deltas, and the size of a lookup.
  private static final long MAX_PENDING_BYTES = 2 << 20;

  private static final long DELTA_BYTES = 200;

  private final Batch batch;
  private final StoredTotals stored;
  private final CountedPoints counted;
  private final PeerTotals peers;
  private final Map<Labels, List<Delta>> pending = new LinkedHashMap<>();
  private long pendingBytes;

  /// The series that `batch` appends to.
  private Labels selected = Labels.EMPTY;

  /// Asks the other members for their totals.
  interface PeerTotals {
    /// The peers of a member that converts on its own.
    PeerTotals NONE =
        new PeerTotals() {
          @Override
          public boolean exist() {
            return false;
          }

          @Override
          public Map<Labels, Map<Long, Total>> read(List<Lookup> lookups) {
            return Map.of();
          }
        };

    /// Whether there is anyone to ask.
    boolean exist();

    /// Returns the totals by series and timestamp; nothing for a series that no peer has.
    Map<Labels, Map<Long, Total>> read(List<Lookup> lookups) throws IOException;
  }

  /// Takes the samples of one point.
  interface Point {
    void add(Labels series, long at, Total delta) throws IOException;
  }

  /// One sample of a point.
  ///
  /// @param start the start of its period; 0 if it is unknown
  private record Delta(long start, long at, long nanos, Total change, Consumer<String> rejection) {}

  /// Creates a batch that appends to `batch`, whose selected series it changes.
  DeltaBatch(Batch batch, StoredTotals stored, CountedPoints counted, PeerTotals peers) {
    this.batch = batch;
    this.stored = stored;
    this.counted = counted;
    this.peers = peers;
  }

  /// Begins a point. Errors go to `rejection`, at the latest during [#flush].
  Point point(OtlpPoint.Basis basis, Consumer<String> rejection) {
    long start = OtlpPointReader.millis(basis.startNanos());
    return (series, at, change) ->
        add(series, new Delta(start, at, basis.nanos(), change, rejection));
  }

  private void add(Labels series, Delta delta) throws IOException {
    if (!delta.change().isFinite()) {
      delta.rejection().accept("a delta that is not a finite number for series " + series);
      return;
    }
    pending.computeIfAbsent(series, _ -> new ArrayList<>()).add(delta);
    FloatHistogram histogram = delta.change().histogram();
    pendingBytes += DELTA_BYTES + (histogram == null ? 0 : 16L * Histograms.samples(histogram));
    series.forEachLabel((name, value) -> pendingBytes += name.length() + value.length());
    if (pendingBytes > MAX_PENDING_BYTES) {
      flush();
    }
  }

  /// Appends the samples for all waiting deltas.
  void flush() throws IOException {
    pending
        .values()
        .forEach(deltas ->
            deltas.sort(Comparator.comparingLong(Delta::at).thenComparingLong(Delta::nanos)));
    Map<Labels, Map<Long, Total>> elsewhere = peers.exist() ? peers.read(uncertain()) : Map.of();
    for (var entry : pending.entrySet()) {
      Labels series = entry.getKey();
      List<Delta> deltas = entry.getValue();
      counted.lock.lock();
      try {
        NavigableMap<Long, Total> totals = stored.read(new Lookup(series, deltas.getFirst().at()));
        elsewhere.getOrDefault(series, Map.of()).forEach(totals::putIfAbsent);
        var byMillisecond = new LinkedHashMap<Long, List<Delta>>();
        deltas.forEach(
            delta -> byMillisecond.computeIfAbsent(delta.at(), _ -> new ArrayList<>(1)).add(delta));
        for (List<Delta> together : byMillisecond.values()) {
          convert(series, together, totals);
        }
      } finally {
        counted.lock.unlock();
      }
    }
    pending.clear();
    pendingBytes = 0;
  }

  /// The series whose last sample here may not be their last.
  private List<Lookup> uncertain() throws IOException {
    var lookups = new ArrayList<Lookup>();
    for (var entry : pending.entrySet()) {
      Delta first = entry.getValue().getFirst();
      var lookup = new Lookup(entry.getKey(), first.at());
      NavigableMap<Long, Total> totals = stored.read(lookup);
      if (totals.isEmpty() || totals.lastKey() != first.start()) {
        lookups.add(lookup);
      }
    }
    return lookups;
  }

  /// @param together the deltas of one millisecond
  private void convert(Labels series, List<Delta> together, NavigableMap<Long, Total> totals)
      throws IOException {
    long at = together.getFirst().at();
    Optional<Map<Long, Double>> known =
        totals.containsKey(at) ? counted.of(series, at) : Optional.empty();
    List<Delta> added = withoutRetries(series, together, known.orElse(Map.of()));
    if (added.isEmpty()) {
      return;
    }
    Delta first = added.getFirst();
    Total sum = added.stream().map(Delta::change).reduce(Total::plus).orElseThrow();
    selected = series;
    try {
      batch.on(LabelKey.of(series));
      AppendResult verdict =
          known.isPresent()
              ? storeAfterLast(sum, totals)
              : append(new Delta(first.start(), at, first.nanos(), sum, first.rejection()), totals);
      if (verdict.isStored()) {
        added.forEach(each -> counted.add(series, at, each.nanos(), each.change().amount()));
      } else {
        added.forEach(each -> each.rejection().accept(verdict.message() + " for series " + series));
      }
    } catch (RefusedSeriesException e) {
      added.forEach(each -> each.rejection().accept(String.valueOf(e.getMessage())));
    }
  }

  /// Rejects a point that has the nanosecond of another, but not its amount.
  private static List<Delta> withoutRetries(
      Labels series, List<Delta> together, Map<Long, Double> known) {
    var added = new LinkedHashMap<Long, Delta>();
    for (Delta delta : together) {
      Delta twin = added.get(delta.nanos());
      Double amount = twin == null ? known.get(delta.nanos()) : (Double) twin.change().amount();
      if (amount == null) {
        added.put(delta.nanos(), delta);
      } else if (amount != delta.change().amount()) {
        delta.rejection().accept(AppendResult.DUPLICATE.message() + " for series " + series);
      }
    }
    return List.copyOf(added.values());
  }

  private AppendResult append(Delta delta, NavigableMap<Long, Total> totals)
      throws RefusedSeriesException, IOException {
    Total change = delta.change();
    if (totals.isEmpty()) {
      storeAtStart(delta, change.zero(), totals);
      if (totals.isEmpty() && batch.takesStart(delta.at() - 1, delta.at())) {
        // The start is unknown or too old, but the total was zero before this point.
        store(delta.at() - 1, change.zero(), totals);
      }
      return store(delta.at(), change, totals);
    }
    Map.Entry<Long, Total> last = totals.lastEntry();
    if (delta.at() > last.getKey()) {
      if (delta.start() > last.getKey()) {
        storeAtStart(delta, last.getValue(), totals);
      }
      return store(delta.at(), last.getValue().plus(change), totals);
    }
    Map.Entry<Long, Total> previous = totals.lowerEntry(delta.at());
    Total before = previous == null ? change.zero() : previous.getValue();
    Total present = totals.get(delta.at());
    if (present != null) {
      boolean isRetry =
          present.amount() == before.plus(change).amount() || present.amount() == before.amount();
      return isRetry ? AppendResult.SAME : AppendResult.DUPLICATE;
    }
    AppendResult marked = store(delta.at(), before, totals);
    return marked.isStored() ? storeAfterLast(change, totals) : marked;
  }

  private AppendResult storeAfterLast(Total change, NavigableMap<Long, Total> totals)
      throws RefusedSeriesException, IOException {
    return store(totals.lastKey() + 1, totals.lastEntry().getValue().plus(change), totals);
  }

  private void storeAtStart(Delta delta, Total total, NavigableMap<Long, Total> totals)
      throws RefusedSeriesException, IOException {
    // The start itself is the timestamp of the previous point, which may yet arrive.
    long at = delta.start() + 1;
    if (delta.start() != 0 && at < delta.at() && batch.takesStart(at, delta.at())) {
      store(at, total, totals);
    }
  }

  private AppendResult store(long at, Total total, NavigableMap<Long, Total> totals)
      throws RefusedSeriesException, IOException {
    FloatHistogram histogram = total.histogram();
    AppendResult verdict =
        histogram == null
            ? batch.add(at, total.value())
            : batch.add(at, Histograms.hinted(histogram, FloatHistogram.CounterResetHint.UNKNOWN));
    if (verdict.isStored()) {
      totals.put(at, total);
      counted.stored(selected, at);
    }
    return verdict;
  }
}
