package tocsin.promql.eval;

import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Expr.Extension;
import tocsin.promql.source.SeriesSource.Series;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;

/// Series by ranges of their samples.
final class RangeSelector implements RangeNode {
    private final Expr.MatrixSelector matrix;
    private final CachedSelector cached;
    private final SampleBuffer samples = new SampleBuffer();

    RangeSelector(Expr.MatrixSelector matrix, CachedSelector cached) {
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
        Series[] series = cached.select(run, from, to);
        return new Ranges() {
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
                return readInto(run, series[row], from, to);
            }
        };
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
