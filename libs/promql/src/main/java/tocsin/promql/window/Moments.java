package tocsin.promql.window;

/// Keeps the means of a stretch and the sums of squares about them, which combine without
/// cancellation (Chan, Golub and LeVeque, 1979). `y` is the value. `x` is the time in seconds for a
/// regression, and the value for a variance.
///
/// Means are relative to the last sample of the stretch, so that a large constant part of the
/// values costs no precision.
enum Moments implements Summary {
  VARIANCE,
  DEVIATION,
  SLOPE,
  PREDICTION;

  private static final int MEAN_X = 0;
  private static final int MEAN_Y = 1;
  private static final int XX = 2;
  private static final int XY = 3;
  private static final int WIDTH = 4;

  @Override
  public int width() {
    return WIDTH;
  }

  @Override
  public boolean accepts(double value) {
    return Totals.SUM.accepts(value);
  }

  @Override
  public void begin(Stretches all, int index) {
    int at = WIDTH * index;
    all.sums[at + MEAN_X] = 0;
    all.sums[at + MEAN_Y] = 0;
    all.sums[at + XX] = 0;
    all.sums[at + XY] = Double.isNaN(all.values[index]) ? Double.NaN : 0;
  }

  /// The mean `x` of a stretch, relative to the last sample of another.
  private double meanX(Stretches all, int index, int origin) {
    double distance =
        this == SLOPE || this == PREDICTION
            ? (all.times[index] - all.times[origin]) / 1e3
            : all.values[index] - all.values[origin];
    return distance + all.sums[WIDTH * index + MEAN_X];
  }

  private static double meanY(Stretches all, int index, int origin) {
    return all.values[index] - all.values[origin] + all.sums[WIDTH * index + MEAN_Y];
  }

  @Override
  public boolean absorb(Stretches all, int index) {
    double[] sums = all.sums;
    int own = WIDTH * index;
    int next = own + WIDTH;
    double dx = meanX(all, index, index + 1) - sums[next + MEAN_X];
    double dy = meanY(all, index, index + 1) - sums[next + MEAN_Y];
    double share = (double) all.counts[index] / (all.counts[index] + all.counts[index + 1]);
    double weight = share * all.counts[index + 1];
    sums[next + MEAN_X] += dx * share;
    sums[next + MEAN_Y] += dy * share;
    sums[next + XX] += sums[own + XX] + dx * dx * weight;
    sums[next + XY] += sums[own + XY] + dx * dy * weight;
    return true;
  }

  @Override
  public double result(Stretches all, Evaluation evaluation) {
    int last = all.end - 1;
    int count = all.samples();
    double x = 0;
    double y = 0;
    for (int i = all.first; i <= last; i++) {
      x += meanX(all, i, last) * all.counts[i];
      y += meanY(all, i, last) * all.counts[i];
    }
    x /= count;
    y /= count;
    double xx = 0;
    double xy = 0;
    for (int i = all.first; i <= last; i++) {
      double dx = meanX(all, i, last) - x;
      xx += all.sums[WIDTH * i + XX] + dx * dx * all.counts[i];
      xy += all.sums[WIDTH * i + XY] + dx * (meanY(all, i, last) - y) * all.counts[i];
    }
    double seconds = (evaluation.at - all.times[last]) / 1e3 - x + evaluation.ahead;
    return switch (this) {
      case VARIANCE -> xy / count;
      case DEVIATION -> Math.sqrt(xy / count);
      case SLOPE -> xy / xx;
      case PREDICTION -> all.values[last] + (y + xy / xx * seconds);
    };
  }
}
