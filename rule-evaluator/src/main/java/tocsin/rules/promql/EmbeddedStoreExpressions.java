package tocsin.rules.promql;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.AttributedSeries;
import tocsin.promql.DamageAwareSelector;
import tocsin.promql.DamageAwareSelector.DamagedSeries;
import tocsin.promql.eval.Engine;
import tocsin.promql.source.ArrivalListener;
import tocsin.promql.source.ConstantLabels;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SeriesSource.Series;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;
import tocsin.rules.EvaluationException;
import tocsin.rules.Expression;
import tocsin.rules.Expressions;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.group.Lateness;
import tocsin.rules.group.PushedExpression;
import tocsin.rules.group.ScopedExpressions;
import tocsin.rules.group.SourceDirectory;
import tocsin.rules.group.SourceGroups;

/// Expressions over the embedded store, whose samples are pushed by senders that may lag. Results
/// are plain PromQL. In addition, rules can find overdue series and evaluate past times again.
public final class EmbeddedStoreExpressions implements Expressions, SourceDirectory.Holder {
  private final Engine engine;
  private final PromqlExpressions plain;
  private final Supplier<Duration> tolerance;

  /// Creates expressions that an engine evaluates.
  ///
  /// @param tolerance how long a resolution waits while the alert's series are overdue
  public EmbeddedStoreExpressions(Engine engine, Supplier<Duration> tolerance) {
    this(engine, new PromqlExpressions(engine), tolerance);
  }

  private EmbeddedStoreExpressions(
      Engine engine, PromqlExpressions plain, Supplier<Duration> tolerance) {
    this.engine = engine;
    this.plain = plain;
    this.tolerance = tolerance;
  }

  @Override
  public Optional<SourceDirectory> directory() {
    return SourceDirectory.of(AttributedSeries.lookupOf(engine.source()));
  }

  @Override
  public Expressions together(Together group) {
    return new EmbeddedStoreExpressions(engine, plain.sharedBy(group), tolerance);
  }

  @Override
  public Expressions expressionsOf(RuleGroupSpec group) {
    Engine confined = SourceGroups.engineOf(group, engine);
    return group
        .scope()
        .<Expressions>map(scope ->
            new ScopedExpressions(
                this,
                scope,
                new EmbeddedStoreExpressions(confined, plain.confinedTo(group), tolerance),
                confined))
        .orElse(this);
  }

  @Override
  public Expression compile(String text) {
    return new Pushed(plain.prepare(text));
  }

  @Override
  public List<Sample> lastOf(List<Matcher> matchers, long fromExclusive, long toInclusive)
      throws EvaluationException {
    return plain.lastOf(matchers, fromExclusive, toInclusive);
  }

  @Override
  public void watch(ArrivalListener listener) {
    engine.source().watch(listener);
  }

  /// A series without its samples from `end` on.
  private record Before(Series series, long end) implements Series {
    static Series of(Series series, List<ToLongFunction<Labels>> ends) {
      Labels stored = series.storedLabels();
      long end = Long.MAX_VALUE;
      for (ToLongFunction<Labels> each : ends) {
        end = Math.min(end, each.applyAsLong(stored));
      }
      return end == Long.MAX_VALUE ? series : new Before(series, end);
    }

    @Override
    public Labels labels() {
      return series.labels();
    }

    @Override
    public void read(long fromExclusive, long toInclusive, SampleBuffer into)
        throws SourceException {
      series.read(fromExclusive, Math.min(toInclusive, end - 1), into);
    }
  }

  private final class Pushed implements PushedExpression {
    private final PromqlExpressions.Compiled query;
    private final List<Read> reads;

    Pushed(PromqlExpressions.Compiled query) {
      this.query = query;
      long lookback = engine.lookback().toMillis();
      this.reads =
          Selectors.reads(query.prepared().expr()).stream()
              .map(read ->
                  new Read(
                      read.matchers(),
                      read.offset(),
                      read.reach() - read.offset(),
                      read.reach() + (read.looksBack() ? lookback : 0),
                      read.newestOnly()))
              .toList();
    }

    @Override
    public long oldestUnwatched() {
      return engine.source().oldestUnwatched();
    }

    @Override
    public Duration tolerance() {
      return tolerance.get();
    }

    @Override
    public List<Read> reads() {
      return reads;
    }

    @Override
    public boolean reportsAbsence() {
      return Selectors.reportsAbsence(query.prepared().expr());
    }

    @Override
    public Optional<Duration> embeddedStoreReach() {
      return reads.stream()
          .map(read -> Duration.ofMillis(read.reach()))
          .max(Comparator.naturalOrder());
    }

    @Override
    public Answer answer(long atMillis) throws EvaluationException {
      return query.answer(atMillis);
    }

    @Override
    public Answer answerAgain(long at, List<ToLongFunction<Labels>> firstUnseen)
        throws EvaluationException {
      Engine.QueryOptions queryOptions = Engine.QueryOptions.none();
      if (!firstUnseen.isEmpty()) {
        queryOptions = queryOptions.withView(series -> Before.of(series, firstUnseen));
      }
      return query.unshared().answerWith(at, queryOptions);
    }

    @Override
    public List<InputSeries> inputs(
        Read read, long since, long at, long freshFor, Function<Labels, Lateness> lateness)
        throws EvaluationException {
      long horizon = Math.max(engine.lookback().toMillis(), tolerance().toMillis());
      long end = at - read.offset();
      long from = since - read.offset() - horizon;
      long freshAfter = Math.max(end - freshFor, at - read.reach());
      var found = new ArrayList<InputSeries>();
      var samples = new SampleBuffer();
      ScrapedTargets targets = null;
      try (SeriesSource.Selector selector = engine.source().prepare(read.matchers())) {
        for (Series series : selector.select(from, end).series()) {
          samples.clear();
          // The older samples give the interval of a series that is leaving the lookback.
          series.read(from - horizon, end, samples);
          long newest = samples.size() == 0 ? from : samples.timestamp(samples.size() - 1);
          if (newest > from) {
            var lag = new SeriesLag(samples);
            long until = end;
            if (newest > freshAfter && lag.isDue(end)) {
              if (targets == null) {
                targets = new ScrapedTargets(lastOf(ScrapedTargets.UP, from, end));
              }
              until = targets.include(series.labels()) ? end : newest;
            }
            found.add(
                lag.describe(
                    series.labels(),
                    lateness.apply(series.storedLabels()),
                    until,
                    read.offset(),
                    Math.min(read.range(), horizon)));
          }
        }
      } catch (SourceException e) {
        throw new EvaluationException(String.valueOf(e.getMessage()), e);
      }
      return found;
    }

    @Override
    public List<DamagedSeries> damagedInputs(Read read, long since, long at) {
      try (SeriesSource.Selector selector = engine.source().prepare(read.matchers())) {
        return DamageAwareSelector.damagedOf(selector, since - read.reach(), at - read.offset());
      }
    }

    @Override
    public List<Sample> lastOf(List<Matcher> matchers, long fromExclusive, long toInclusive)
        throws EvaluationException {
      return plain.lastOf(matchers, fromExclusive, toInclusive);
    }

    @Override
    public List<Sample> evaluate(long atMillis) throws EvaluationException {
      return query.evaluate(atMillis);
    }

    @Override
    public ConstantLabels constantLabels(long atMillis) throws EvaluationException {
      return query.constantLabels(atMillis);
    }

    @Override
    public Labels inheritedLabels(long atMillis) throws EvaluationException {
      return query.inheritedLabels(atMillis);
    }

    @Override
    public boolean hasData(long atMillis) throws EvaluationException {
      return query.hasData(atMillis);
    }

    @Override
    public String canonical() {
      return query.canonical();
    }

    @Override
    public List<List<Matcher>> selectors() {
      return query.selectors();
    }

    @Override
    public void close() {
      query.close();
    }
  }
}
