package tocsin.rules.promql;

import tocsin.labels.Labels;
import tocsin.rules.LateData;
import tocsin.rules.LateInputs;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/// The series that are behind at one evaluation time; see [LateInputs]. When a sender stalls, that
/// is all of them, so rules share the collections, which must not be changed.
///
/// @param ages the age in milliseconds of the newest sample of each late series
record OverdueSeries(
        Map<Labels, Long> overdue,
        Map<Labels, Long> awaited,
        Map<Labels, Long> ages,
        Set<Labels> expired) {
    static final OverdueSeries NONE = new OverdueSeries(Map.of(), Map.of(), Map.of(), Set.of());

    static OverdueSeries of(List<SeriesCadence> behind, long at, long offset) {
        var overdue = new HashMap<Labels, Long>();
        var awaited = new HashMap<Labels, Long>();
        var ages = new HashMap<Labels, Long>();
        var expired = new HashSet<Labels>();
        for (SeriesCadence series : behind) {
            if (series.state() == SeriesCadence.State.EXPIRED) {
                expired.add(series.labels());
                continue;
            }
            overdue.put(series.labels(), series.interval());
            if (series.state() == SeriesCadence.State.LATE) {
                ages.put(series.labels(), at - series.newest());
            }
            if (series.isAwaited()) {
                awaited.put(series.labels(), series.completeThrough() + offset);
            }
        }
        return new OverdueSeries(overdue, awaited, ages, expired);
    }

    OverdueSeries plus(OverdueSeries other) {
        var allExpired = new HashSet<>(expired);
        allExpired.addAll(other.expired);
        return new OverdueSeries(
                union(overdue, other.overdue, Math::max),
                union(awaited, other.awaited, Math::min),
                union(ages, other.ages, Math::max),
                allExpired);
    }

    private static Map<Labels, Long> union(
            Map<Labels, Long> a, Map<Labels, Long> b, BinaryOperator<Long> merge) {
        if (a.isEmpty() || b.isEmpty()) {
            return a.isEmpty() ? b : a;
        }
        var union = new HashMap<>(a);
        b.forEach((series, value) -> union.merge(series, value, merge));
        return union;
    }

    /// Describes the input of an expression. `live` is read only if a series is awaited.
    LateInputs toInputs(Stream<Labels> live, boolean streaming) {
        List<Labels> others =
                awaited.isEmpty()
                        ? List.of()
                        : live.filter(series -> !awaited.containsKey(series)).toList();
        Optional<LateData> summary =
                ages.values().stream()
                        .max(Comparator.naturalOrder())
                        .map(age ->
                                new LateData(
                                        ages.size(), Duration.ofMillis(age), !awaited.isEmpty()));
        return new LateInputs(overdue, awaited, others, expired, summary, streaming);
    }
}
