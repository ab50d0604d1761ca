package tocsin.rules.rewind;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import tocsin.labels.Scope;
import tocsin.rules.evaluation.GroupRewind;
import tocsin.rules.evaluation.RuleContext;
import tocsin.rules.group.Rule;
import tocsin.rules.group.RuleIndex;
import tocsin.rules.state.AlertBatch;
import tocsin.rules.state.LateSamples;
import tocsin.rules.time.Deadline;

/// One rewind of the marked rules of a lane. It always takes the oldest step that any group has
/// left, so each reads corrected inputs, and all reach the present together. That lets the pipeline
/// judge their incidents against each other. One step runs at a time, beside the current
/// evaluations, whose times it then covers too. Confined to the rules loop.
final class RewindRound {
  private final RuleContext context;
  private final RewindQueue queue;
  private final RewindMetrics metrics;
  private final Optional<Scope> lane;
  private final Executor steps;
  private final Runnable onEnd;
  private final Deadline budget;
  private final List<Cursor> cursors = new ArrayList<>();
  private final Map<String, Instant> rules = new HashMap<>();

  /// The marked rules that had nothing to repeat, each with its first affected evaluation. One that
  /// gets there during the round may read results that are not corrected yet.
  private final Map<String, Instant> upcoming = new HashMap<>();

  private final List<AlertBatch> toSend = new ArrayList<>();

  /// The progress of one group.
  private static final class Cursor {
    private final RewindableGroup scheduler;
    private final GroupRewind rewind;
    private final List<String> rules;
    private final OldestMarks oldest;
    private final BooleanSupplier permit;
    private Instant next;

    Cursor(RewindableGroup scheduler, GroupRewind rewind, List<String> rules, OldestMarks oldest) {
      this.scheduler = scheduler;
      this.rewind = rewind;
      this.rules = rules;
      this.permit = scheduler.rewindPermit();
      this.oldest = oldest;
      this.next = oldest.any();
    }

    boolean isValid() {
      return permit.getAsBoolean();
    }

    boolean hasStep() {
      return !next.isAfter(scheduler.evaluatedThrough());
    }
  }

  RewindRound(
      RuleContext context,
      RewindQueue queue,
      RewindMetrics metrics,
      Optional<Scope> lane,
      Executor steps,
      Runnable onEnd) {
    this.lane = lane;
    this.steps = steps;
    this.context = context;
    this.queue = queue;
    this.metrics = metrics;
    this.onEnd = onEnd;
    this.budget = new Deadline(context.loop(), context.timing().rewinding().budget());
  }

  /// Takes the marked rules. Those that cannot be rewound yet are marked again.
  ///
  /// @param isRunning selects the keys of the rules that another lane is rewinding
  /// @return whether there is anything to evaluate
  boolean plan(LateSamples late, Predicate<String> isRunning) {
    List<RewindableGroup> groups = queue.groups(lane).toList();
    Map<String, Instant> marks = queue.take(lane);
    for (RewindableGroup scheduler : groups) {
      var firsts = new LinkedHashMap<RuleIndex.Entry, Instant>();
      OldestMarks oldest = OldestMarks.NONE;
      for (Rule rule : scheduler.group().rules()) {
        Instant from = marks.get(rule.key());
        if (from == null) {
          continue;
        }
        if (scheduler.isReadyToRewind()
            && scheduler.evaluates(rule)
            && !isRunning.test(rule.key())) {
          Instant first = first(scheduler, rule, from);
          if (first.isAfter(scheduler.startedThrough())) {
            upcoming.put(rule.key(), first);
          } else {
            firsts.put(queue.index().get(rule.key()).orElseThrow(), first);
            rules.put(rule.key(), first);
            oldest = oldest.with(OldestMarks.of(rule, first));
          }
        } else {
          queue.mark(lane, rule.key(), from);
        }
      }
      if (!firsts.isEmpty()) {
        cursors.add(
            new Cursor(
                scheduler,
                new GroupRewind(scheduler.group(), firsts, context, late),
                firsts.keySet().stream().map(entry -> entry.rule().key()).toList(),
                oldest));
      }
    }
    budget.restart();
    return !cursors.isEmpty();
  }

  private Instant first(RewindableGroup scheduler, Rule rule, Instant from) {
    Instant floor = scheduler.reach().floor(rule);
    Instant horizon = scheduler.reach().horizon();
    if (from.isBefore(horizon) && floor.isBefore(horizon)) {
      metrics.truncated("reach");
    }
    // Timelines do not say since when an alert was kept firing, so that time is folded again.
    Duration kept = scheduler.group().keptFiringFor(rule.spec());
    return scheduler.slots().atOrAfter(Collections.max(List.of(from.minus(kept), floor, horizon)));
  }

  /// The first evaluation of a rule that it repeats, until that rule is done.
  Optional<Instant> firstOf(String ruleKey) {
    return Optional.ofNullable(rules.get(ruleKey));
  }

  /// The times that the unfinished groups started from.
  OldestMarks oldest() {
    return cursors.stream()
        .map(cursor -> cursor.oldest)
        .reduce(OldestMarks.NONE, OldestMarks::with);
  }

  /// Takes the next step, or finishes the groups that have none left.
  void advance() {
    abandon(cursor -> !cursor.isValid());
    Optional<Cursor> oldest =
        cursors.stream().filter(Cursor::hasStep).min(Comparator.comparing(cursor -> cursor.next));
    if (oldest.isPresent()) {
      step(oldest.get());
      return;
    }
    for (Cursor cursor : List.copyOf(cursors)) {
      if (cursor.scheduler.mayFinishRewind()) {
        finish(cursor);
      }
    }
    send();
    if (cursors.isEmpty()) {
      upcoming.forEach((key, slot) -> queue.markIfStarted(lane, key, slot));
      onEnd.run();
    } else {
      context.loop().after(context.timing().rewinding().checkInterval(), this::advance);
    }
  }

  private void step(Cursor cursor) {
    Instant newest = cursor.scheduler.evaluatedThrough();
    boolean last = !budget.isPending();
    if (last && cursor.next.isBefore(newest)) {
      metrics.truncated("time");
      cursor.next = newest;
    }
    Instant slot = cursor.next;
    cursor.next = cursor.scheduler.slots().atOrAfter(slot.plusMillis(1));
    if (!slot.isBefore(newest)) {
      cursor.rewind.nearEnd(slot);
    }
    steps.execute(() -> {
      try {
        cursor.rewind.step(slot);
      } finally {
        context.loop().executeUnbounded(() -> stepped(cursor, last));
      }
    });
  }

  /// A group that is out of time finishes at once, since it may never overtake its schedule.
  private void stepped(Cursor cursor, boolean last) {
    if (last && cursor.isValid()) {
      finish(cursor);
      send();
    }
    advance();
  }

  private void finish(Cursor cursor) {
    cursor.rewind.finish(toSend);
    cursor.scheduler.rewound();
    remove(cursor);
  }

  private void send() {
    context.send(toSend);
    toSend.clear();
  }

  /// Leaves groups to a later rewind, after a reload or a change of owner. Those that read their
  /// results go with them, or they would find incidents in results that are half corrected.
  private void abandon(Predicate<Cursor> selected) {
    var readers = new HashSet<String>();
    for (Cursor cursor : cursors.stream().filter(selected).toList()) {
      for (String key : cursor.rules) {
        queue.mark(lane, key, Objects.requireNonNull(rules.get(key)));
        queue.index().get(key).stream()
            .flatMap(entry -> queue.index().readers(entry.rule()).stream())
            .forEach(reader -> readers.add(reader.entry().rule().key()));
      }
      remove(cursor);
    }
    if (!readers.isEmpty()) {
      abandon(cursor -> cursor.rules.stream().anyMatch(readers::contains));
    }
  }

  private void remove(Cursor cursor) {
    cursor.rules.forEach(rules::remove);
    cursor.rewind.close();
    cursors.remove(cursor);
  }
}
