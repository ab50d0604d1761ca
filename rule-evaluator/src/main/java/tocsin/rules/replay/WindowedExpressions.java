package tocsin.rules.replay;

import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.memory.MemoryLease;
import tocsin.memory.MemoryPool;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.Prepared;
import tocsin.promql.eval.QueryException;
import tocsin.promql.eval.Result;
import tocsin.rules.EvaluationException;
import tocsin.rules.Expression;
import tocsin.rules.Expressions;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.promql.PromqlExpressions;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/// Evaluates many steps ahead with one range query, if an expression reads only stored samples.
/// Other expressions may read what a rule is about to record, so they run step by step.
public final class WindowedExpressions implements Expressions {
    private static final int FIRST_STEPS = 64;
    private static final int MAX_STEPS = 1_920;
    private static final int MAX_POINTS = 1_000_000;

    private static final long POINT_BYTES = 48;

    private final Engine engine;
    private final MemoryPool windows;
    private final Expressions single;
    private final Set<String> written;
    private final long endMillis;

    /// Creates the compiler.
    ///
    /// @param written the metric names that replayed rules record
    /// @param endMillis the latest evaluation time
    public WindowedExpressions(Engine engine, Set<String> written, long endMillis) {
        this(engine, written, endMillis, Engine.Limits.SERVER.plans());
    }

    WindowedExpressions(Engine engine, Set<String> written, long endMillis, MemoryPool windows) {
        this.windows = windows;
        this.engine = engine;
        this.single = new PromqlExpressions(engine);
        this.written = Set.copyOf(written);
        this.endMillis = endMillis;
    }

    @Override
    public Expression compile(String text) {
        Expression plain = single.compile(text);
        // `@ start()` and `@ end()` depend on the query's range.
        boolean readsHistoryOnly =
                !plain.canonical().contains("@ ")
                        && plain.selectors().stream().allMatch(this::isHistory);
        return readsHistoryOnly ? new Windowed(plain, engine.prepare(text)) : plain;
    }

    private boolean isHistory(List<Matcher> selector) {
        return selector.stream()
                .anyMatch(matcher ->
                        matcher.name().equals(Labels.METRIC_NAME)
                                && matcher.type() == MatchType.EQUAL
                                && !written.contains(matcher.value()));
    }

    private final class Windowed implements Expression {
        private final Expression plain;
        private final Prepared prepared;
        private long last = Long.MIN_VALUE;
        private final MemoryLease memory = windows.lease();
        private long from;
        private long step;
        private int steps = FIRST_STEPS;
        private List<List<Sample>> window = List.of();

        private Windowed(Expression plain, Prepared prepared) {
            this.plain = plain;
            this.prepared = prepared;
        }

        @Override
        public String canonical() {
            return plain.canonical();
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

        private int place(long atMillis) {
            if (window.isEmpty() || atMillis < from || (atMillis - from) % step != 0) {
                return -1;
            }
            long place = (atMillis - from) / step;
            return place < window.size() ? (int) place : -1;
        }

        private void fill(long atMillis, long distance) {
            long most = Math.max(1, (endMillis - atMillis) / distance + 1);
            int count = (int) Math.min(steps, most);
            window = List.of();
            memory.close();
            if (count < 2) {
                return;
            }
            Result.Value value;
            try {
                value =
                        prepared.range(
                                        atMillis,
                                        atMillis + (count - 1) * distance,
                                        distance,
                                        Engine.Wishes.none())
                                .value();
            } catch (QueryException e) {
                // One failing step fails the range. Instant queries report it at the right time.
                steps = Math.max(2, steps / 8);
                return;
            }
            if (value instanceof Result.Value.Matrix(List<Result.Series> series)) {
                if (!memory.tryGrow(
                        POINT_BYTES
                                * series.stream().mapToLong(each -> each.points().size()).sum())) {
                    steps = Math.max(2, steps / 8);
                    return;
                }
                from = atMillis;
                step = distance;
                window = spread(series, count);
            }
        }

        private List<List<Sample>> spread(List<Result.Series> series, int count) {
            var spread = new ArrayList<List<Sample>>(count);
            for (int i = 0; i < count; i++) {
                spread.add(List.of());
            }
            long points = 0;
            for (Result.Series each : series) {
                for (Result.Point point : each.points()) {
                    int place = (int) ((point.timestampMillis() - from) / step);
                    List<Sample> at = spread.get(place);
                    if (at.isEmpty()) {
                        at = new ArrayList<>(4);
                        spread.set(place, at);
                    }
                    at.add(
                            new Sample(
                                    each.labels(),
                                    point.timestampMillis(),
                                    point.value(),
                                    point.histogram()));
                    points++;
                }
            }
            long room = points == 0 ? MAX_STEPS : MAX_POINTS / (points / count + 1);
            steps = (int) Math.min(Math.clamp(room, 16, MAX_STEPS), 4L * steps);
            return spread;
        }
    }
}
