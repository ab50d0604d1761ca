package tocsin.rules.promql;

import tocsin.labels.Labels;
import tocsin.memory.MemoryLease;
import tocsin.memory.MemoryLimitException;
import tocsin.memory.MemoryPool;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SeriesSource.Selection;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;
import tocsin.rules.LateInputs;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;

/// Finds the overdue series of one selector. The rules of a group share it, so each series is
/// checked once for an evaluation. Thread-safe.
///
/// The cadences of punctual series are a cache. Without memory for it, each scan estimates them
/// again, as a group's new owner does.
final class SelectorMonitor {
    private static final long CADENCE_BYTES = 64;

    /// A cadence and its entries in [OverdueSeries].
    private static final long OVERDUE_BYTES = 256;

    private static final String LATE_SERIES = "late series";

    private final ReentrantLock lock = new ReentrantLock();
    private final SeriesSource.Selector selector;
    private final long offset;
    private final MemoryPool pool;
    private final MemoryLease cache;
    private long overdueBytes;
    private Scan last =
            new Scan(Long.MIN_VALUE, Selection.EMPTY, new BitSet(), OverdueSeries.NONE, false);

    /// One for each series of the last scan or, if `evicted`, for those that were behind.
    private List<SeriesCadence> cadences = List.of();

    private boolean evicted;

    private record Scan(
            long at, Selection selection, BitSet live, OverdueSeries behind, boolean streaming) {
        Stream<Labels> liveSeries() {
            return live.stream().mapToObj(i -> selection.series().get(i).labels());
        }
    }

    SelectorMonitor(SeriesSource.Selector selector, long offsetMillis, MemoryPool pool) {
        this.selector = selector;
        this.offset = offsetMillis;
        this.pool = pool;
        this.cache = pool.lease();
    }

    /// Checks the selectors of one expression. All times are in milliseconds.
    ///
    /// @throws MemoryLimitException if there is no memory to wait for late series
    static LateInputs check(
            List<SelectorMonitor> monitors, long at, long tolerance, long grace, boolean resuming)
            throws SourceException {
        var scans = new ArrayList<Scan>();
        OverdueSeries behind = OverdueSeries.NONE;
        boolean streaming = false;
        for (SelectorMonitor monitor : monitors) {
            if (monitor.offset < tolerance) {
                Scan scan = monitor.scanOnce(at, tolerance, grace, resuming);
                scans.add(scan);
                behind = behind.plus(scan.behind());
                streaming |= scan.streaming();
            }
        }
        return behind.toInputs(scans.stream().flatMap(Scan::liveSeries), streaming);
    }

    private Scan scanOnce(long at, long tolerance, long grace, boolean resuming)
            throws SourceException {
        lock.lock();
        try {
            if (at != last.at()) {
                last = scan(at, tolerance, grace, resuming || evicted);
            }
            return last;
        } finally {
            lock.unlock();
        }
    }

    private Scan scan(long at, long tolerance, long grace, boolean resuming)
            throws SourceException {
        Selection selection = selector.select(at - tolerance, at - offset);
        List<SeriesCadence> all = cadencesOf(selection);
        var buffer = new SampleBuffer();
        var behind = new ArrayList<SeriesCadence>();
        var live = new BitSet(all.size());
        boolean streaming = false;
        for (int i = 0; i < all.size(); i++) {
            SeriesCadence cadence = all.get(i);
            if (resuming) {
                cadence.assumeStreaming();
            }
            cadence.update(
                    selection.series().get(i), at - offset, tolerance - offset, grace, buffer);
            streaming |= cadence.isStreaming();
            live.set(i, cadence.isLive());
            if (cadence.isBehind()) {
                behind.add(cadence);
            }
        }
        List<SeriesCadence> tracked = track(behind);
        cache.close();
        evicted = !cache.tryGrow(CADENCE_BYTES * (all.size() - tracked.size()));
        cadences = evicted ? tracked : all;
        return new Scan(at, selection, live, OverdueSeries.of(tracked, at, offset), streaming);
    }

    @SuppressWarnings("ReferenceEquality") // An unchanged selection is the same instance.
    private List<SeriesCadence> cadencesOf(Selection selection) {
        if (selection == last.selection() && !evicted) {
            return cadences;
        }
        Map<Labels, SeriesCadence> known = HashMap.newHashMap(cadences.size());
        cadences.forEach(cadence -> known.put(cadence.labels(), cadence));
        return selection.series().stream()
                .map(series -> known.computeIfAbsent(series.labels(), SeriesCadence::new))
                .toList();
    }

    /// Returns the series, or none if they do not fit and nothing waits for them. Evaluating
    /// without awaited series would resolve their alerts, so the rule fails instead.
    private List<SeriesCadence> track(List<SeriesCadence> behind) {
        try {
            reserveOverdue(behind.size());
            return behind;
        } catch (MemoryLimitException e) {
            if (behind.stream().anyMatch(SeriesCadence::isAwaited)) {
                throw e;
            }
            reserveOverdue(0);
            return List.of();
        }
    }

    private void reserveOverdue(int series) {
        pool.displaceLeases(LATE_SERIES, OVERDUE_BYTES * series - overdueBytes);
        overdueBytes = OVERDUE_BYTES * series;
    }

    void close() {
        selector.close();
        cache.close();
        reserveOverdue(0);
    }
}
