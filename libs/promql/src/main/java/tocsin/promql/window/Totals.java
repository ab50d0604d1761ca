package tocsin.promql.window;

import tocsin.promql.maths.Kahan;

/// Keeps the sum of a stretch and its rounding error.
enum Totals implements Summary {
  SUM,
  MEAN;

  @Override
  public int width() {
    return 2;
  }

  @Override
  public boolean accepts(double value) {
    return !(Math.abs(value) >= LARGE);
  }

  @Override
  public void begin(Stretches all, int index) {
    all.sums[2 * index] = all.values[index];
    all.sums[2 * index + 1] = 0;
  }

  @Override
  public boolean absorb(Stretches all, int index) {
    double[] sums = all.sums;
    int own = 2 * index;
    int next = own + 2;
    double total = sums[own] + sums[next];
    sums[next + 1] += sums[own + 1] + Kahan.lost(sums[own], sums[next], total);
    sums[next] = total;
    return true;
  }

  @Override
  public double result(Stretches all, Evaluation evaluation) {
    double sum = Kahan.sum(all.sums, 2 * all.first, 2 * all.end);
    return this == SUM ? sum : sum / all.samples();
  }
}
