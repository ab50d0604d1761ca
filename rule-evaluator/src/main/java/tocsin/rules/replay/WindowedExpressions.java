package tocsin.rules.replay;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.memory.MemoryLease;
import tocsin.memory.MemoryPool;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.Prepared;
import tocsin.promql.eval.QueryException;
import tocsin.promql.eval.Result;
import tocsin.promql.source.ConstantLabels;
import tocsin.promql.source.SeriesSource;
import tocsin.rules.EvaluationException;
import tocsin.rules.Expression;
import tocsin.rules.Expressions;
import tocsin.rules.QueryLanguage;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.group.ScopedExpressions;
import tocsin.rules.group.SourceGroups;
import tocsin.rules.promql.PromqlExpressions;

/// Evaluates many steps ahead with one range query, if an expression reads only stored samples.
/// Other expressions may read what a rule is about to record, so they run step by step. A storage
/// that evaluates queries itself gets those of the first kind.
public final class WindowedExpressions implements Expressions {
  private static final int FIRST_STEPS = 64;
  private static final int MAX_STEPS = 1_920;
  private static final int MAX_POINTS = 1_000_000;

  private static final long POINT_BYTES = 48;

  private final Engine engine;
  private final SeriesSource history;
  private final MemoryPool windows;
  private final Expressions single;
  private final Set<String> written;
  private final long endMillis;

  /// @param history the stored samples among those that the engine reads
  WindowedExpressions(
      Engine engine,
      SeriesSource history,
      Set<String> written,
      long endMillis,
      MemoryPool windows) {
    this.history = history;
    this.windows = windows;
    this.engine = engine;
    this.single = new PromqlExpressions(engine);
    this.written = Set.copyOf(written);
    this.endMillis = endMillis;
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
                new WindowedExpressions(confined, history, written, endMillis, windows),
                confined))
        .orElse(this);
  }

  @Override
  public Expression compile(String text) {
    if (history instanceof OpaqueSource server) {
      boolean byRange =
          server.maxEvaluations().isEmpty() && !text.matches("(?s).*@\\s*(start|end).*");
      return new Windowed(
          server.expressions().compile(text), rangeQuery(text, text), byRange ? FIRST_STEPS : 1);
    }
    Expression local = single.compile(text);
    if (!local.selectors().stream().allMatch(this::isHistory)) {
      return local;
    }
    // The canonical text has the matcher of the group's scope.
    Expression plain =
        history instanceof QuerySource server
            ? server.expressions().compile(local.canonical())
            : local;
    // `@ start()` and `@ end()` depend on the query's range.
    return plain.canonical().contains("@ ")
        ? plain
        : new Windowed(plain, rangeQuery(text, local.canonical()), FIRST_STEPS);
  }

  @Override
  public Expression probe() {
    return history instanceof OpaqueSource server
        ? server.expressions().probe()
        : Expressions.super.probe();
  }

  /// Whether a selector can match none of the metrics that the replay writes.
  private boolean isHistory(List<Matcher> selector) {
    List<Matcher> byName =
        selector.stream().filter(each -> each.name().equals(Labels.METRIC_NAME)).toList();
    return written.stream().noneMatch(name -> byName.stream().allMatch(each -> each.matches(name)));
  }

  private RangeQuery rangeQuery(String text, String canonical) {
    if (history instanceof QuerySource server) {
      return (from, to, step) -> server.range(canonical, from, to, step);
    }
    if (history instanceof RemoteSource) {
      // A prepared query would keep the samples of its last range.
      return (from, to, step) ->
          samples(engine.range(text, from, to, step, Engine.QueryOptions.none()));
    }
    Prepared prepared = engine.prepare(text);
    return (from, to, step) -> samples(prepared.range(from, to, step, Engine.QueryOptions.none()));
  }

  private static List<Sample> samples(Result result) throws EvaluationException {
    if (!(result.value() instanceof Result.Value.Matrix(List<Result.Series> series))) {
      throw new EvaluationException("the result of a range query is not a matrix");
    }
    var samples = new ArrayList<Sample>();
    for (Result.Series each : series) {
      for (Result.Point point : each.points()) {
        samples.add(
            new Sample(each.labels(), point.timestampMillis(), point.value(), point.histogram()));
      }
    }
    return samples;
  }

  private interface RangeQuery {
    List<Sample> run(long from, long to, long step) throws EvaluationException;
  }

  private final class Windowed implements Expression {
    private final Expression plain;
    private final RangeQuery query;
    private long last = Long.MIN_VALUE;
    private final MemoryLease memory = windows.lease();
    private long from;
    private long step;
    private int steps;
    private List<List<Sample>> window = List.of();

    /// @param steps the length of the first window; 1 for instant queries alone
    private Windowed(Expression plain, RangeQuery query, int steps) {
      this.steps = steps;
      this.plain = plain;
      this.query = query;
    }

    @Override
    public String canonical() {
      return plain.canonical();
    }

    @Override
    public QueryLanguage language() {
      return plain.language();
    }

    @Override
    public List<List<Matcher>> selectors() {
      return plain.selectors();
    }

    @Override
    public List<Sample> evaluate(long atMillis) throws EvaluationException {
      return answer(atMillis).samples();
    }

    @Override
    public Answer answer(long atMillis) throws EvaluationException {
      long distance = last == Long.MIN_VALUE ? 0 : atMillis - last;
      last = atMillis;
      int place = place(atMillis);
      if (place < 0 && distance > 0) {
        fill(atMillis, distance);
        place = place(atMillis);
      }
      return place < 0
          ? plain.answer(atMillis)
          : new Answer(window.get(place), OptionalLong.empty());
    }

    @Override
    public boolean hasData(long atMillis) throws EvaluationException {
      return place(atMillis) >= 0 || plain.hasData(atMillis);
    }

    @Override
    public ConstantLabels constantLabels(long atMillis) throws EvaluationException {
      return plain.constantLabels(atMillis);
    }

    @Override
    public Labels inheritedLabels(long atMillis) throws EvaluationException {
      return plain.inheritedLabels(atMillis);
    }

    private int place(long atMillis) {
      if (window.isEmpty() || atMillis < from || (atMillis - from) % step != 0) {
        return -1;
      }
      long place = (atMillis - from) / step;
      return place < window.size() ? (int) place : -1;
    }

    private void fill(long atMillis, long distance) throws EvaluationException {
      long most = Math.max(1, (endMillis - atMillis) / distance + 1);
      int count = (int) Math.min(steps, most);
      // A range query has one set of constant labels.
      ConstantLabels constant = constantLabels(atMillis);
      while (count > 1 && !constantLabels(atMillis + (count - 1) * distance).readsLike(constant)) {
        count /= 2;
      }
      window = List.of();
      memory.close();
      if (count < 2) {
        return;
      }
      List<Sample> samples;
      try {
        samples = query.run(atMillis, atMillis + (count - 1) * distance, distance);
      } catch (QueryException | EvaluationException e) {
        // One failing step fails the range. Instant queries report it at the right time.
        steps = Math.max(2, steps / 8);
        return;
      }
      if (!memory.tryGrow(POINT_BYTES * samples.size())) {
        steps = Math.max(2, steps / 8);
        return;
      }
      from = atMillis;
      step = distance;
      window = spread(samples, count);
    }

    private List<List<Sample>> spread(List<Sample> samples, int count) {
      var spread = new ArrayList<List<Sample>>(count);
      for (int i = 0; i < count; i++) {
        spread.add(List.of());
      }
      for (Sample sample : samples) {
        int place = (int) ((sample.timestampMillis() - from) / step);
        List<Sample> at = spread.get(place);
        if (at.isEmpty()) {
          at = new ArrayList<>(4);
          spread.set(place, at);
        }
        at.add(sample);
      }
      long room = samples.isEmpty() ? MAX_STEPS : MAX_POINTS / (samples.size() / count + 1);
      steps = (int) Math.min(Math.clamp(room, 16, MAX_STEPS), 4L * steps);
      return spread;
    }
  }
}
