package tocsin.promql.eval;

/// The steps of an evaluation.
///
/// @param start of the first, in milliseconds
/// @param step between two, in milliseconds; 0 when there is one
record Grid(long start, long step, int steps) {
    /// The times that can be asked about, in milliseconds before and after 1970. Beyond, a `long`
    /// has room for some two thousand of the longest durations: as many as ranges, offsets and
    /// steps of subqueries within each other can add up to. So nobody below counts over its edge.
    private static final long FARTHEST = 9_200_000_000_000_000_000L;

    private static final int MOST_STEPS = Integer.MAX_VALUE / 2;

    static Grid instant(long at) {
        return new Grid(at, 0, 1);
    }

    /// A time that a user named.
    ///
    /// @throws QueryException when it is too far away
    static long asked(long millis) {
        if (millis < -FARTHEST || millis > FARTHEST) {
            throw new QueryException("time " + millis + " ms is out of range");
        }
        return millis;
    }

    /// Steps from a start to an end, both included. What lies between may be more than a `long`
    /// holds with a sign.
    ///
    /// @param step above zero
    /// @param end not before the start
    /// @throws QueryException when there are too many
    static Grid between(long start, long end, long step) {
        long more = Long.divideUnsigned(end - start, step);
        if (Long.compareUnsigned(more, MOST_STEPS) >= 0) {
            throw Budget.tooMany();
        }
        return new Grid(start, step, (int) more + 1);
    }

    long at(int index) {
        return start + index * step;
    }

    long end() {
        return at(steps - 1);
    }
}
