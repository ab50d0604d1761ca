package tocsin.rules.evaluation;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import tocsin.labels.Labels;
import tocsin.memory.MemoryLease;
import tocsin.rules.EvaluationException;
import tocsin.rules.RuleSpec;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.group.PushedExpression;
import tocsin.rules.group.Rule;
import tocsin.rules.group.RuleGroup;
import tocsin.rules.group.RuleIndex;
import tocsin.rules.group.SeriesName;
import tocsin.rules.state.AlertBatch;
import tocsin.rules.state.AlertIdentities;
import tocsin.rules.state.AlertResult;
import tocsin.rules.state.AlertTemplates;
import tocsin.rules.state.DamagedInputs;
import tocsin.rules.state.KnownAlert;
import tocsin.rules.state.LateSamples;
import tocsin.rules.state.OverdueInputs;
import tocsin.rules.state.Refold;
import tocsin.rules.state.SilentInputs;

/// Repeats the evaluations of one rule from a past time on. It is created and finished on the rules
/// loop, and takes its steps elsewhere, one at a time.
final class RuleRewind {
  private final RuleGroup group;
  private final Rule rule;
  private final PushedExpression expression;
  private final RuleContext context;
  private final Instant first;
  private final LateSamples late;
  private final Optional<Refold> refold;
  private final List<RuleIndex.Source> sources;
  private final DamagedInputs damaged;

  /// What it reads, and the group writes after it.
  private final Set<SeriesName> writtenLater;

  private final List<KnownAlert> known;
  private final MemoryLease foldMemory;
  private Optional<Set<Labels>> series = Optional.empty();
  private OverdueInputs inputs = OverdueInputs.NONE;
  private Optional<Map<Labels, Long>> open = Optional.empty();
  private SilentInputs silent = SilentInputs.NONE;
  private Instant last = Instant.MIN;
  private boolean failed;

  /// The alerts whose last incident ended while samples were missing.
  private final Map<Labels, Long> endedOnOverdue = new HashMap<>();

  RuleRewind(RuleIndex.Entry entry, Instant first, RuleContext context, LateSamples late) {
    this.group = entry.group();
    this.rule = entry.rule();
    this.expression = entry.expression();
    this.context = context;
    this.first = first;
    this.late = late;
    this.refold =
        rule.spec() instanceof RuleSpec.Alerting spec
            ? Optional.of(context.alerting().refold(group, rule, spec, first))
            : Optional.empty();
    this.sources = rule.isAlerting() ? late.sources(rule) : List.of();
    this.damaged = new DamagedInputs(sources, context.stored().active(rule.key()));
    this.writtenLater = group.readBeforeWritten(rule);
    this.known = context.stored().known(group, rule, true);
    this.foldMemory = context.memory().lease();
  }

  Rule rule() {
    return rule;
  }

  PushedExpression expression() {
    return expression;
  }

  /// Whether it takes part in the step at this time.
  boolean runsAt(Instant slot) {
    return !slot.isBefore(first);
  }

  /// Call it on the loop before a step that may be the last, which then looks for overdue series.
  void nearEnd(Instant slot) {
    open = Optional.of(context.stored().openSince(group, rule, slot));
    silent = SilentInputs.of(rule, sources, open.get(), context.stored());
  }

  /// Evaluates the rule again, and returns what it writes for that time. Blocks.
  ///
  /// @throws EvaluationException if the rule fails, which leaves its alerts as they were before
  ///   this time, as in a current evaluation
  List<Sample> step(Instant slot) throws EvaluationException {
    long at = group.sampleMillis(slot);
    failed = true;
    try (MemoryLease memory = context.memory().lease()) {
      List<Sample> result = expression.answerAgain(at, firstUnseen(slot)).samples();
      context.memory().reserveResult(memory, rule.spec(), result);
      List<Sample> samples =
          switch (rule.spec()) {
            case RuleSpec.Recording spec ->
                RecordingRules.samples(spec, rule.origin(), result, at, group);
            case RuleSpec.Alerting spec -> fold(spec, slot, result);
          };
      series = Optional.of(samples.stream().map(Sample::labels).collect(Collectors.toSet()));
      last = slot;
      failed = false;
      return samples;
    }
  }

  private List<ToLongFunction<Labels>> firstUnseen(Instant slot) {
    var limits = new ArrayList<ToLongFunction<Labels>>();
    late.firstUnseen(group, expression, slot).ifPresent(limits::add);
    if (!writtenLater.isEmpty()) {
      long at = group.sampleMillis(slot);
      limits.add(series -> writtenLater.contains(SeriesName.of(series)) ? at : Long.MAX_VALUE);
    }
    return limits;
  }

  private List<Sample> fold(RuleSpec.Alerting spec, Instant slot, List<Sample> result)
      throws EvaluationException {
    Refold fold = refold.orElseThrow();
    long at = group.sampleMillis(slot);
    var identities =
        new AlertIdentities(
            expression, fold.known(known), context.settings().externalLabels(), slot, at);
    var templates =
        new AlertTemplates(
            rule,
            spec,
            slot,
            group.interval(),
            context.templates().templatesOf(group.spec()),
            identities);
    List<AlertResult> alerts = identities.alertsOf(AlertResult.of(templates, result));
    context.memory().reserveFold(foldMemory, spec, Math.max(fold.size(), alerts.size()));
    List<Sample> samples = fold.step(slot, damaged.keepFiring(spec, alerts, slot, at));
    Map<Labels, Long> resolved = fold.justResolved();
    resolved.keySet().forEach(endedOnOverdue::remove);
    for (Labels alert : overdue(spec, resolved, at).alerts()) {
      endedOnOverdue.put(alert, resolved.getOrDefault(alert, at));
    }
    if (open.isPresent()) {
      var unsure = new HashMap<>(open.get());
      unsure.putAll(endedOnOverdue);
      inputs = overdue(spec, unsure, at).withSilent(silent.keptOpen(spec, alerts, at));
    }
    return samples;
  }

  private OverdueInputs overdue(RuleSpec.Alerting spec, Map<Labels, Long> alerts, long at)
      throws EvaluationException {
    return OverdueInputs.find(
        spec, sources, alerts, List.of(), at, input -> late.lateness(group, input));
  }

  /// Makes the rule continue from the rewind, and adds what its receivers have missed. A rule whose
  /// last step failed keeps its state.
  ///
  /// @throws EvaluationException if its new alerts exceed the memory budget
  void finish(List<AlertBatch> toSend) throws EvaluationException {
    if (failed || series.isEmpty()) {
      return;
    }
    if (refold.isPresent()) {
      toSend.add(context.alerting().replace(group, rule, refold.get(), late, inputs));
      var late = inputs.summary();
      rule.state()
          .lateData(late.isPresent() && context.stored().holds(rule) ? late : Optional.empty());
      refold.get().lastFired().ifPresent(rule.state()::fired);
    }
    rule.state().wrote(series.get(), last);
  }

  void close() {
    foldMemory.close();
  }
}
