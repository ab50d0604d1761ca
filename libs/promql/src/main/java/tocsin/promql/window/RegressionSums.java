package tocsin.promql.window;

/// Prefix sums for linear regression. They are exact, and so equal to sequential summation, if
/// samples are whole seconds apart and values are small enough integers. The sums of times are
/// usable on their own.
///
/// Like [PrefixSums], it is built only for series with several windows.
final class RegressionSums {
  /// Doubles represent all integers up to this one.
  private static final double EXACT = 0x1p53;

  private static final double SECOND = 1e3;
  private static final int WIDTH = 4;
  private static final int X = 0;
  private static final int SQUARE = 1;
  private static final int Y = 2;
  private static final int PRODUCT = 3;

  /// Four sums up to each sample.
  private double[] sums = new double[WIDTH];

  /// The start of each sample's run of equal values.
  private int[] since = {};

  private int asked;
  private int size;
  private long begin;
  private boolean wholeTimes;
  private boolean wholeValues;
  private double valueMagnitude;
  private double productMagnitude;
  private double seconds;

  void forget() {
    asked = 0;
    wholeTimes = false;
    wholeValues = false;
  }

  /// Builds the sums on the second call for a series.
  void cover(long[] times, double[] values, int count) {
    if (++asked != 2) {
      return;
    }
    size = count;
    begin = times[0];
    seconds = (times[count - 1] - begin) / SECOND;
    if (sums.length < WIDTH * (count + 1)) {
      sums = new double[2 * WIDTH * (count + 1)];
      since = new int[2 * (count + 1)];
    }
    valueMagnitude = 0;
    productMagnitude = 0;
    wholeTimes = true;
    wholeValues = true;
    for (int i = 0; i < count && wholeTimes; i++) {
      add(i, times[i] - begin, values[i]);
      since[i] = i > 0 && values[i] == values[i - 1] ? since[i - 1] : i;
    }
  }

  private void add(int index, long millis, double value) {
    double x = millis / SECOND;
    wholeTimes = x == Math.rint(x);
    wholeValues &= value == Math.rint(value) && !Double.isInfinite(value);
    valueMagnitude += Math.abs(value);
    productMagnitude += Math.abs(x * value);
    int at = WIDTH * index;
    sums[at + WIDTH + X] = sums[at + X] + x;
    sums[at + WIDTH + SQUARE] = sums[at + SQUARE] + x * x;
    sums[at + WIDTH + Y] = sums[at + Y] + value;
    sums[at + WIDTH + PRODUCT] = sums[at + PRODUCT] + x * value;
  }

  /// Whether the sums of times are exact, counted from an origin.
  boolean holdsTimes(long origin) {
    double shift = Math.abs((origin - begin) / SECOND);
    double most = seconds + shift;
    return wholeTimes && shift == Math.rint(shift) && most * most * size < EXACT;
  }

  /// Whether those of values are, too.
  boolean holdsValues(long origin) {
    double shift = Math.abs((origin - begin) / SECOND);
    return wholeValues && productMagnitude + shift * valueMagnitude < EXACT;
  }

  boolean isConstant(int from, int to) {
    return since[to - 1] <= from;
  }

  private double between(int which, int from, int to) {
    return sums[WIDTH * to + which] - sums[WIDTH * from + which];
  }

  double sumOfTimes(int from, int to, long origin) {
    double shift = (origin - begin) / SECOND;
    return between(X, from, to) - shift * (to - from);
  }

  double sumOfSquares(int from, int to, long origin) {
    double shift = (origin - begin) / SECOND;
    double twice = 2 * shift * between(X, from, to);
    return between(SQUARE, from, to) - twice + shift * shift * (to - from);
  }

  double sumOfValues(int from, int to) {
    return between(Y, from, to);
  }

  double sumOfProducts(int from, int to, long origin) {
    double shift = (origin - begin) / SECOND;
    return between(PRODUCT, from, to) - shift * between(Y, from, to);
  }
}
