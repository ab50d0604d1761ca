package tocsin.promql.window;

import tocsin.promql.maths.Kahan;

/// A line through the samples of a window, by least squares.
record Regression(double slope, double intercept) {
  static Regression of(Window window, long origin) {
    int from = window.from;
    int to = window.to;
    RegressionSums lines = window.lines();
    if (!lines.holdsTimes(origin)) {
      return summed(window, origin);
    }
    double sumX = lines.sumOfTimes(from, to, origin);
    double squares = lines.sumOfSquares(from, to, origin);
    if (!lines.holdsValues(origin)) {
      return summed(window, origin, sumX, squares);
    }
    if (lines.isConstant(from, to)) {
      return constant(window.values[from]);
    }
    double products = lines.sumOfProducts(from, to, origin);
    return through(to - from, sumX, squares, lines.sumOfValues(from, to), products);
  }

  private static Regression summed(Window window, long origin) {
    var xs = new Kahan();
    var squares = new Kahan();
    for (int i = window.from; i < window.to; i++) {
      double x = (window.times[i] - origin) / 1e3;
      xs.add(x);
      squares.add(x * x);
    }
    return summed(
        window, origin, xs.raw() + xs.compensation(), squares.raw() + squares.compensation());
  }

  private static Regression summed(Window window, long origin, double sumX, double squares) {
    var ys = new Kahan();
    var products = new Kahan();
    double first = window.values[window.from];
    boolean constant = true;
    for (int i = window.from; i < window.to; i++) {
      double y = window.values[i];
      constant &= y == first;
      ys.add(y);
      products.add((window.times[i] - origin) / 1e3 * y);
    }
    return constant
        ? constant(first)
        : through(
            window.count(),
            sumX,
            squares,
            ys.raw() + ys.compensation(),
            products.raw() + products.compensation());
  }

  private static Regression constant(double value) {
    return Double.isInfinite(value)
        ? new Regression(Double.NaN, Double.NaN)
        : new Regression(0, value);
  }

  private static Regression through(
      double n, double sumX, double squares, double sumY, double products) {
    double covariance = products - sumX * sumY / n;
    double variance = squares - sumX * sumX / n;
    double slope = covariance / variance;
    return new Regression(slope, sumY / n - slope * sumX / n);
  }

  static double derivative(Window window) {
    return window.count() < 2 ? RangeFunction.NONE : of(window, window.times[window.from]).slope();
  }

  static double predict(Window window, double seconds) {
    if (window.count() < 2) {
      return RangeFunction.NONE;
    }
    Regression line = of(window, window.evaluatedAt);
    return line.slope() * seconds + line.intercept();
  }

  /// Holt's double exponential smoothing.
  static double smooth(Window window, double factor, double trendFactor) {
    if (window.count() < 2) {
      return RangeFunction.NONE;
    }

    double level = window.values[window.from];
    double trend = window.values[window.from + 1] - level;
    for (int i = window.from + 1; i < window.to; i++) {
      double next = factor * window.values[i] + (1 - factor) * (level + trend);
      trend = trendFactor * (next - level) + (1 - trendFactor) * trend;
      level = next;
    }
    return level;
  }
}
