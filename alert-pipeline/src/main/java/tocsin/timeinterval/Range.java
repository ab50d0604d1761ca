package tocsin.timeinterval;

/// An inclusive range. Times of day are minutes since midnight, and exclude the end.
public record Range(int begin, int end) {
  /// A range with a single value.
  public static Range of(int value) {
    return new Range(value, value);
  }

  boolean has(int value) {
    return value >= begin && value <= end;
  }
}
