package tocsin.promql.value;

/// The NaN bit pattern that marks the end of a series.
public final class StaleMarker {
  /// The bits, as Prometheus writes them.
  public static final long BITS = 0x7ff0000000000002L;

  /// The value.
  public static final double VALUE = Double.longBitsToDouble(BITS);

  private StaleMarker() {}

  /// Whether a value is the marker.
  public static boolean is(double value) {
    return Double.doubleToRawLongBits(value) == BITS;
  }
}
