package tocsin.promql.eval;

/// The requested range, which defines `start()`, `end()`, `step()` and `range()`.
///
/// @param end in milliseconds; the last step may be earlier
record QueryRange(Grid steps, long end) {
  private static final double MILLIS = 1e3;

  static QueryRange instant(long at) {
    return new QueryRange(Grid.instant(Grid.asked(at)), at);
  }

  /// @throws QueryException if there are too many steps or a time is out of range
  static QueryRange range(long start, long end, long step) {
    return new QueryRange(Grid.between(Grid.asked(start), Grid.asked(end), step), end);
  }

  /// The length of the range, which may overflow a `long`.
  double seconds() {
    return ((double) end - steps.start()) / MILLIS;
  }
}
