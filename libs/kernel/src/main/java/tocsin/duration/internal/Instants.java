package tocsin.duration.internal;

import java.time.Instant;

/// Chooses between two times.
public final class Instants {
    private Instants() {}

    /// The one that comes first.
    public static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }

    /// The one that comes last.
    public static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
