package tocsin.promql.window;

import org.jspecify.annotations.Nullable;
import tocsin.promql.value.SampleBuffer;

/// The window of one series, kept between the evaluations of a rule.
///
/// Near both edges it has single samples. Towards the middle, a stretch of samples is replaced by
/// its [Summary], and may be a few times as long as its distance from the nearer edge. The number
/// of stretches therefore grows with the logarithm of the window. An evaluation reads the new
/// samples, and now and then the one stretch that the left edge has entered.
public final class CondensedWindow {
  /// This many samples at the left edge stay single, because reading one costs a whole chunk.
  private static final int SINGLE = 12;

  /// Room for new samples, after which the window is condensed again.
  private static final int SPARE = 8;

  private static final int OBJECT_BYTES = 48;

  private final Summary summary;

  /// A stretch may be this many times as long as its distance from an edge. It differs between
  /// series, so that they do not read their long stretches in the same evaluation.
  private final double growth;

  private Stretches stretches;

  /// The stretches hold exactly the samples in `(start, end]`.
  private long start;

  private long end;

  /// Reads the series.
  public interface Reader {
    /// The samples of a range without stale markers, valid until the next call.
    SampleBuffer read(long fromExclusive, long toInclusive);
  }

  private CondensedWindow(Summary summary, boolean ofHistograms, Evaluation evaluation) {
    this.summary = summary;
    this.growth = 3 + Math.floorMod(evaluation.labels().hashCode(), 251) / 125.0;
    this.stretches = new Stretches(1, summary.width(), ofHistograms);
    this.start = evaluation.start;
    this.end = evaluation.end;
  }

  /// Whether windows can be condensed for this function.
  public static boolean supports(String function) {
    return Summary.find(function, false) != null;
  }

  /// Condenses all samples of a window; null if the series has to be scanned.
  public static @Nullable CondensedWindow of(SampleBuffer samples, Evaluation evaluation) {
    boolean ofHistograms = samples.hasHistograms();
    Summary summary = Summary.find(evaluation.name, ofHistograms);
    if (summary == null) {
      return null;
    }
    var window = new CondensedWindow(summary, ofHistograms, evaluation);
    return window.extend(samples, 0, evaluation) ? window : null;
  }

  /// Moves to the window of an evaluation, which may be earlier or later.
  ///
  /// @param changedFrom the oldest timestamp at which samples may have changed since the last
  ///   evaluation
  /// @return false if this object cannot be used any more
  public boolean move(Evaluation evaluation, long changedFrom, Reader reader) {
    if (changedFrom <= evaluation.start) {
      return false;
    }
    dropAfter(Math.min(changedFrom - 1, evaluation.end));
    Stretches all = stretches;
    while (all.size() > 0 && all.times[all.first] <= evaluation.start) {
      all.first++;
    }
    boolean hasGap = evaluation.start < start;
    start = evaluation.start;
    if (all.size() == 0) {
      end = hasGap ? start : Math.max(start, end);
    } else if (hasGap || all.counts[all.first] > 1) {
      if (!replaceFirst(reader.read(start, all.times[all.first]), evaluation)) {
        return false;
      }
    }
    return end >= evaluation.end || readNew(evaluation, reader);
  }

  private void dropAfter(long time) {
    Stretches all = stretches;
    end = Math.min(end, time);
    if (all.size() == 0 || all.times[all.end - 1] <= time) {
      return;
    }
    while (all.size() > 0 && all.times[all.end - 1] > time) {
      all.end--;
    }
    // `irate` needs the last two samples, so a longer stretch at the end is read again.
    if (all.size() > 0 && all.counts[all.end - 1] > 1) {
      all.end--;
    }
    end = all.size() == 0 ? start : all.times[all.end - 1];
  }

  private boolean readNew(Evaluation evaluation, Reader reader) {
    // The counter reset hint of a histogram is right only if its predecessor is read too.
    boolean overlaps = stretches.holdsHistograms() && stretches.size() > 0;
    long known = overlaps ? stretches.times[stretches.end - 1] : end;
    SampleBuffer samples = reader.read(overlaps ? known - 1 : known, evaluation.end);
    end = evaluation.end;
    int from = samples.size() > 0 && samples.timestamp(0) <= known ? 1 : 0;
    return extend(samples, from, evaluation);
  }

  private boolean extend(SampleBuffer samples, int from, Evaluation evaluation) {
    if (!accepts(samples)) {
      return false;
    }
    if (stretches.end + samples.size() - from <= stretches.capacity()) {
      append(stretches, samples, from);
      return true;
    }
    Stretches draft = evaluation.draft(summary, stretches.holdsHistograms());
    append(draft, stretches.first);
    append(draft, samples, from);
    keep(draft);
    return true;
  }

  private boolean replaceFirst(SampleBuffer samples, Evaluation evaluation) {
    if (samples.size() == 0 || !accepts(samples)) {
      return false;
    }
    Stretches draft = evaluation.draft(summary, stretches.holdsHistograms());
    append(draft, samples, 0);
    append(draft, stretches.first + 1);
    keep(draft);
    return true;
  }

  /// A series with start timestamps, or with both floats and histograms, is scanned.
  private boolean accepts(SampleBuffer samples) {
    boolean ofHistograms = stretches.holdsHistograms();
    for (int i = 0; i < samples.size(); i++) {
      if ((samples.histogram(i) != null) != ofHistograms || !summary.accepts(samples.value(i))) {
        return false;
      }
    }
    return !samples.hasStartTimestamps();
  }

  private void append(Stretches to, SampleBuffer samples, int from) {
    for (int i = from; i < samples.size(); i++) {
      condense(to);
      to.add(samples, i);
      summary.begin(to, to.end - 1);
    }
  }

  /// Appends this window's stretches from an index on.
  private void append(Stretches to, int from) {
    for (int i = from; i < stretches.end; i++) {
      condense(to);
      to.add(stretches, i);
    }
  }

  /// Joins the last stretches. It is called before each new one, so the newest stays single.
  private void condense(Stretches all) {
    while (all.size() > SINGLE + 1) {
      long after = all.times[all.end - 3];
      long last = all.times[all.end - 1];
      long distance = Math.min(after - start, end - last);
      if (last - after > growth * distance || !summary.absorb(all, all.end - 2)) {
        return;
      }
      all.joinLastTwo();
    }
  }

  private void keep(Stretches draft) {
    int wanted = draft.size() + SPARE;
    if (stretches.capacity() < wanted || stretches.capacity() > wanted + 2 * SPARE) {
      stretches = new Stretches(wanted, summary.width(), draft.holdsHistograms());
    }
    stretches.first = 0;
    stretches.end = 0;
    for (int i = draft.first; i < draft.end; i++) {
      stretches.add(draft, i);
    }
  }

  /// The value of the function. A histogram is left in the evaluation's window.
  public double result(Evaluation evaluation) {
    // A scan has Prometheus's rounding errors, which are large for a line through few samples.
    return stretches.samples() == stretches.size()
        ? evaluation.scan(stretches)
        : summary.result(stretches, evaluation);
  }

  /// The number of stretches that [#result] looks at.
  public int size() {
    return stretches.size();
  }

  /// An estimate of the memory that it holds.
  public long bytes() {
    return OBJECT_BYTES + stretches.bytes();
  }
}
