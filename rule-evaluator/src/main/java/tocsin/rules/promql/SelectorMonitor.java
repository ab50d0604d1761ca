package tocsin.rules.promql;

import tocsin.labels.Labels;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SeriesSource.Selection;
import tocsin.promql.source.SeriesSource.Series;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;
import tocsin.rules.LateData;
import tocsin.rules.LateInputs;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;

/// Finds the overdue series of one selector. The rules of a group share it, so each series is
/// checked once for an evaluation. Thread-safe.
final class SelectorMonitor {
    private final ReentrantLock lock = new ReentrantLock();
    private final SeriesSource.Selector selector;
    private final long offset;
    private Selection selection = Selection.EMPTY;
    private List<SeriesCadence> cadences = List.of();
    private List<SeriesCadence> behind = List.of();
    private boolean streaming;
    private long checkedAt = Long.MIN_VALUE;

    SelectorMonitor(SeriesSource.Selector selector, long offsetMillis) {
        this.selector = selector;
        this.offset = offsetMillis;
    }

    private static final class Findings {
        final Map<Labels, Long> overdue = new HashMap<>();
        final Map<Labels, Long> awaited = new HashMap<>();
        final Map<Labels, Long> ages = new HashMap<>();
        final Set<Labels> expired = new HashSet<>();
        boolean streaming;
    }

    /// Checks the selectors of one expression. All times are in milliseconds.
    static LateInputs check(
            List<SelectorMonitor> monitors, long at, long tolerance, long grace, boolean resuming)
            throws SourceException {
        var found = new Findings();
        for (SelectorMonitor monitor : monitors) {
            if (monitor.offset < tolerance) {
                monitor.collect(at, tolerance, grace, resuming, found);
            }
        }
        List<Labels> others =
                found.awaited.isEmpty()
                        ? List.of()
                        : monitors.stream()
                                .flatMap(monitor -> monitor.liveSeries().stream())
                                .filter(series -> !found.awaited.containsKey(series))
                                .toList();
        Optional<LateData> summary =
                found.ages.values().stream()
                        .max(Comparator.naturalOrder())
                        .map(age ->
                                new LateData(
                                        found.ages.size(),
                                        Duration.ofMillis(age),
                                        !found.awaited.isEmpty()));
        return new LateInputs(
                found.overdue, found.awaited, others, found.expired, summary, found.streaming);
    }

    private void collect(long at, long tolerance, long grace, boolean resuming, Findings found)
            throws SourceException {
        lock.lock();
        try {
            if (at != checkedAt) {
                scan(at - offset, tolerance - offset, grace, resuming);
                checkedAt = at;
            }
            behind.forEach(series -> report(series, found));
            found.streaming |= streaming;
        } finally {
            lock.unlock();
        }
    }

    private void report(SeriesCadence series, Findings found) {
        if (series.state() == SeriesCadence.State.EXPIRED) {
            found.expired.add(series.labels());
            return;
        }
        found.overdue.put(series.labels(), series.interval());
        if (series.state() == SeriesCadence.State.LATE) {
            found.ages.put(series.labels(), checkedAt - series.newest());
        }
        if (series.isAwaited()) {
            found.awaited.merge(series.labels(), series.completeThrough() + offset, Math::min);
        }
    }

    private void scan(long at, long tolerance, long grace, boolean resuming)
            throws SourceException {
        follow(selector.select(at - tolerance, at));
        var buffer = new SampleBuffer();
        behind = new ArrayList<>();
        streaming = false;
        List<Series> series = selection.series();
        for (int i = 0; i < series.size(); i++) {
            SeriesCadence cadence = cadences.get(i);
            if (resuming) {
                cadence.assumeStreaming();
            }
            cadence.update(series.get(i), at, tolerance, grace, buffer);
            streaming |= cadence.isStreaming();
            if (cadence.state() != SeriesCadence.State.ON_TIME
                    && cadence.state() != SeriesCadence.State.GONE) {
                behind.add(cadence);
            }
        }
    }

    @SuppressWarnings(
            "ReferenceEquality") // A source returns the same instance until its series change.
    private void follow(Selection current) {
        if (current != selection) {
            Map<Labels, SeriesCadence> known = HashMap.newHashMap(cadences.size());
            cadences.forEach(cadence -> known.put(cadence.labels(), cadence));
            cadences =
                    current.series().stream()
                            .map(series ->
                                    known.computeIfAbsent(series.labels(), SeriesCadence::new))
                            .toList();
            selection = current;
        }
    }

    private List<Labels> liveSeries() {
        lock.lock();
        try {
            return cadences.stream()
                    .filter(series ->
                            series.state() != SeriesCadence.State.GONE
                                    && series.state() != SeriesCadence.State.EXPIRED)
                    .map(SeriesCadence::labels)
                    .toList();
        } finally {
            lock.unlock();
        }
    }

    void close() {
        selector.close();
    }
}
