package tocsin.rules.promql;

import tocsin.labels.Labels;
import tocsin.memory.MemoryLease;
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

    private final ReentrantLock lock = new ReentrantLock();
    private final SeriesSource.Selector selector;
    private final long offset;
    private final MemoryLease memory;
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

    SelectorMonitor(SeriesSource.Selector selector, long offsetMillis, MemoryLease memory) {
        this.selector = selector;
        this.offset = offsetMillis;
        this.memory = memory;
    }

    /// Checks the selectors of one expression. All times are in milliseconds.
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
        retain(all, behind);
        return new Scan(at, selection, live, OverdueSeries.of(behind, at, offset), streaming);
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

    /// Series that are behind are kept even above the limit, so that other caches make room for
    /// them.
    private void retain(List<SeriesCadence> all, List<SeriesCadence> behind) {
        memory.close();
        memory.add(OVERDUE_BYTES * behind.size());
        evicted = !memory.tryGrow(CADENCE_BYTES * (all.size() - behind.size()));
        cadences = evicted ? behind : all;
    }

    void close() {
        selector.close();
        memory.close();
    }
}
