package tocsin.promql.window;

import tocsin.promql.maths.Kahan;

/// `integral`: the area under a series between its first and last sample, in value times seconds.
/// NaN counts as zero.
public final class Integral {
  /// The default strategy, which takes the mean of two neighbouring samples.
  public static final int TRAPEZOID = 2;

  private static final int LEFT = 0;
  private static final int RIGHT = 1;

  private Integral() {}

  /// The function for the strategy of each step.
  public static RangeFunction of(double[] strategies) {
    return OverTime.floats(window -> area(window, strategies[window.step]));
  }

  private static double area(Window window, double strategy) {
    if (strategy != LEFT && strategy != RIGHT && strategy != TRAPEZOID) {
      window.notes().warn("the strategy of integral must be 0, 1 or 2; using 2");
    }
    var area = new Kahan();
    for (int i = window.from + 1; i < window.to; i++) {
      double seconds = (window.times[i] - window.times[i - 1]) / 1e3;
      double left = orZero(window.values[i - 1]);
      double right = orZero(window.values[i]);
      if (strategy == LEFT || strategy == RIGHT) {
        area.add((strategy == LEFT ? left : right) * seconds);
      } else {
        // Their sum could overflow, or lose the smaller one.
        area.add(left / 2 * seconds);
        area.add(right / 2 * seconds);
      }
    }
    return area.value();
  }

  private static double orZero(double value) {
    return Double.isNaN(value) ? 0 : value;
  }
}
