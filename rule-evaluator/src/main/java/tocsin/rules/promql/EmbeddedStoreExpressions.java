package tocsin.rules.promql;

import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.memory.MemoryLimitException;
import tocsin.promql.eval.Engine;
import tocsin.promql.source.SeriesSource.Series;
import tocsin.promql.source.SourceException;
import tocsin.rules.EvaluationException;
import tocsin.rules.Expression;
import tocsin.rules.Expressions;
import tocsin.rules.LateInputs;
import tocsin.rules.SampleSink.Sample;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Expressions over the embedded store, whose samples are pushed by senders that may lag.
public final class EmbeddedStoreExpressions implements Expressions {
    private final Engine engine;
    private final PromqlExpressions exact;
    private final Supplier<Duration> tolerance;
    private final Map<Input, SelectorMonitor> monitors = new ConcurrentHashMap<>();

    private record Input(List<Matcher> matchers, long offset) {}

    /// Creates expressions that an engine evaluates. Its series must implement `mayHold`.
    ///
    /// @param tolerance how long after its newest sample a series may count as late instead of gone
    public EmbeddedStoreExpressions(Engine engine, Supplier<Duration> tolerance) {
        this(engine, new PromqlExpressions(engine), tolerance);
    }

    private EmbeddedStoreExpressions(
            Engine engine, PromqlExpressions exact, Supplier<Duration> tolerance) {
        this.engine = engine;
        this.exact = exact;
        this.tolerance = tolerance;
    }

    @Override
    public Expressions together(Together group) {
        return new EmbeddedStoreExpressions(engine, exact.sharedBy(group), tolerance);
    }

    @Override
    public Expression compile(String text) {
        return new Monitored(exact.prepare(text));
    }

    @Override
    public List<Sample> lastOf(List<Matcher> matchers, long fromExclusive, long toInclusive)
            throws EvaluationException {
        return exact.lastOf(matchers, fromExclusive, toInclusive);
    }

    private SelectorMonitor monitor(Input input) {
        return monitors.computeIfAbsent(
                input,
                _ ->
                        new SelectorMonitor(
                                engine.source().prepare(input.matchers()),
                                input.offset(),
                                engine.planMemory()));
    }

    private final class Monitored implements Expression {
        private final PromqlExpressions.Compiled query;
        private final List<Selectors.Read> reads;
        private final List<Input> inputs;
        private final List<SelectorMonitor> inputMonitors;
        private volatile long checkedAt = Long.MIN_VALUE;

        Monitored(PromqlExpressions.Compiled query) {
            this.query = query;
            this.reads = Selectors.reads(query.prepared().expr());
            this.inputs =
                    reads.stream()
                            .filter(read -> !read.matchers().isEmpty())
                            .map(read -> new Input(read.matchers(), read.offset()))
                            .distinct()
                            .toList();
            this.inputMonitors =
                    inputs.stream().map(EmbeddedStoreExpressions.this::monitor).toList();
        }

        @Override
        public Optional<Duration> embeddedStoreReach() {
            return reads.stream()
                    .map(read ->
                            (read.looksBack() ? engine.lookback() : Duration.ZERO)
                                    .plusMillis(read.reach()))
                    .max(Comparator.naturalOrder());
        }

        @Override
        public LateInputs lateInputs(long atMillis, Duration grace, boolean resuming)
                throws EvaluationException {
            checkedAt = atMillis;
            try {
                return SelectorMonitor.check(
                        inputMonitors,
                        atMillis,
                        tolerance.get().toMillis(),
                        grace.toMillis(),
                        resuming);
            } catch (MemoryLimitException e) {
                throw new EvaluationException("cannot wait for late samples: " + e.getMessage(), e);
            } catch (SourceException e) {
                throw new EvaluationException(String.valueOf(e.getMessage()));
            }
        }

        @Override
        public Answer answer(long atMillis) throws EvaluationException {
            return query.answer(atMillis);
        }

        @Override
        public Answer answer(long atMillis, Map<Labels, Long> overdue) throws EvaluationException {
            // Shared results for an earlier time were computed before the late samples arrived.
            PromqlExpressions.Compiled plan = atMillis < checkedAt ? query.unshared() : query;
            if (overdue.isEmpty()) {
                return plan.answer(atMillis);
            }
            long limit = tolerance.get().toMillis();
            UnaryOperator<Series> shifted =
                    series -> {
                        Long interval = overdue.get(series.labels());
                        return interval == null
                                ? series
                                : new ShiftedSeries(series, interval, atMillis, limit);
                    };
            try {
                return plan.answerWith(atMillis, Engine.Wishes.none().withView(shifted));
            } catch (EvaluationException _) {
                // A series that was replaced without a stale marker can collide with its successor
                // in a join.
                return query.unshared().answer(atMillis);
            }
        }

        @Override
        public List<Sample> evaluate(long atMillis) throws EvaluationException {
            return query.evaluate(atMillis);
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

        /// The rules of a group are closed together, so the first one closes a shared monitor.
        @Override
        public void close() {
            query.close();
            inputs.stream()
                    .map(monitors::remove)
                    .filter(Objects::nonNull)
                    .forEach(SelectorMonitor::close);
        }
    }
}
