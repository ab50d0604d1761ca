package tocsin.rules.evaluation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import tocsin.labels.Labels;
import tocsin.rules.AlertChanges;
import tocsin.rules.RuleGroupMark;
import tocsin.rules.group.Rule;
import tocsin.rules.group.RuleGroup;
import tocsin.rules.state.LateSamples;
import tocsin.rules.state.Tick;

/// One evaluation of a group. A rule starts when the rules that it depends on have written their
/// results. Independent rules run concurrently, within the concurrency limit. As in Prometheus,
/// alerts are sent in file order, so that none overtakes an earlier one that inhibits it. The
/// alerts that end are sent together after the last alerting rule, so that none outlasts an
/// inhibitor that ends with it. Confined to the rules loop.
public final class GroupRun {
  private final RuleGroup group;
  private final RuleContext context;
  private final LateSamples late;
  private final Tick tick;
  private final Consumer<GroupRun> onFinish;
  private final Instant started;
  private final long startedNanos;
  private final BitSet begun = new BitSet();
  private final BitSet done = new BitSet();

  /// The rules that only wait for a shared storage, and no longer count as running.
  private final BitSet writing = new BitSet();

  private final ResultWriter writer;

  /// The alerting rules that have begun and sent nothing yet, each with its result if it has one.
  private final NavigableMap<Integer, Optional<Runnable>> unsent = new TreeMap<>();

  private final List<AlertChanges> unsentEnds = new ArrayList<>();
  private final Predicate<Rule> permitted;
  private final boolean cutOff;
  private int running;
  private boolean complete = true;

  GroupRun(
      RuleGroup group,
      RuleContext context,
      LateSamples late,
      Tick tick,
      Predicate<Rule> permitted,
      Consumer<GroupRun> onFinish) {
    this.permitted = permitted;
    this.group = group;
    this.context = context;
    this.late = late;
    this.tick = tick;
    this.onFinish = onFinish;
    this.writer = new ResultWriter(group, context);
    this.cutOff =
        late.cutOffSince().isPresent()
            && group.rules().stream().anyMatch(Rule::alertsOnPushedSamples);
    this.started = context.loop().now();
    this.startedNanos = context.loop().monotonicNanos();
  }

  public Tick tick() {
    return tick;
  }

  /// How it appears in the group's history. A member that is cut off skips the alerting rules.
  public RuleGroupMark.Kind kind() {
    return cutOff ? RuleGroupMark.Kind.LET_GO : tick.kind();
  }

  public Instant started() {
    return started;
  }

  public Duration took() {
    return Duration.ofNanos(context.loop().monotonicNanos() - startedNanos);
  }

  /// Whether it is late only because this member's disk does not take its results.
  public boolean waitsForDisk() {
    return writer.isStuck();
  }

  /// The number of rules that have finished.
  public int finished() {
    return done.cardinality();
  }

  /// Whether no rule's result was discarded.
  public boolean isComplete() {
    return complete;
  }

  private boolean isPermitted(Rule rule) {
    boolean result = permitted.test(rule);
    complete &= result;
    return result;
  }

  public void start(Set<Rule> selected) {
    for (int i = 0; i < group.rules().size(); i++) {
      Rule rule = group.rules().get(i);
      if (!selected.contains(rule) || !isPermitted(rule)) {
        begun.set(i);
        done.set(i);
      } else if (tick.again() && (rule.isAlerting() || !rule.state().wroteBefore(tick.slot()))) {
        rule.state().forgetSeries();
      }
    }
    pump();
  }

  private void pump() {
    var ready = new ArrayList<Integer>();
    boolean earlierAlertWaits = false;
    for (int i = begun.nextClearBit(0); i < group.rules().size(); i = begun.nextClearBit(i + 1)) {
      boolean alerting = group.rules().get(i).isAlerting();
      if (!isReady(i) || (alerting && earlierAlertWaits)) {
        earlierAlertWaits |= alerting;
        continue;
      }
      if (running > 0 && !context.permits().take()) {
        break;
      }
      begun.set(i);
      running++;
      ready.add(i);
      if (alerting) {
        unsent.put(i, Optional.empty());
      }
    }
    ready.forEach(this::begin);
    if (running == 0) {
      writer.flush();
    }
    if (running == 0 && done.cardinality() == group.rules().size()) {
      onFinish.accept(this);
    }
  }

  private boolean isReady(int index) {
    for (int before : group.waitsFor(index)) {
      if (!done.get(before)) {
        return false;
      }
    }
    return true;
  }

  private void begin(int index) {
    Rule rule = group.rules().get(index);
    new RuleRun(
            group,
            rule,
            tick,
            context,
            late,
            () -> isPermitted(rule),
            this::send,
            write -> write(index, write),
            () -> ended(index))
        .start(apply -> queried(index, apply));
  }

  private void queried(int index, Runnable apply) {
    if (unsent.replace(index, Optional.of(apply)) == null) {
      apply.run();
    }
    sendInOrder();
  }

  private void sendInOrder() {
    while (!unsent.isEmpty() && unsent.firstEntry().getValue().isPresent()) {
      unsent.pollFirstEntry().getValue().orElseThrow().run();
    }
    if (!unsentEnds.isEmpty() && unsent.isEmpty() && !hasAlertingRuleToBegin()) {
      context.send(AlertChanges.join(unsentEnds));
      unsentEnds.clear();
    }
  }

  private boolean hasAlertingRuleToBegin() {
    return IntStream.range(begun.nextClearBit(0), group.rules().size())
        .anyMatch(i -> !begun.get(i) && group.rules().get(i).isAlerting());
  }

  private void send(AlertChanges changes) {
    if (changes.isEmpty()) {
      return;
    }
    Set<Labels> ending = changes.ending();
    if (!ending.isEmpty()) {
      unsentEnds.add(changes.only(ending::contains));
    }
    context.send(changes.only(labels -> !ending.contains(labels)));
  }

  private void write(int index, ResultWriter.Write write) {
    writer.add(write);
    if (group.isShared()) {
      writing.set(index);
      release();
      pump();
    }
  }

  private void ended(int index) {
    unsent.remove(index);
    sendInOrder();
    done.set(index);
    if (!writing.get(index)) {
      release();
    }
    pump();
  }

  private void release() {
    running--;
    if (running > 0) {
      context.permits().giveBack();
    }
  }
}
