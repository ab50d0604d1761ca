package tocsin.promql.eval;

/// The time that a query asks about: what `start()`, `end()`, `step()` and `range()` mean.
///
/// @param end as it was asked for, in milliseconds; the last step may not reach it
record Asked(Grid steps, long end) {
    private static final double MILLIS = 1e3;

    static Asked instant(long at) {
        return new Asked(Grid.instant(Grid.asked(at)), at);
    }

    /// @throws QueryException when there are too many steps, or they are too far away
    static Asked range(long start, long end, long step) {
        return new Asked(Grid.between(Grid.asked(start), Grid.asked(end), step), end);
    }

    /// From the start to the end. What lies between may be more than a `long` holds.
    double seconds() {
        return ((double) end - steps.start()) / MILLIS;
    }
}
