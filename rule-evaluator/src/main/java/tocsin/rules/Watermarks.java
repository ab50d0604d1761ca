package tocsin.rules;

import tocsin.labels.Labels;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.LongStream;

/// For each result series of a rule, the last evaluation time for which its input has arrived. A
///
/// A result is attributed to the input series that agree with it on every label that both have. Its
///
/// Used by one evaluation at a time.
final class Watermarks {
    static final Watermarks NONE = new Watermarks(LateInputs.NONE, Set.of(), Long.MIN_VALUE);

    private static final long ON_TIME = Long.MAX_VALUE;

    /// Of a longer backlog, only this many of the newest times are evaluated.
    private static final int MAX_BACKLOG = 300;

    private final LateInputs inputs;
    private final Set<String> ignoredLabels;
    private final long lastExpiryMillis;

    /// By the label names of a result, then by those that an input shares, then by their values.
    private final Map<Set<String>, Map<Set<String>, Map<Labels, Long>>> indexes = new HashMap<>();

    private Watermarks(LateInputs inputs, Set<String> ignoredLabels, long lastExpiryMillis) {
        this.inputs = inputs;
        this.ignoredLabels = ignoredLabels;
        this.lastExpiryMillis = lastExpiryMillis;
    }

    /// The watermarks of the evaluation after this one.
    Watermarks next(LateInputs current, RuleSpec rule, long atMillis) {

        var ignored = new HashSet<>(rule.labels().keySet());
        ignored.addAll(List.of(Labels.METRIC_NAME, Labels.ALERT_NAME, "alertstate"));
        boolean replaysExpired =
                current.expired().stream()
                        .anyMatch(series ->
                                inputs.awaited().getOrDefault(series, Long.MIN_VALUE)
                                        > lastExpiryMillis);
        return new Watermarks(current, ignored, replaysExpired ? atMillis : lastExpiryMillis);
    }

    LateInputs inputs() {
        return inputs;
    }

    /// Whether the input of a result series, alert or `ALERTS` series has arrived for a time.
    boolean isComplete(Labels result, long atMillis) {
        return inputs.awaited().isEmpty() || watermark(result) >= atMillis;
    }

    private long watermark(Labels result) {
        Set<String> names = result.without(ignoredLabels).toMap().keySet();
        return indexes.computeIfAbsent(names, this::index).entrySet().stream()
                .map(shared -> shared.getValue().get(result.retain(shared.getKey())))
                .filter(Objects::nonNull)
                .max(Comparator.naturalOrder())
                .orElse(ON_TIME);
    }

    private Map<Set<String>, Map<Labels, Long>> index(Set<String> names) {
        var highest = new HashMap<Labels, Long>();
        inputs.awaited()
                .forEach((series, time) -> highest.merge(series.retain(names), time, Math::max));
        inputs.others().forEach(series -> highest.put(series.retain(names), ON_TIME));
        var index = new HashMap<Set<String>, Map<Labels, Long>>();
        highest.forEach((shared, time) ->
                index.computeIfAbsent(shared.toMap().keySet(), _ -> new HashMap<>())
                        .put(shared, time));
        return index;
    }

    /// The evaluation times before `atMillis` that have become complete for any series, oldest
    /// first.
    List<Long> completedSince(Watermarks previous, long atMillis, long intervalMillis) {
        record Span(long newest, long oldest) {}
        var spans = new HashSet<Span>();
        previous.inputs
                .awaited()
                .forEach((series, before) -> {
                    long now = inputs.awaited().getOrDefault(series, atMillis);
                    // Constant churn without stale markers must not multiply the cost of every
                    // evaluation.
                    boolean churn =
                            inputs.expired().contains(series) && lastExpiryMillis != atMillis;
                    spans.add(
                            new Span(
                                    Math.max(1, Math.ceilDiv(atMillis - now, intervalMillis)),
                                    churn
                                            ? 1
                                            : Math.floorDiv(
                                                    atMillis - before - 1, intervalMillis)));
                });
        return spans.stream()
                .flatMapToLong(span ->
                        LongStream.rangeClosed(span.newest(), span.oldest()).limit(MAX_BACKLOG))
                .distinct()
                .map(intervalsBack -> atMillis - intervalsBack * intervalMillis)
                .sorted()
                .boxed()
                .toList();
    }

    /// The series to shift in deferred evaluations. This includes those that have resumed, because
    /// a sender may have left a gap.
    Map<Labels, Long> overdueSince(Watermarks previous) {
        var overdue = new HashMap<>(previous.inputs.overdue());
        overdue.putAll(inputs.overdue());
        overdue.keySet().removeAll(inputs.expired());
        return overdue;
    }
}
