package tocsin.promql.eval;

import java.time.Duration;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Expr.Extension;
import tocsin.promql.source.SeriesSource.Series;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;

/// Series by ranges of their samples.
final class RangeSelector implements RangeNode {
  /// Shorter windows are always scanned.
  private static final long SHORT = Duration.ofMinutes(20).toMillis();

  private final Expr.MatrixSelector matrix;
  private final CachedSelector cached;
  private final PlanCaches caches;
  private SampleBuffer samples = new SampleBuffer();
  private OptionalLong revision = OptionalLong.empty();

  RangeSelector(Expr.MatrixSelector matrix, CachedSelector cached, PlanCaches caches) {
    this.caches = caches;
    this.matrix = matrix;
    this.cached = cached;
  }

  @Override
  public Extension extension() {
    return matrix.selector().extension();
  }

  @Override
  public Ranges ranges(Run run, Grid grid) {
    Expr.Modifiers modifiers = matrix.selector().modifiers();
    Long at = run.at(modifiers);
    boolean extended = extension() != Extension.NONE;
    var place =
        new Place(
            grid,
            at,
            run.offset(modifiers),
            run.millis(matrix.range(), true),
            extended ? run.lookback() : 0,
            extension() == Extension.SMOOTHED ? run.lookback() : 0);
    long from = place.end(0) - place.range() - place.before();
    long to = place.end(grid.steps() - 1) + place.after();
    OptionalLong current = place.range() < SHORT ? OptionalLong.empty() : caches.revision(grid);
    var selected = new Selected(run, cached.select(run, from, to), place, from, to);
    if (current.isPresent() && !extended && cached.isStored(selected.series)) {
      selected.changedFrom = OptionalLong.of(caches.oldestChange(revision, from));
      revision = current;
      // Whole windows are read rarely now, so their buffer is not worth keeping.
      samples = new SampleBuffer();
    }
    return selected;
  }

  private final class Selected implements Ranges, Updates {
    private final Run run;
    private final Series[] series;
    private final Place place;
    private final long from;
    private final long to;
    private OptionalLong changedFrom = OptionalLong.empty();

    Selected(Run run, Series[] series, Place place, long from, long to) {
      this.run = run;
      this.series = series;
      this.place = place;
      this.from = from;
      this.to = to;
    }

    @Override
    public Shape shape() {
      return cached.shape();
    }

    @Override
    public Place place() {
      return place;
    }

    @Override
    public SampleBuffer read(int row) {
      return read(row, from, to);
    }

    @Override
    public @Nullable Updates updates() {
      return changedFrom.isPresent() ? this : null;
    }

    @Override
    public long changedFrom() {
      return changedFrom.orElseThrow();
    }

    @Override
    public SampleBuffer read(int row, long fromExclusive, long toInclusive) {
      return readInto(run, series[row], fromExclusive, toInclusive);
    }
  }

  private SampleBuffer readInto(Run run, Series series, long from, long to) {
    samples.clear();
    try {
      cached.read(series, from, to, samples);
    } catch (SourceException e) {
      throw CachedSelector.failure(e);
    }
    samples.removeStale();
    if (cached.findsResets()) {
      ResetHints.find(samples);
    }
    run.budget().read(samples.size());
    return samples;
  }
}
