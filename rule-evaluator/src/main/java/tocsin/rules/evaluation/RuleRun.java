package tocsin.rules.evaluation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.labels.Labels;
import tocsin.memory.MemoryLease;
import tocsin.metering.CpuShares;
import tocsin.promql.value.StaleMarker;
import tocsin.rules.AlertChanges;
import tocsin.rules.EvaluationException;
import tocsin.rules.RuleSpec;
import tocsin.rules.SampleSink;
import tocsin.rules.SampleSink.Receipt;
import tocsin.rules.SampleSink.Refused;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.group.EvaluationHistory;
import tocsin.rules.group.Rule;
import tocsin.rules.group.RuleGroup;
import tocsin.rules.state.AlertingRules;
import tocsin.rules.state.LateSamples;
import tocsin.rules.state.RuleMemory;
import tocsin.rules.state.Tick;
import tocsin.rules.state.TimerRestoration;

/// One evaluation of one rule. The query and the write run off the rules loop; state changes happen
/// on it.
final class RuleRun {
  private static final Logger LOG = LoggerFactory.getLogger(RuleRun.class);

  static final String NO_DATA = "no samples exist for that time";

  private final RuleGroup group;
  private final Rule rule;
  private final Tick tick;
  private final RuleContext context;
  private final LateSamples late;
  private final BooleanSupplier permitted;
  private final Consumer<AlertChanges> sender;
  private final Consumer<ResultWriter.Write> writer;
  private final Runnable done;
  private final MemoryLease memory;
  private final long sampleMillis;
  private final Instant started;
  private final long startedNanos;
  private OptionalLong samplesIn = OptionalLong.empty();
  private boolean overtaken;

  /// The duration up to a write that other rules share.
  private Optional<Duration> ownTime = Optional.empty();

  private boolean outOfMemory;

  RuleRun(
      RuleGroup group,
      Rule rule,
      Tick tick,
      RuleContext context,
      LateSamples late,
      BooleanSupplier permitted,
      Consumer<AlertChanges> sender,
      Consumer<ResultWriter.Write> writer,
      Runnable done) {
    this.sender = sender;
    this.writer = writer;
    this.permitted = permitted;
    this.group = group;
    this.rule = rule;
    this.tick = tick;
    this.context = context;
    this.late = late;
    MemoryLease lease = context.memory().lease();
    this.memory = lease;
    this.done =
        () -> {
          lease.close();
          done.run();
        };
    this.sampleMillis = group.sampleMillis(tick.slot());
    this.started = context.loop().now();
    this.startedNanos = context.loop().monotonicNanos();
  }

  /// @param inTurn runs the step that follows the query, on the rules loop
  void start(Executor inTurn) {
    Optional<Instant> cutOff = late.cutOffSince();
    if (cutOff.isPresent() && rule.alertsOnPushedSamples()) {
      skipWhileCutOff(cutOff.get());
      return;
    }
    if (rule.state().backoff().filter(pause -> pause.covers(tick.slot())).isPresent()) {
      keepFiring();
      skip("the rule is paused briefly, because its last results did not fit into memory");
      return;
    }
    if (rule.state().isFresh() && !rule.formerKey().equals(rule.key())) {
      context.stored().adopt(rule);
    }
    if (rule.state().hasUnknownSeries() && rule.isAlerting() && permitted.getAsBoolean()) {
      rule.state().inherit(context.stored().series(rule, tick));
    }
    context.teamQueries().submit(group.spec(), (share, finished) -> query(share, finished, inTurn));
  }

  /// Its samples would show every target as absent. A rewind follows when it is reached again.
  private void skipWhileCutOff(Instant since) {
    if (!tick.quiet()
        && permitted.getAsBoolean()
        && started.isBefore(since.plus(context.timing().isolationHold()))) {
      context.send(List.of(context.alerting().keepAlive(group, rule, tick, false)));
    }
    rule.state().forgetSeries();
    skip("this member reaches neither a majority nor a sender");
  }

  private void skip(String reason) {
    rule.state().history().add(EvaluationHistory.Evaluation.skipped(tick.slot(), started, reason));
    context.loop().executeUnbounded(done);
  }

  private void query(Optional<String> share, Runnable finished, Executor inTurn) {
    var query = new RuleQuery(group, rule, tick, context, late, memory);
    offLoop(() -> {
      RuleQuery.Outcome outcome = CpuShares.run(share, () -> run(query));
      return () -> {
        finished.run();
        inTurn.execute(() -> apply(outcome));
      };
    });
  }

  private void offLoop(Supplier<Runnable> step) {
    context.tasks().run(rule.origin().series().isPresent(), step);
  }

  private RuleQuery.Outcome run(RuleQuery query) {
    try {
      return query.run();
    } catch (EvaluationException e) {
      context.memory().failed(rule.spec(), e);
      outOfMemory = RuleMemory.isShortage(e);
      return new RuleQuery.Outcome.Failed(String.valueOf(e.getMessage()));
    } catch (RuntimeException e) {
      return new RuleQuery.Outcome.Failed(unexpected(e));
    }
  }

  private void apply(RuleQuery.Outcome outcome) {
    if (!permitted.getAsBoolean()) {
      done.run();
      return;
    }
    context.metrics().ruleEvaluated(group.key());
    switch (outcome) {
      case RuleQuery.Outcome.Failed(String error) -> failed(error);
      case RuleQuery.Outcome.NoData() -> skipForMissingData();
      case RuleQuery.Outcome.Evaluated result -> {
        samplesIn = result.samplesRead();
        rule.state().applying();
        try {
          write(
              rule.spec() instanceof RuleSpec.Alerting spec
                  ? updateAlerts(spec, result)
                  : result.samples());
        } catch (EvaluationException e) {
          outOfMemory = RuleMemory.isShortage(e);
          failed(String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
          failed(unexpected(e));
        }
      }
    }
  }

  private void skipForMissingData() {
    if (rule.spec() instanceof RuleSpec.Alerting && !tick.again()) {
      context.stored().freeze(rule, group.interval(), tick.slot());
    }
    rule.state().history().add(EvaluationHistory.Evaluation.skipped(tick.slot(), started, NO_DATA));
    done.run();
  }

  /// Advances and sends the rule's alerts, and returns their `ALERTS` and `ALERTS_FOR_STATE`
  /// samples.
  private List<Sample> updateAlerts(RuleSpec.Alerting spec, RuleQuery.Outcome.Evaluated result)
      throws EvaluationException {
    var evaluation =
        new AlertingRules.Evaluation(
            group, rule, spec, tick.asOf(context.loop().now(), group), result.inputs(), late);
    AlertingRules.Outcome outcome = context.alerting().apply(evaluation, result.alerts());
    sender.accept(outcome.toSend().changes());
    var late = result.inputs().summary();
    rule.state()
        .lateData(late.isPresent() && context.stored().holds(rule) ? late : Optional.empty());
    if (outcome.fires()) {
      rule.state().fired(tick.slot());
    }
    overtaken = outcome.overtaken();
    return rule.state().awaitsRestoration() ? List.of() : outcome.samples();
  }

  /// An unexpected exception in one rule must not stop its group.
  private String unexpected(RuntimeException e) {
    LOG.atError()
        .addKeyValue("group", group.spec().key())
        .addKeyValue("rule", rule.spec().name())
        .setCause(e)
        .log("Rule evaluation failed unexpectedly");
    return e.toString();
  }

  /// Writes the samples, and stale markers for the series that have ended.
  private void write(List<Sample> samples) {
    var batch = new ArrayList<>(samples);
    Set<Labels> live = HashSet.newHashSet(samples.size());
    samples.forEach(sample -> live.add(sample.labels()));
    if (!overtaken && !rule.state().awaitsRestoration()) {
      for (Labels series : rule.state().written()) {
        if (!live.contains(series)) {
          batch.add(new Sample(series, sampleMillis, StaleMarker.VALUE));
        }
      }
    }
    if (batch.isEmpty() || (tick.again() && rule.state().isStored(tick.slot()))) {
      // A task of its own keeps the stack flat in a large group.
      context.loop().execute(() -> written(live, Receipt.of(List.of())));
      return;
    }
    if (group.isShared()) {
      ownTime = Optional.of(took());
    }
    writer.accept(new ResultWriter.Write(rule, batch, receipt -> written(live, receipt)));
  }

  private void written(Set<Labels> series, Receipt receipt) {
    List<Refused> refused = receipt.refused();
    @Nullable Refused first = refused.stream().filter(one -> matters(one)).findFirst().orElse(null);
    if (first != null) {
      LOG.atWarn()
          .addKeyValue("group", group.spec().key())
          .addKeyValue("rule", rule.spec().name())
          .addKeyValue("refused", refused.size())
          .addKeyValue("reason", first.reason())
          .log("Storage rejected rule results");
      // An alerting rule has sent its alerts, and a series that was stored must go on.
      outOfMemory =
          !rule.isAlerting()
              && rule.readsPushedSamples()
              && refused.stream()
                      .filter(one -> one.reason() == SampleSink.Reason.LIMIT && matters(one))
                      .count()
                  == series.size();
      failed(first.message());
      return;
    }
    Duration took = took();
    rule.state().wrote(series, tick.slot());
    if (overtaken || !permitted.getAsBoolean()) {
      rule.state().forgetSeries();
    }
    rule.state().succeeded(tick.slot(), took, series.size());
    Optional<String> problem = series.isEmpty() ? Optional.empty() : problemOf(receipt);
    rule.state().lastWrite(receipt);
    if (problem.isPresent()) {
      context.metrics().ruleFailed(group.key());
      rule.state().notStored(problem.get());
    }
    note(series.size(), problem.orElse(""));
    context.metrics().ruleTook(took);
    end();
  }

  /// A response that comes too late for one evaluation shows in the next. The samples of a repeated
  /// evaluation may be rejected because they exist.
  private Optional<String> problemOf(Receipt receipt) {
    if (tick.again()) {
      return Optional.empty();
    }
    return receipt.settled().isDone()
        ? receipt.problem().get()
        : receipt.problem().get().or(rule.state().lastWrite().problem());
  }

  private void end() {
    if (rule.state().isRestoredNow()) {
      RuleSpec.Alerting spec = (RuleSpec.Alerting) rule.spec();
      context
          .io()
          .execute(() -> {
            Map<Labels, Instant> activeSince = before(spec);
            context.loop().execute(() -> restore(activeSince));
          });
    } else {
      done.run();
    }
  }

  /// Reads the alerts' earlier start times. If the storage fails, their timers restart.
  private Map<Labels, Instant> before(RuleSpec.Alerting spec) {
    var restoration = new TimerRestoration(context.settings().operation().restoration());
    long to = tick.slot().toEpochMilli();
    long from = to - restoration.settings().outageTolerance().toMillis() - 1;
    try {
      List<Sample> last =
          context
              .expressions()
              .expressionsOf(group.spec())
              .lastOf(TimerRestoration.matchers(spec), from, to);
      return restoration.activeSince(
          last, spec.holdFor(), tick.slot(), context.settings().externalLabels());
    } catch (EvaluationException | RuntimeException e) {
      LOG.atError()
          .addKeyValue("group", group.spec().key())
          .addKeyValue("rule", spec.name())
          .addKeyValue("err", e)
          .log("Restoring alert state from ALERTS_FOR_STATE failed; pending timers" + " restart");
      return Map.of();
    }
  }

  private void restore(Map<Labels, Instant> activeSince) {
    int restored = context.stored().restore(rule, activeSince, tick.slot());
    if (restored > 0) {
      LOG.atInfo()
          .addKeyValue("group", group.spec().key())
          .addKeyValue("rule", rule.spec().name())
          .addKeyValue("alerts", restored)
          .log("Restored alert state from ALERTS_FOR_STATE");
    }
    context.metrics().restored(group.spec().key(), took());
    done.run();
  }

  /// Samples for a past time may already exist, so their rejection is no error.
  private boolean matters(Refused refused) {
    boolean expected = tick.isPast() && refused.reason() != SampleSink.Reason.LIMIT;
    return !expected && !StaleMarker.is(refused.sample().value());
  }

  private void failed(String error) {
    context.metrics().ruleFailed(group.spec().key());
    LOG.atWarn()
        .addKeyValue("group", group.spec().key())
        .addKeyValue("rule", rule.spec().name())
        .addKeyValue("err", error)
        .log("Evaluating rule failed");
    keepFiring();
    Duration took = took();
    if (outOfMemory) {
      rule.state().ranOutOfMemory(tick.slot(), took, error);
    } else {
      rule.state().failed(tick.slot(), took, error);
    }
    note(0, error);
    context.metrics().ruleTook(took);
    end();
  }

  private void keepFiring() {
    if (!tick.quiet() && !tick.isPast() && tick.owned() && permitted.getAsBoolean()) {
      context.resendFiring(group, rule, tick);
    }
  }

  private void note(int series, String error) {
    rule.state()
        .history()
        .add(
            new EvaluationHistory.Evaluation(
                tick.slot(), started, took(), samplesIn, series, error, ""));
  }

  private Duration took() {
    return ownTime.orElseGet(
        () -> Duration.ofNanos(context.loop().monotonicNanos() - startedNanos));
  }
}
