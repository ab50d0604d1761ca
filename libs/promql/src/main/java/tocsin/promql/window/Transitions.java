package tocsin.promql.window;

import tocsin.promql.histogram.Histograms;

/// Counts the samples of a stretch that differ from the previous sample, or are below it.
enum Transitions implements Summary {
  CHANGES,
  RESETS;

  @Override
  public int width() {
    return 1;
  }

  @Override
  public void begin(Stretches all, int index) {
    all.sums[index] = index > all.first && counts(all, index) ? 1 : 0;
  }

  private boolean counts(Stretches all, int index) {
    if (all.holdsHistograms()) {
      return this == RESETS
          ? Histograms.isReset(all.histogram(index), all.histogram(index - 1))
          : !Histograms.isSame(all.histogram(index), all.histogram(index - 1));
    }
    double before = all.values[index - 1];
    double value = all.values[index];
    return this == RESETS
        ? value < before
        : value != before && !(Double.isNaN(value) && Double.isNaN(before));
  }

  @Override
  public boolean absorb(Stretches all, int index) {
    all.sums[index + 1] += all.sums[index];
    return true;
  }

  @Override
  public double result(Stretches all, Evaluation evaluation) {
    double count = 0;
    for (int i = all.first + 1; i < all.end; i++) {
      count += all.sums[i];
    }
    return count;
  }
}
