package tocsin.rules.promql;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.PartitionedSource;
import tocsin.promql.SourceSeries;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.Prepared;
import tocsin.promql.eval.QueryException;
import tocsin.promql.eval.Result;
import tocsin.promql.eval.Sharing;
import tocsin.promql.source.ConstantLabels;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;
import tocsin.rules.EvaluationException;
import tocsin.rules.Expression;
import tocsin.rules.Expressions;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.SampleSink;
import tocsin.rules.group.ScopedExpressions;
import tocsin.rules.group.SourceGroups;

/// Rule expressions as prepared queries, with exactly Prometheus's semantics.
public final class PromqlExpressions implements Expressions {
  private final Engine engine;

  /// Has the rules' own results, which are not among the series of source tenants.
  private final Engine results;

  private final @Nullable Sharing sharing;

  /// Expressions that an engine evaluates.
  public PromqlExpressions(Engine engine) {
    this(engine, engine, null);
  }

  private PromqlExpressions(Engine engine, Engine results, @Nullable Sharing sharing) {
    this.engine = engine;
    this.results = results;
    this.sharing = sharing;
  }

  @Override
  public Expressions together(Together group) {
    return sharedBy(group);
  }

  @Override
  public Expressions expressionsOf(RuleGroupSpec group) {
    return group
        .scope()
        .<Expressions>map(scope ->
            new ScopedExpressions(
                    this, scope, confinedTo(group), SourceGroups.engineOf(group, engine))
                .onTenant(
                    engine.source() instanceof PartitionedSource parts && !parts.hasScopeLabel()))
        .orElse(this);
  }

  PromqlExpressions confinedTo(RuleGroupSpec group) {
    return new PromqlExpressions(
        SourceGroups.engineOf(group, engine), SourceGroups.resultsOf(group, engine), null);
  }

  PromqlExpressions sharedBy(Together group) {
    return new PromqlExpressions(engine, results, engine.sharing(group.texts(), group.written()));
  }

  @Override
  public Expression compile(String text) {
    return prepare(text);
  }

  Compiled prepare(String text) {
    Prepared alone = engine.prepare(text);
    Prepared prepared = sharing == null ? alone : engine.prepare(text, sharing);
    return new Compiled(prepared, alone, Selectors.of(prepared.expr()));
  }

  @Override
  public List<SampleSink.Sample> lastOf(
      List<Matcher> matchers, long fromExclusive, long toInclusive) throws EvaluationException {
    var found = new ArrayList<SampleSink.Sample>();
    var last = new SampleBuffer();
    // The results of a source's rules have its labels, or an exporter's own.
    Labels source = results.source() instanceof SourceSeries of ? of.source() : Labels.EMPTY;
    List<Matcher> others = matchers.stream().filter(each -> !source.has(each.name())).toList();
    try (SeriesSource.Selector selector = results.source().prepare(others)) {
      for (SeriesSource.Series series : selector.select(fromExclusive, toInclusive).series()) {
        last.clear();
        series.last(fromExclusive, toInclusive, last);
        if (last.size() > 0) {
          found.add(
              new SampleSink.Sample(
                  source.isEmpty() ? series.labels() : series.storedLabels(),
                  last.timestamp(0),
                  last.value(0),
                  last.histogram(0)));
        }
      }
    } catch (SourceException e) {
      throw new EvaluationException(String.valueOf(e.getMessage()));
    }
    return found;
  }

  /// A compiled expression.
  ///
  /// @param prepared may reuse subexpressions that other rules evaluated
  /// @param alone shares nothing, so its sample count is exact
  record Compiled(Prepared prepared, Prepared alone, List<List<Matcher>> selectors)
      implements Expression {
    @Override
    public String canonical() {
      return prepared.canonical();
    }

    @Override
    public List<SampleSink.Sample> evaluate(long atMillis) throws EvaluationException {
      return answer(atMillis).samples();
    }

    @Override
    public Answer answer(long atMillis) throws EvaluationException {
      return answerWith(atMillis, Engine.QueryOptions.none());
    }

    @Override
    public ConstantLabels constantLabels(long atMillis) throws EvaluationException {
      try {
        return prepared.constantLabels(atMillis);
      } catch (SourceException e) {
        throw new EvaluationException(String.valueOf(e.getMessage()), e);
      }
    }

    @Override
    public Labels inheritedLabels(long atMillis) throws EvaluationException {
      try {
        return prepared.inheritedLabels(atMillis);
      } catch (SourceException e) {
        throw new EvaluationException(String.valueOf(e.getMessage()), e);
      }
    }

    Compiled unshared() {
      return new Compiled(alone, alone, selectors);
    }

    Answer answerWith(long atMillis, Engine.QueryOptions queryOptions) throws EvaluationException {
      Result result = instant(prepared, atMillis, queryOptions);
      long read = result.stats().samplesRead();
      // Samples read by a shared subexpression are not counted.
      boolean known = read > 0 || prepared.equals(alone);
      return new Answer(
          samples(result.value()), known ? OptionalLong.of(read) : OptionalLong.empty());
    }

    @Override
    public boolean hasData(long atMillis) throws EvaluationException {
      return instant(alone, atMillis, Engine.QueryOptions.none()).stats().samplesRead() > 0;
    }

    private static Result instant(Prepared of, long atMillis, Engine.QueryOptions queryOptions)
        throws EvaluationException {
      try {
        return of.instant(atMillis, queryOptions);
      } catch (QueryException e) {
        throw new EvaluationException(String.valueOf(e.getMessage()), e);
      }
    }

    private static List<SampleSink.Sample> samples(Result.Value value) throws EvaluationException {
      return switch (value) {
        case Result.Value.Vector(var samples) -> samples(samples);
        case Result.Value.Scalar(long at, double number) ->
            List.of(new SampleSink.Sample(Labels.EMPTY, at, number));
        case Result.Value.Text _, Result.Value.Matrix _ ->
            throw new EvaluationException("rule result is not a vector or scalar");
      };
    }

    @Override
    public void close() {
      prepared.close();
      alone.close();
    }

    private static List<SampleSink.Sample> samples(List<Result.Sample> samples) {
      var out = new ArrayList<SampleSink.Sample>(samples.size());
      for (Result.Sample sample : samples) {
        out.add(
            new SampleSink.Sample(
                sample.labels(), sample.timestampMillis(), sample.value(), sample.histogram()));
      }
      return out;
    }
  }
}
