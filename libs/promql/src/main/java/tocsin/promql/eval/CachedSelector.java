package tocsin.promql.eval;

import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SeriesSource.Selection;
import tocsin.promql.source.SeriesSource.Series;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;

/// A reusable selector with the shape of its last selection.
final class CachedSelector implements AutoCloseable {
  private final SeriesSource.Selector selector;
  private final boolean findsResets;
  private @Nullable Selection selection;
  private @Nullable Run last;
  private boolean returns;
  private Shape shape = Shape.EMPTY;
  private Series[] series = {};

  /// @param findsResets whether to recompute counter reset hints
  CachedSelector(SeriesSource source, List<Matcher> matchers, boolean findsResets) {
    this.findsResets = findsResets;
    this.selector = source.prepare(matchers);
  }

  @SuppressWarnings("ReferenceEquality") // the same instance means the same series
  Series[] select(Run run, long from, long to) {
    verify(run);
    returns |= last != null && last != run;
    last = run;
    Selection found;
    try {
      found = selector.select(from, to, run.budget());
    } catch (SourceException e) {
      throw failure(e);
    }
    run.budget().select(found.series().size());
    found.warnings().forEach(run.notes()::warnPlain);
    if (found != selection) {
      run.budget().selected(found.series());
      selection = found;
      series = found.series().toArray(Series[]::new);
      shape = Shape.of(series);
    }
    UnaryOperator<Series> view = run.view();
    return view == null ? series : Arrays.stream(series).map(view).toArray(Series[]::new);
  }

  /// Whether the view of an evaluation left all of its series as they are stored.
  boolean isStored(Series[] selected) {
    return Arrays.equals(selected, series);
  }

  /// Makes the engine repeat an evaluation that may have missed samples.
  @SuppressWarnings("ReferenceEquality") // evaluations compare by identity
  void verify(Run run) {
    if (last == run && selector.isOutdated()) {
      throw new QueryException(
          QueryException.Kind.BUSY, "samples moved to a block during the query");
    }
  }

  /// The shape of the last selection.
  Shape shape() {
    return shape;
  }

  Labels labels(int row) {
    return shape.labels(row);
  }

  /// Appends the samples of a series. Repeated evaluations let the storage cache them.
  void read(Series series, long from, long to, SampleBuffer into) throws SourceException {
    if (returns) {
      series.readAgain(from, to, into);
    } else {
      series.read(from, to, into);
    }
  }

  boolean findsResets() {
    return findsResets;
  }

  static QueryException failure(SourceException e) {
    return new QueryException(
        QueryException.Kind.STORAGE, "expanding series: " + e.getMessage(), e);
  }

  @Override
  public void close() {
    selector.close();
  }
}
