package tocsin.pipeline.internal;

import tocsin.alert.Alert;

import java.time.Instant;

/// A stretch of time. The end is exclusive.
public record Period(Instant start, Instant end) {
    static Period of(Alert alert) {
        return new Period(alert.startsAt(), alert.endsAt());
    }

    boolean overlaps(Period other) {
        return start.isBefore(other.end) && other.start.isBefore(end);
    }

    /// Whether it is what a rewind leaves of a page that never fired.
    boolean isWithdrawn() {
        return !start.plusMillis(1).isBefore(end);
    }

    boolean contains(Period other) {
        return !other.start.isBefore(start) && !other.end.isAfter(end);
    }
}
