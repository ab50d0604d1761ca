package tocsin.pipeline.internal;

import java.time.Instant;

/// A stretch of time. The end is exclusive.
public record Period(Instant start, Instant end) {
    boolean overlaps(Period other) {
        return start.isBefore(other.end) && other.start.isBefore(end);
    }

    boolean contains(Period other) {
        return !other.start.isBefore(start) && !other.end.isAfter(end);
    }
}
