package tocsin.gotemplate.value;

/// The arithmetic of Go's `time.Duration`, in nanoseconds.
final class Durations {
  private static final long SECOND = 1_000_000_000;
  private static final long MINUTE = 60 * SECOND;
  private static final long HOUR = 60 * MINUTE;

  private Durations() {}

  /// Whole units and the rest, added as Go adds them.
  private static double parts(long nanos, long unit) {
    long whole = nanos / unit;
    return (double) whole + (double) (nanos % unit) / unit;
  }

  static double hours(long nanos) {
    return parts(nanos, HOUR);
  }

  static double minutes(long nanos) {
    return parts(nanos, MINUTE);
  }

  static double seconds(long nanos) {
    return parts(nanos, SECOND);
  }

  /// Rounded towards zero to a multiple.
  static long truncate(long nanos, long multiple) {
    return multiple <= 0 ? nanos : nanos - nanos % multiple;
  }

  /// Rounded to the nearest multiple, halves away from zero.
  static long round(long nanos, long multiple) {
    if (multiple <= 0) {
      return nanos;
    }
    long rest = Math.abs(nanos % multiple);
    long down = nanos - nanos % multiple;
    if (rest < multiple - rest) {
      return down;
    }
    long up = nanos < 0 ? down - multiple : down + multiple;
    boolean overflows = nanos < 0 ? up > down : up < down;
    return overflows ? (nanos < 0 ? Long.MIN_VALUE : Long.MAX_VALUE) : up;
  }
}
