package tocsin.rules.schedule;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.duration.DurationText;
import tocsin.duration.Instants;
import tocsin.loop.EventLoop;
import tocsin.rules.EvaluationException;
import tocsin.rules.Expression;
import tocsin.rules.Expressions;
import tocsin.rules.RuleGroupMark;
import tocsin.rules.RuleHealth;
import tocsin.rules.RuleSettings;
import tocsin.rules.evaluation.RuleContext;
import tocsin.rules.group.EvaluationHistory;
import tocsin.rules.group.Rule;
import tocsin.rules.group.RuleGroup;
import tocsin.rules.time.RuleTiming;

/// Keeps a group from being evaluated while its remote storage is down, and until the storage's
/// senders have had time to deliver their queues. Confined to the rules loop.
///
/// | State | Event | Next |
/// |---|---|---|
/// | Over | a rule and the probe fail, or the previous owner had an outage | Down |
/// | Down | the probe or that rule succeeds | Waiting |
/// | Waiting | the wait has passed, and the groups that record its input have caught up | Over |
///
/// A sender doubles its pause after each failure, so its next attempt is at most the length of the
/// outage away. The wait is that long, counted from the storage's last answer, up to
/// `catch_up_wait`. Nothing extends it.
final class StorageOutage {
  private static final Logger LOG = LoggerFactory.getLogger(StorageOutage.class);

  private final RuleGroup group;
  private final RuleContext context;
  private final EventLoop loop;
  private final RuleTiming.Outage timing;
  private final Listener listener;
  private State state = new State.Over();
  private Optional<Instant> lastAnswer = Optional.empty();

  /// Counts the changes of state, which cancel what an earlier state has scheduled.
  private long generation;

  private sealed interface State {
    record Over() implements State {}

    record Down(String error) implements State {}

    record Waiting(Instant until) implements State {}
  }

  interface Listener {
    /// Runs `then` when the groups that record the input have caught up, or after a timeout.
    void awaitInputs(Duration timeout, Runnable then);

    void outageEnded();
  }

  StorageOutage(RuleGroup group, RuleContext context, Listener listener) {
    this.group = group;
    this.context = context;
    this.loop = context.loop();
    this.timing = context.timing().outage();
    this.listener = listener;
  }

  boolean isOver() {
    return state instanceof State.Over;
  }

  /// Records that the storage worked at this time.
  void answered(Instant at) {
    lastAnswer = Optional.of(at);
  }

  /// A trivial query distinguishes an outage from an error in a rule.
  void probe(Consumer<Boolean> isAvailable) {
    offLoop(this::probeError, error -> isAvailable.accept(error.isEmpty()));
  }

  /// Records that the storage is down, and schedules the next probe.
  void down(Rule failed, String error) {
    enter(new State.Down(error));
    Duration pause =
        Duration.ofMillis(
            Math.clamp(
                length().toMillis() / 10,
                timing.minProbeInterval().toMillis(),
                timing.maxProbeInterval().toMillis()));
    loop.after(pause, whileUnchanged(() -> poll(failed)));
  }

  /// Continues the outage of a previous owner, process or version of the group. It shows as an
  /// error after the last complete evaluation.
  void continueFrom(RuleGroupMark mark) {
    if (!group.readsPushedSamples()
        && context.settings().operation().downtime() == RuleSettings.Downtime.RECHECK
        && !group.rules().isEmpty()) {
      mark.rules().stream()
          .filter(rule ->
              rule.health() == RuleHealth.ERROR
                  && rule.evaluated().filter(mark.slot()::isBefore).isPresent())
          .findFirst()
          .ifPresent(rule -> {
            answered(mark.slot());
            down(group.rules().getFirst(), rule.error());
          });
    }
  }

  /// The rule is tried too, because a proxy may always refuse the probe.
  private void poll(Rule failed) {
    long started = generation;
    offLoop(
        () -> probeError().flatMap(_ -> errorOf(failed.expression())),
        error -> {
          if (generation == started) {
            error.ifPresentOrElse(cause -> down(failed, cause), this::awaitSenders);
          }
        });
  }

  /// Starts the wait, because the storage answers again.
  void awaitSenders() {
    Duration longest = context.expressions().catchUpWait();
    Duration wait = Collections.min(List.of(longest, length().plus(timing.margin())));
    answered(loop.now());
    enter(new State.Waiting(loop.now().plus(wait)));
    LOG.atInfo()
        .addKeyValue("group", group.key())
        .addKeyValue("wait", DurationText.format(wait))
        .log(
            "The storage answers again; the rule group will catch up after a wait for"
                + " its senders");
    Runnable end =
        whileUnchanged(() -> {
          cancel();
          listener.outageEnded();
        });
    loop.after(wait, whileUnchanged(() -> listener.awaitInputs(longest, end)));
  }

  void cancel() {
    enter(new State.Over());
  }

  /// Shows on each rule why the evaluation for a time does not run yet. That is dated just before
  /// it, so that peers take the evaluation itself for newer.
  void postpone(Instant slot) {
    for (Rule rule : group.rules()) {
      switch (state) {
        case State.Down(String error) -> {
          context.metrics().ruleEvaluated(group.key());
          context.metrics().ruleFailed(group.key());
          show(rule, slot, error);
          rule.state()
              .history()
              .add(
                  new EvaluationHistory.Evaluation(
                      slot, loop.now(), Duration.ZERO, OptionalLong.empty(), 0, error, ""));
        }
        case State.Waiting(Instant until) ->
            show(
                rule,
                slot,
                "the storage answers again; the missed evaluations will run after %s, when its senders have had time to catch up (evaluation.catch_up_wait)"
                    .formatted(until.truncatedTo(ChronoUnit.SECONDS)));
        case State.Over() -> {}
      }
    }
  }

  private static void show(Rule rule, Instant slot, String reason) {
    rule.state().failed(slot.minusMillis(1), Duration.ZERO, reason);
  }

  private Duration length() {
    Instant since = lastAnswer.orElseGet(() -> context.progress().lastEvaluation(group.key()));
    return Duration.between(Instants.later(since, Instant.EPOCH), loop.now()).abs();
  }

  private void enter(State next) {
    state = next;
    generation++;
  }

  private Runnable whileUnchanged(Runnable task) {
    long scheduled = generation;
    return () -> {
      if (generation == scheduled) {
        task.run();
      }
    };
  }

  private void offLoop(Supplier<Optional<String>> query, Consumer<Optional<String>> then) {
    context
        .io()
        .execute(() -> {
          Optional<String> error = unlessUnexpected(query);
          loop.executeUnbounded(() -> then.accept(error));
        });
  }

  /// An unexpected exception is no outage. The evaluation will report it.
  private static Optional<String> unlessUnexpected(Supplier<Optional<String>> query) {
    try {
      return query.get();
    } catch (RuntimeException _) {
      return Optional.empty();
    }
  }

  /// Why this member cannot query the storage, if so. It blocks, on any thread.
  Optional<String> queryError() {
    String firstRule = group.rules().getFirst().spec().expression();
    return unlessUnexpected(
        () -> probeError().flatMap(_ -> errorOfNew(storage -> storage.compile(firstRule))));
  }

  private Optional<String> probeError() {
    return errorOfNew(Expressions::probe);
  }

  private Optional<String> errorOfNew(Function<Expressions, Expression> compile) {
    Expression expression = compile.apply(context.expressions().expressionsOf(group.spec()));
    try {
      return errorOf(expression);
    } finally {
      expression.close();
    }
  }

  private Optional<String> errorOf(Expression expression) {
    try {
      expression.evaluate(loop.now().toEpochMilli());
      return Optional.empty();
    } catch (EvaluationException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }
}
