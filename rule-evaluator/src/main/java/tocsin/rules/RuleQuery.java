package tocsin.rules;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.labels.Labels;
import tocsin.memory.MemoryLease;
import tocsin.rules.SampleSink.Sample;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Predicate;

/// The blocking part of a rule's evaluation: runs its expression and expands its templates, for the
final class RuleQuery {
    private static final Logger LOG = LoggerFactory.getLogger(RuleQuery.class);

    /// Senders batch samples, Prometheus for up to 5 s. That must not defer a result by a whole
    /// interval.
    private static final Duration MAX_GRACE = Duration.ofSeconds(10);

    /// A rule that reuses another rule's subexpression checks for input every this many
    /// evaluations.
    private static final int INPUT_CHECK_PERIOD = 16;

    private final RuleGroup group;
    private final RuleSpec spec;
    private final Expression expression;
    private final GroupRun.Tick tick;
    private final RuleContext context;
    private final MemoryLease memory;
    private final long sampleMillis;
    private final Watermarks previous;
    private final boolean resuming;

    /// The result for one time: samples of a recording rule, or alerts of an alerting rule.
    ///
    /// @param scope selects the series and alerts that this step decides
    record Step(
            long sampleMillis,
            Predicate<Labels> scope,
            List<Sample> samples,
            List<AlertResult> alerts) {}

    sealed interface Outcome {
        /// The steps are in time order, and the last is for the current time.
        record Evaluated(List<Step> steps, Watermarks watermarks, OptionalLong samplesRead)
                implements Outcome {}

        /// A missed evaluation found no samples at all, which is no evidence that an alert
        /// resolved.
        record NoData() implements Outcome {}

        record Failed(String error) implements Outcome {}
    }

    RuleQuery(
            RuleGroup group,
            Rule rule,
            GroupRun.Tick tick,
            RuleContext context,
            MemoryLease memory) {
        this.memory = memory;
        this.group = group;
        this.spec = rule.spec();
        this.expression = rule.expression();
        this.tick = tick;
        this.context = context;
        this.sampleMillis = tick.slot().minus(group.queryOffset()).toEpochMilli();
        this.previous = rule.watermarks();
        this.resuming = rule.isResuming();
    }

    Outcome run() throws EvaluationException {
        Duration grace = group.interval().compareTo(MAX_GRACE) < 0 ? group.interval() : MAX_GRACE;
        LateInputs inputs = expression.lateInputs(sampleMillis, grace, resuming);
        Watermarks current = previous.next(inputs, spec, sampleMillis);
        Expression.Answer result = expression.answer(sampleMillis, inputs.overdue());
        if (tick.isPast() && hasNoData(result)) {
            return new Outcome.NoData();
        }
        var steps = new ArrayList<>(deferredSteps(current));
        steps.add(step(sampleMillis, result, labels -> current.isComplete(labels, sampleMillis)));
        return new Outcome.Evaluated(steps, current, samplesRead(result));
    }

    private List<Step> deferredSteps(Watermarks current) {
        if (previous.inputs().awaited().isEmpty()) {
            return List.of();
        }
        var steps = new ArrayList<Step>();
        Map<Labels, Long> overdue = current.overdueSince(previous);
        for (long time :
                current.completedSince(
                        previous, sampleMillis, Math.max(1, group.interval().toMillis()))) {
            try {
                context.metrics().deferredEvaluated(group.key());
                steps.add(
                        step(
                                time,
                                expression.answer(time, overdue),
                                labels ->
                                        !previous.isComplete(labels, time)
                                                && current.isComplete(labels, time)));
            } catch (EvaluationException e) {
                context.metrics().ruleFailed(group.key());
                LOG.atWarn()
                        .addKeyValue("group", group.key())
                        .addKeyValue("rule", spec.name())
                        .addKeyValue("err", e.getMessage())
                        .log(
                                "Evaluating rule for late samples failed; continuing at the current"
                                        + " time");
                break;
            }
        }
        return steps;
    }

    private Step step(long time, Expression.Answer result, Predicate<Labels> scope)
            throws EvaluationException {
        List<Sample> samples =
                result.samples().stream().filter(sample -> scope.test(sample.labels())).toList();
        context.memory().reserveResult(memory, spec, samples);
        return switch (spec) {
            case RuleSpec.Recording recording ->
                    new Step(
                            time,
                            scope,
                            RecordingRules.samples(recording, samples, time, group.spec().limit()),
                            List.of());
            case RuleSpec.Alerting alerting ->
                    new Step(
                            time,
                            scope,
                            List.of(),
                            AlertResult.of(
                                    alerting,
                                    samples,
                                    time + group.queryOffset().toMillis(),
                                    context.templates().templatesOf(group.spec())));
        };
    }

    private OptionalLong samplesRead(Expression.Answer result) throws EvaluationException {
        long iteration = tick.slot().getEpochSecond() / Math.max(1, group.interval().toSeconds());
        return result.samplesRead().isEmpty()
                        && iteration % INPUT_CHECK_PERIOD == 0
                        && hasNoData(result)
                ? OptionalLong.of(0)
                : result.samplesRead();
    }

    private boolean hasNoData(Expression.Answer result) throws EvaluationException {
        return result.samplesRead().orElse(0) == 0
                && result.samples().isEmpty()
                && !expression.selectors().isEmpty()
                && !expression.hasData(sampleMillis);
    }
}
