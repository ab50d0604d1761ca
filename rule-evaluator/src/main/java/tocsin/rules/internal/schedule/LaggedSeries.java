package tocsin.rules.internal.schedule;

import tocsin.labels.Labels;
import tocsin.loop.EventLoop;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The series whose senders have recently delivered a backlog. Their alerts may have earlier
/// incidents that only a rewind finds. Thread-safe.
final class LaggedSeries {
    /// About 6 MiB, since the labels are the store's. The alerts of further series do not wait.
    private static final int MAX_SERIES = 100_000;

    private final EventLoop loop;
    private final Supplier<Duration> maxSettle;
    private final Map<Labels, Instant> deliveredAt = new ConcurrentHashMap<>();
    private volatile Predicate<String> isRead = _ -> false;

    /// @param maxSettle a sample that is older on arrival is part of a backlog
    LaggedSeries(EventLoop loop, Supplier<Duration> maxSettle) {
        this.loop = loop;
        this.maxSettle = maxSettle;
    }

    /// Sets the metric names whose series are remembered.
    void watch(Predicate<String> metrics) {
        isRead = metrics;
    }

    /// Notes a sender's sample that an evaluation has missed.
    void late(Labels series, long timestamp) {
        if (!isRead.test(series.get(Labels.METRIC_NAME))) {
            return;
        }
        Instant now = loop.now();
        if (timestamp < now.toEpochMilli() - maxSettle.get().toMillis()
                && (deliveredAt.size() < MAX_SERIES || deliveredAt.containsKey(series))) {
            deliveredAt.put(series, now);
        }
    }

    /// Selects the series that have got a part of a backlog at or after a time.
    Predicate<Labels> since(Instant time) {
        return series -> {
            Instant delivered = deliveredAt.get(series);
            return delivered != null && !delivered.isBefore(time);
        };
    }

    void forgetBefore(Instant time) {
        deliveredAt.values().removeIf(time::isAfter);
    }
}
