package tocsin.rules.internal.schedule;

import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.loop.EventLoop;
import tocsin.promql.source.ArrivalListener;
import tocsin.rules.internal.group.Rule;
import tocsin.rules.internal.group.SeriesName;

import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;

/// Collects what the store reports on its writers' threads. Late samples are merged by name, so a
/// backlog of any size needs one entry for each metric and team. Thread-safe.
final class Arrivals implements ArrivalListener {
    private final EventLoop loop;
    private final Settle settle;
    private final LaggedSeries lagged;
    private final Runnable onLate;
    private final Map<Origin, Range> late = new ConcurrentHashMap<>();
    private final AtomicBoolean announced = new AtomicBoolean();
    private final AtomicLong evaluatedThrough = new AtomicLong(Long.MIN_VALUE);
    private volatile Instant lastReceived = Instant.MIN;

    /// The teams that have rules, by label and value.
    private volatile Map<String, Map<String, Scope>> teams = Map.of();

    /// The series that late samples belong to.
    ///
    /// @param team empty if they are no team's that has rules
    record Origin(SeriesName name, Optional<Scope> team) {
        boolean concerns(Rule rule) {
            return rule.scope().isEmpty() || team.filter(rule.scope().get()::includes).isPresent();
        }
    }

    /// The timestamps of late samples.
    record Range(long oldest, long newest) {
        Range with(Range other) {
            return new Range(Math.min(oldest, other.oldest), Math.max(newest, other.newest));
        }
    }

    /// @param onLate runs on the loop when there is something to drain
    Arrivals(EventLoop loop, Settle settle, LaggedSeries lagged, Runnable onLate) {
        this.loop = loop;
        this.settle = settle;
        this.lagged = lagged;
        this.onLate = onLate;
    }

    /// Sets the scopes of the rules, whose late samples are kept apart.
    void separate(Collection<Scope> scopes) {
        var byLabel = new HashMap<String, Map<String, Scope>>();
        for (Scope scope : scopes) {
            Map<String, Scope> byValue =
                    byLabel.computeIfAbsent(scope.label(), _ -> new HashMap<>());
            scope.values().forEach(value -> byValue.put(value, Scope.of(scope.label(), value)));
        }
        teams = Map.copyOf(byLabel);
    }

    /// Call it before samples up to this time are read.
    void evaluating(long sampleMillis) {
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
        settle.observe(now.toEpochMilli() - Math.max(0, oldest));
    }

    Instant lastReceived() {
        return lastReceived;
    }

    @Override
    public void lateFromSender(Labels series, long timestamp) {
        late(series, timestamp);
        lagged.late(series, timestamp);
    }

    @Override
    public void late(Labels series, long timestamp) {
        SeriesName name = SeriesName.of(series);
        boolean owned = false;
        for (Map.Entry<String, Map<String, Scope>> label : teams.entrySet()) {
            Scope team = label.getValue().get(series.get(label.getKey()));
            if (team != null) {
                owned = true;
                late(new Origin(name, Optional.of(team)), timestamp);
            }
        }
        if (!owned) {
            late(new Origin(name, Optional.empty()), timestamp);
        }
    }

    private void late(Origin origin, long timestamp) {
        Range known = late.get(origin);
        // A backlog reports millions of samples, and few of them extend a range.
        if (known == null || timestamp < known.oldest() || timestamp > known.newest()) {
            late.merge(origin, new Range(timestamp, timestamp), Range::with);
        }
        if (!announced.get() && announced.compareAndSet(false, true)) {
            loop.surely(onLate);
        }
    }

    /// Passes on and forgets the late samples so far.
    void drain(BiConsumer<Origin, Range> each) {
        if (announced.getAndSet(false)) {
            for (Origin origin : List.copyOf(late.keySet())) {
                Range range = late.remove(origin);
                if (range != null) {
                    each.accept(origin, range);
                }
            }
        }
    }
}
