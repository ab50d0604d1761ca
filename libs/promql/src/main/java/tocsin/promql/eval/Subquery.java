package tocsin.promql.eval;

import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import tocsin.memory.MemoryLease;
import tocsin.promql.ast.Durations;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Expr.Extension;
import tocsin.promql.histogram.Histograms;
import tocsin.promql.value.FloatHistogram;
import tocsin.promql.value.FloatHistogram.CounterResetHint;
import tocsin.promql.value.SampleBuffer;

/// An expression evaluated on a grid of its own, whose steps are multiples of its own step.
final class Subquery implements RangeNode {
  private final Expr.Subquery subquery;
  private final VectorNode inner;
  private final LongSupplier defaultStep;
  private final SampleBuffer samples = new SampleBuffer();
  private final PlanCaches caches;
  private final MemoryLease memory;
  private final OptionalLong reach;
  private @Nullable SubquerySteps kept;
  private @Nullable Settings keptFor;
  private OptionalLong revision = OptionalLong.empty();

  /// What the results depend on besides samples.
  private record Settings(long range, long step, long defaultStep, long lookback) {}

  Subquery(Expr.Subquery subquery, VectorNode inner, LongSupplier defaultStep, PlanCaches caches) {
    this.caches = caches;
    this.memory = caches.lease();
    this.reach = QueryLookback.of(subquery.inner());
    this.subquery = subquery;
    this.inner = inner;
    this.defaultStep = defaultStep;
  }

  @Override
  public Extension extension() {
    return subquery.extension();
  }

  @Override
  public Ranges ranges(Run run, Grid grid) {
    Long at = run.at(subquery.modifiers());
    long offset = run.offset(subquery.modifiers());
    long range = run.millis(subquery.range(), true);
    Durations written = subquery.step();
    long step = written == null ? defaultStep.getAsLong() : run.millis(written, true);
    if (step <= 0) {
      throw new QueryException("the step of a subquery is shorter than a millisecond");
    }
    var place = new Place(grid, at, offset, range, 0, 0);
    long end = place.end(grid.steps() - 1);
    long edge = place.end(0) - range;
    long start = step * (edge / step);
    if (start <= edge) {
      start += step;
    }
    if (end < start) {
      return new Computed(run, Vector.empty(1), new Grid(start, step, 1), place);
    }
    Grid own = Grid.between(start, end, step);
    OptionalLong current = caches.revision(grid);
    if (current.isPresent() && reach.isPresent() && run.view() == null) {
      return updated(run, own, place, current);
    }
    // Reserve the column even if the subquery selects no series.
    run.budget().room(1, own.steps());
    return new Computed(run, inner.vector(run, own), own, place);
  }

  /// Evaluates only the steps that are new or whose samples have changed.
  private Ranges updated(Run run, Grid own, Place place, OptionalLong current) {
    var settings = new Settings(place.range(), own.step(), defaultStep.getAsLong(), run.lookback());
    SubquerySteps steps = kept;
    if (steps == null || !settings.equals(keptFor)) {
      run.budget().room(1, own.steps());
      steps = new SubquerySteps(own.step(), (int) (place.range() / own.step()) + 1);
    }
    long oldest = own.start() - reach.orElseThrow() - run.lookback();
    long changedFrom = steps.update(run, inner, own, caches.oldestChange(revision, oldest));
    revision = current;
    keptFor = settings;
    kept = memory.tryGrow(Math.max(0, steps.bytes() - memory.size())) ? steps : null;
    PlanCaches.resize(memory, kept == null ? 0 : steps.bytes());
    return new Kept(run, steps, place, changedFrom);
  }

  /// The rows of the inner result as samples.
  private final class Computed implements Ranges {
    private final Run run;
    private final Vector vector;
    private final Grid grid;
    private final Place place;

    private Computed(Run run, Vector vector, Grid grid, Place place) {
      this.run = run;
      this.vector = vector;
      this.grid = grid;
      this.place = place;
    }

    @Override
    public Shape shape() {
      return vector.shape();
    }

    @Override
    public Place place() {
      return place;
    }

    @Override
    public SampleBuffer read(int row) {
      samples.clear();
      int steps = grid.steps();
      for (int i = 0; i < steps; i++) {
        int index = row * steps + i;
        add(samples, grid.at(i), vector.values()[index], vector.histogram(index));
      }
      run.budget().read(samples.size());
      return samples;
    }
  }

  /// Steps that were kept from earlier evaluations, as samples.
  private final class Kept implements Ranges, Updates {
    private final Run run;
    private final SubquerySteps steps;
    private final Place place;
    private final long changedFrom;

    private Kept(Run run, SubquerySteps steps, Place place, long changedFrom) {
      this.run = run;
      this.steps = steps;
      this.place = place;
      this.changedFrom = changedFrom;
    }

    @Override
    public Shape shape() {
      return steps.shape();
    }

    @Override
    public Place place() {
      return place;
    }

    @Override
    public SampleBuffer read(int row) {
      return read(row, place.end(0) - place.range(), place.end(0));
    }

    @Override
    public Updates updates() {
      return this;
    }

    @Override
    public long changedFrom() {
      return changedFrom;
    }

    @Override
    public SampleBuffer read(int row, long fromExclusive, long toInclusive) {
      samples.clear();
      steps.read(row, fromExclusive, toInclusive, samples);
      run.budget().read(samples.size());
      return samples;
    }
  }

  /// Appends the result of a step, if there is one.
  static void add(SampleBuffer into, long time, double value, @Nullable FloatHistogram histogram) {
    if (Vector.isNone(value)) {
      return;
    }
    if (histogram == null) {
      into.add(time, value);
    } else if (histogram.counterResetHint() == CounterResetHint.GAUGE) {
      into.add(time, histogram);
    } else {
      into.add(time, Histograms.hinted(histogram, CounterResetHint.UNKNOWN));
    }
  }
}
