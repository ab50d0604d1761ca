package tocsin.promql.eval;

/// The steps of an evaluation.
///
/// @param start of the first, in milliseconds
/// @param step between two, in milliseconds; 0 when there is one
record Grid(long start, long step, int steps) {
  /// The largest absolute query time, in milliseconds. It leaves room in a `long` for about 2,000
  /// maximal durations, so nested ranges, offsets and steps cannot overflow.
  private static final long MAX_TIME = 9_200_000_000_000_000_000L;

  private static final int MAX_STEPS = Integer.MAX_VALUE / 2;

  static Grid instant(long at) {
    return new Grid(at, 0, 1);
  }

  /// Validates a requested time.
  ///
  /// @throws QueryException if it is out of range
  static long asked(long millis) {
    if (millis < -MAX_TIME || millis > MAX_TIME) {
      throw new QueryException("time " + millis + " ms is out of range");
    }
    return millis;
  }

  /// Steps from a start to an end, both included. What lies between may be more than a `long` holds
  /// with a sign.
  ///
  /// @param step above zero
  /// @param end not before the start
  /// @throws QueryException when there are too many
  static Grid between(long start, long end, long step) {
    long more = Long.divideUnsigned(end - start, step);
    if (Long.compareUnsigned(more, MAX_STEPS) >= 0) {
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
