package tocsin.promql.window;

import tocsin.promql.histogram.Histograms;
import tocsin.promql.histogram.Tally;
import tocsin.promql.value.FloatHistogram;

/// Puts the sum of a stretch in the place of its histogram.
enum HistogramTotals implements Summary {
  SUM,
  MEAN;

  @Override
  public boolean accepts(double value) {
    return Totals.SUM.accepts(value);
  }

  @Override
  public boolean absorb(Stretches all, int index) {
    FloatHistogram own = all.histogram(index);
    FloatHistogram next = all.histogram(index + 1);
    if (!Omission.areAlike(own, next) || Histograms.collide(own, next)) {
      return false;
    }
    all.replace(index + 1, new Tally(own).add(next).compact());
    return true;
  }

  @Override
  public double result(Stretches all, Evaluation evaluation) {
    double result = evaluation.scan(all);
    if (this == SUM) {
      return result;
    }
    // The scan divided by the number of stretches.
    FloatHistogram mean = evaluation.window.takeHistogram();
    double share = (double) all.size() / all.samples();
    return mean == null
        ? RangeFunction.NONE
        : evaluation.window.give(new Tally(mean).multiply(share).compact());
  }
}
