package tocsin.rules.internal.schedule;

import tocsin.labels.Labels;
import tocsin.loop.EventLoop;
import tocsin.promql.source.ArrivalListener;
import tocsin.rules.internal.group.SeriesName;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;

/// Collects what the store reports on its writers' threads. Late samples are merged by name, so a
/// backlog of any size needs one entry for each metric. Thread-safe.
final class Arrivals implements ArrivalListener {
    private final EventLoop loop;
    private final Settle settle;
    private final Runnable onLate;
    private final Map<SeriesName, Range> late = new ConcurrentHashMap<>();
    private final AtomicBoolean announced = new AtomicBoolean();
    private final AtomicLong evaluatedThrough = new AtomicLong(Long.MIN_VALUE);
    private volatile Instant lastReceived = Instant.MIN;

    /// The timestamps of late samples.
    record Range(long oldest, long newest) {
        Range with(Range other) {
            return new Range(Math.min(oldest, other.oldest), Math.max(newest, other.newest));
        }
    }

    /// @param onLate runs on the loop when there is something to drain
    Arrivals(EventLoop loop, Settle settle, Runnable onLate) {
        this.loop = loop;
        this.settle = settle;
        this.onLate = onLate;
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
    public void late(Labels series, long timestamp) {
        SeriesName name = SeriesName.of(series);
        Range known = late.get(name);
        // A backlog reports millions of samples, and few of them extend a range.
        if (known == null || timestamp < known.oldest() || timestamp > known.newest()) {
            late.merge(name, new Range(timestamp, timestamp), Range::with);
        }
        if (!announced.get() && announced.compareAndSet(false, true)) {
            loop.surely(onLate);
        }
    }

    /// Passes on and forgets the late samples so far.
    void drain(BiConsumer<SeriesName, Range> each) {
        if (announced.getAndSet(false)) {
            for (SeriesName name : List.copyOf(late.keySet())) {
                Range range = late.remove(name);
                if (range != null) {
                    each.accept(name, range);
                }
            }
        }
    }
}
