package tocsin.rules.evaluation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;
import tocsin.labels.Labels;
import tocsin.memory.MemoryLease;
import tocsin.rules.EvaluationException;
import tocsin.rules.Expression;
import tocsin.rules.RuleSpec;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.group.LogExpression;
import tocsin.rules.group.PushedExpression;
import tocsin.rules.group.Rule;
import tocsin.rules.group.RuleGroup;
import tocsin.rules.group.RuleIndex;
import tocsin.rules.state.AlertIdentities;
import tocsin.rules.state.AlertResult;
import tocsin.rules.state.AlertTemplates;
import tocsin.rules.state.DamagedInputs;
import tocsin.rules.state.KnownAlert;
import tocsin.rules.state.LateSamples;
import tocsin.rules.state.OverdueInputs;
import tocsin.rules.state.SilentInputs;
import tocsin.rules.state.Tick;

/// The blocking part of a rule's evaluation: runs its expression, expands its templates, and looks
/// for overdue series if an alert has left the result. Created on the rules loop.
final class RuleQuery {
  /// A rule that reuses another rule's subexpression checks for input every this many evaluations.
  private static final int INPUT_CHECK_PERIOD = 16;

  private final RuleGroup group;
  private final Rule rule;
  private final Tick tick;
  private final RuleContext context;
  private final LateSamples late;
  private final MemoryLease memory;
  private final long sampleMillis;
  private final Map<Labels, Long> open;
  private final List<RuleIndex.Source> sources;
  private final DamagedInputs damaged;
  private final SilentInputs silent;
  private final Optional<LogQuotes> quotes;

  private final List<KnownAlert> known;

  sealed interface Outcome {
    /// The samples of a recording rule, or the alerts of an alerting rule.
    record Evaluated(
        List<Sample> samples,
        List<AlertResult> alerts,
        OverdueInputs inputs,
        OptionalLong samplesRead)
        implements Outcome {}

    /// A missed evaluation found no samples at all in a storage whose lag is unknown. That is no
    /// evidence that an alert resolved.
    record NoData() implements Outcome {}

    record Failed(String error) implements Outcome {}
  }

  RuleQuery(
      RuleGroup group,
      Rule rule,
      Tick tick,
      RuleContext context,
      LateSamples late,
      MemoryLease memory) {
    this.group = group;
    this.rule = rule;
    this.tick = tick;
    this.context = context;
    this.late = late;
    this.memory = memory;
    this.sampleMillis = group.sampleMillis(tick.slot());
    boolean holds = rule.isAlerting() && rule.readsPushedSamples();
    this.open = holds ? context.stored().openSince(group, rule, tick.slot()) : Map.of();
    this.sources = holds ? late.sources(rule) : List.of();
    this.silent = SilentInputs.of(rule, sources, open, context.stored());
    this.damaged =
        new DamagedInputs(
            sources, open.isEmpty() ? List.of() : context.stored().active(rule.key()));
    this.known = rule.isAlerting() ? context.stored().known(group, rule, tick.isPast()) : List.of();
    this.quotes =
        rule.spec() instanceof RuleSpec.Alerting spec
                && rule.expression() instanceof LogExpression source
            ? Optional.of(
                new LogQuotes(
                    group, spec, source, context.stored().active(rule.key()), tick.slot(), context))
            : Optional.empty();
  }

  Outcome run() throws EvaluationException {
    Expression.Answer result = answer();
    if (tick.isPast() && !rule.readsPushedSamples() && hasNoData(result)) {
      return new Outcome.NoData();
    }
    context.memory().reserveResult(memory, rule.spec(), result.samples());
    return switch (rule.spec()) {
      case RuleSpec.Recording recording ->
          new Outcome.Evaluated(
              RecordingRules.samples(
                  recording, rule.origin(), result.samples(), sampleMillis, group),
              List.of(),
              OverdueInputs.NONE,
              samplesRead(result));
      case RuleSpec.Alerting alerting -> {
        List<AlertResult> alerts =
            damaged.keepFiring(
                alerting, alerts(alerting, result.samples()), tick.slot(), sampleMillis);
        yield new Outcome.Evaluated(
            List.of(),
            alerts,
            OverdueInputs.find(
                    alerting,
                    sources,
                    open,
                    alerts,
                    sampleMillis,
                    input -> late.lateness(group, input))
                .withSilent(silent.keptOpen(alerting, alerts, sampleMillis)),
            samplesRead(result));
      }
    };
  }

  private Expression.Answer answer() throws EvaluationException {
    if (tick.isPast() && rule.expression() instanceof PushedExpression pushed) {
      Optional<ToLongFunction<Labels>> unseen = late.firstUnseen(group, pushed, tick.slot());
      if (unseen.isPresent()) {
        return pushed.answerAgain(sampleMillis, List.of(unseen.get()));
      }
    }
    return rule.expression().answer(sampleMillis);
  }

  /// Most results are empty, and finding a group's storage for its templates costs more than they
  /// do.
  private List<AlertResult> alerts(RuleSpec.Alerting spec, List<Sample> samples)
      throws EvaluationException {
    if (samples.isEmpty()) {
      return List.of();
    }
    var identities =
        new AlertIdentities(
            rule.expression(),
            known,
            context.settings().externalLabels(),
            tick.slot(),
            sampleMillis);
    var templates =
        new AlertTemplates(
            rule,
            spec,
            tick.slot(),
            group.interval(),
            context.templates().templatesOf(group.spec()),
            identities);
    List<AlertResult> results = AlertResult.of(templates, samples);
    return identities.alertsOf(
        quotes.map(lines -> lines.addTo(results, samples, templates)).orElse(results));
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
        && !rule.expression().selectors().isEmpty()
        && !rule.expression().hasData(sampleMillis);
  }
}
