package tocsin.promql.maths;

/// Kahan-Neumaier compensated summation. Operations must not be fused or reordered, so that results
/// match Prometheus bit for bit.
public final class Kahan {
  private double sum;
  private double lost;

  /// Creates an empty sum.
  public Kahan() {}

  /// A sum of one number.
  public Kahan(double first) {
    sum = first;
  }

  /// Adds a number.
  public void add(double value) {
    double total = sum + value;
    lost = Double.isInfinite(total) ? 0 : lost + lost(sum, value, total);
    sum = total;
  }

  /// Sums `[from, to)` with the same result as repeated [#add]. A finite total had no infinite
  /// intermediate, so only other totals need the slower pass.
  public static double sum(double[] values, int from, int to) {
    double sum = 0;
    double lost = 0;
    for (int i = from; i < to; i++) {
      double value = values[i];
      double total = sum + value;
      lost += lost(sum, value, total);
      sum = total;
    }
    return Double.isFinite(sum) ? sum + lost : carefulSum(values, from, to);
  }

  private static double carefulSum(double[] values, int from, int to) {
    var sum = new Kahan();
    for (int i = from; i < to; i++) {
      sum.add(values[i]);
    }
    return sum.value();
  }

  /// Returns the exact rounding error of `a + b` (Knuth's TwoSum), without an unpredictable branch.
  ///
  /// @param total their sum, finite or NaN
  public static double lost(double a, double b, double total) {
    double added = total - a;
    return (a - (total - added)) + (b - added);
  }

  /// Multiplies what was summed.
  public void scale(double factor) {
    sum *= factor;
    lost *= factor;
  }

  /// Divides what was summed.
  public void divide(double divisor) {
    sum /= divisor;
    lost /= divisor;
  }

  /// The uncompensated sum.
  public double raw() {
    return sum;
  }

  /// The accumulated rounding error.
  public double compensation() {
    return lost;
  }

  /// The sum.
  public double value() {
    return Double.isInfinite(sum) ? sum : sum + lost;
  }
}
