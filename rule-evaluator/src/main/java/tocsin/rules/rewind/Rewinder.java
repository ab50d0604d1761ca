package tocsin.rules.rewind;

import static tocsin.duration.Instants.earlier;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tocsin.labels.Scope;
import tocsin.loop.EventLoop;
import tocsin.replica.ReplicatedMap;
import tocsin.rules.backlog.Arrivals;
import tocsin.rules.evaluation.RuleContext;
import tocsin.rules.group.Rule;
import tocsin.rules.group.RuleGroup;
import tocsin.rules.group.RuleIndex;
import tocsin.rules.replicated.MapWrites;
import tocsin.rules.replicated.RewindStatus;
import tocsin.rules.state.LateSamples;
import tocsin.rules.time.Deadline;
import tocsin.rules.time.RuleTiming;

/// Marks the rules that late samples affect ([RewindQueue]), and decides when they are evaluated
/// again ([RewindRound]).
///
/// Repeating a rewind changes nothing, so a restart or a new owner repeats any that may not have
/// finished. The teams' rewinds take turns, one step at a time. Confined to the rules loop.
public final class Rewinder {
  /// A member's status names the unfinished rewinds of alerting rules, which a new owner repeats.
  /// Its status with this suffix has all that its own next process must repeat.
  private static final String OWN = "/own";

  private final RuleContext context;
  private final EventLoop loop;
  private final RuleTiming.Rewinding timing;
  private final LateSamples late;
  private final ReplicatedMap<String, RewindStatus> statuses;
  private final Supplier<Duration> settle;
  private final Arrivals arrivals;
  private final RewindQueue queue;
  private final RewindMetrics metrics;
  private final Map<Optional<Scope>, Lane> lanes = new LinkedHashMap<>();

  /// The running step of a rewind, and those of other lanes that wait for it.
  private final ArrayDeque<Runnable> steps = new ArrayDeque<>();

  private boolean checkScheduled;
  private boolean stopped;

  /// The marks of the rewinds that have started since the status was last renewed.
  private OldestMarks recentlyRewound = OldestMarks.NONE;

  /// The rewinds of one team.
  private final class Lane {
    private final Optional<Scope> team;
    private final Deadline quiet = new Deadline(loop, timing.quiet());
    private final Deadline maxWait = new Deadline(loop, timing.maxWait());
    private Deadline pause = new Deadline(loop, Duration.ZERO);
    private boolean marked;
    private Optional<RewindRound> round = Optional.empty();

    Lane(Optional<Scope> team) {
      this.team = team;
    }

    void marked() {
      marked = true;
      quiet.restart();
      maxWait.startIfClear();
      checkSoon();
    }

    /// Whether the marks have stopped and all groups can take part, or the wait is over.
    boolean isDue() {
      return marked
          && round.isEmpty()
          && !pause.isPending()
          && (!maxWait.isPending()
              || (!quiet.isPending() && queue.groups(team).noneMatch(RewindableGroup::isResuming)));
    }

    void start() {
      marked = false;
      maxWait.clear();
      long start = loop.monotonicNanos();
      var planned =
          new RewindRound(
              context,
              queue,
              metrics,
              team,
              Rewinder.this::step,
              () -> ended(Duration.ofNanos(loop.monotonicNanos() - start)));
      if (planned.plan(late, Rewinder.this::isRunning)) {
        round = Optional.of(planned);
        recentlyRewound = recentlyRewound.with(planned.oldest());
        planned.advance();
      }
    }

    /// The pause is as long as the rewind took, so one team's use at most half a core.
    private void ended(Duration took) {
      round = Optional.empty();
      pause = new Deadline(loop, took);
      pause.restart();
      metrics.rewound(took);
      checkSoon();
    }
  }

  /// @param groups a live view of the running groups
  /// @param settle the settle time, which the status passes on to the next process
  public Rewinder(
      RuleContext context,
      Map<String, ? extends RewindableGroup> groups,
      ReplicatedMap<String, RewindStatus> statuses,
      Arrivals arrivals,
      Supplier<Duration> settle,
      LateSamples late) {
    this.context = context;
    this.loop = context.loop();
    this.timing = context.timing().rewinding();
    this.statuses = statuses;
    this.arrivals = arrivals;
    this.settle = settle;
    this.late = late;
    this.queue =
        new RewindQueue(
            groups,
            loop,
            context.timing().ownership(),
            team -> lanes.computeIfAbsent(team, Lane::new).marked());
    this.metrics = new RewindMetrics(context.metrics().registry());
    context.rivals().follow(queue::evaluates);
  }

  /// Call it when the groups have been replaced, and before the new ones start.
  public void rulesLoaded() {
    queue.rulesLoaded();
  }

  public RuleIndex index() {
    return queue.index();
  }

  /// Rewinds the time that this member's previous process left unfinished, and the samples that
  /// arrived before the rules were loaded. Either is part of a backlog, whose first samples that
  /// process may have received without recognizing it. A member with a new name may have the data
  /// of any other, and so rewinds what any has left unfinished.
  ///
  /// @return whether there was such a process
  public boolean continueAfterRestart() {
    List<RewindStatus> own =
        Stream.of(context.self(), context.self() + OWN)
            .flatMap(key -> statuses.get(key).stream())
            .toList();
    own.forEach(this::continueFrom);
    if (own.isEmpty()) {
      markAll(unfinished(key -> key.endsWith(OWN)));
    }
    return !own.isEmpty();
  }

  private void continueFrom(RewindStatus status) {
    Instant unseen = status.updatedAt().minus(context.settings().operation().maxSettle());
    arrivals.backlogs().continueFrom(unseen);
    for (RuleIndex.Entry entry : queue.index().all()) {
      Instant unwatched = Instant.ofEpochMilli(entry.expression().oldestUnwatched());
      Instant known = status.pending().filter(unwatched::isAfter).orElse(unwatched);
      queue.mark(
          entry.rule().key(),
          known.isBefore(unseen) ? known.minus(timing.senderSpread().multipliedBy(2)) : unseen);
    }
  }

  /// Marks the rules that late samples affect. A group calls it before it moves on to a new time,
  /// which has then seen them.
  public void noticeLateSamples() {
    arrivals.drain().forEach(queue::late);
  }

  public void recorded(RuleGroup group, Instant slot) {
    queue.recorded(group, slot);
  }

  /// Repeats the rewinds that a group's previous owner may not have finished.
  public void acquired(RuleGroup group, boolean handedOver) {
    queue.acquired(group, unfinished(key -> !key.endsWith(OWN)), handedOver);
  }

  /// From where the members were rewinding, by the statuses with these keys, or [Instant#MAX].
  private Instant unfinished(Predicate<String> keys) {
    var times = new ArrayList<>(List.of(Instant.MAX));
    Instant since = loop.now().minus(timing.reach());
    statuses.forEach((key, status) -> {
      if (keys.test(key) && status.updatedAt().isAfter(since)) {
        status.pending().ifPresent(times::add);
      }
    });
    return Collections.min(times);
  }

  /// The first time that a waiting or running rewind of the rule repeats.
  public Optional<Instant> rewindsFrom(Rule rule) {
    noticeLateSamples();
    return Stream.concat(queue.marks(rule.key()), running(rule.key())).min(Instant::compareTo);
  }

  private boolean isRunning(String ruleKey) {
    return running(ruleKey).findAny().isPresent();
  }

  private Stream<Instant> running(String ruleKey) {
    return rounds().flatMap(round -> round.firstOf(ruleKey).stream());
  }

  private Stream<RewindRound> rounds() {
    return lanes.values().stream().flatMap(lane -> lane.round.stream());
  }

  /// Asks for a rule's evaluations from this time on to be repeated.
  public void rewind(Rule rule, Instant from) {
    queue.mark(rule.key(), from);
  }

  /// Likewise, for all rules.
  public void markAll(Instant from) {
    queue.index().all().forEach(entry -> rewind(entry.rule(), from));
  }

  /// Call it when [Arrivals] has late samples that are due.
  public void checkSoon() {
    if (!checkScheduled && !stopped) {
      checkScheduled = true;
      loop.after(timing.checkInterval(), this::check);
    }
  }

  private void check() {
    checkScheduled = false;
    if (stopped) {
      return;
    }
    noticeLateSamples();
    publish(/* mayAdvance= */ false);
    lanes
        .values()
        .removeIf(lane -> !lane.marked && lane.round.isEmpty() && !lane.pause.isPending());
    List<Lane> due = lanes.values().stream().filter(Lane::isDue).toList();
    if (!due.isEmpty()) {
      context.rivals().drainLostStarts(queue::mark);
    }
    if (lanes.isEmpty() || !due.isEmpty()) {
      arrivals.backlogs().sweep(loop.now().toEpochMilli());
      arrivals.backlogs().takeDueBeforeStart().ifPresent(this::markAll);
      noticeLateSamples();
      due.forEach(Lane::start);
    }
    Instant oldest = unfinished().any();
    metrics.lag(oldest.isBefore(loop.now()) ? Duration.between(oldest, loop.now()) : Duration.ZERO);
    if (!lanes.isEmpty()) {
      checkSoon();
    }
  }

  /// Runs a step of a rewind off the loop, after those that were asked for before.
  private void step(Runnable step) {
    steps.add(step);
    if (steps.size() == 1) {
      runStep();
    }
  }

  private void runStep() {
    Runnable step = steps.element();
    context
        .io()
        .execute(() -> {
          try {
            step.run();
          } finally {
            loop.executeUnbounded(() -> {
              steps.remove();
              if (!steps.isEmpty()) {
                runStep();
              }
            });
          }
        });
  }

  private OldestMarks unfinished() {
    return rounds().map(RewindRound::oldest).reduce(queue.oldest(), OldestMarks::with);
  }

  /// Renews this member's status. A finished rewind stays in it until the next call, because its
  /// groups may have been handed over just before.
  public void renew() {
    if (!queue.index().all().isEmpty()) {
      publish(/* mayAdvance= */ true);
    }
    recentlyRewound = OldestMarks.NONE;
  }

  /// A new process would see only the rest of a backlog that is still arriving.
  private void publish(boolean mayAdvance) {
    OldestMarks marks = unfinished().with(recentlyRewound);
    Instant arriving = arrivals.backlogs().oldestArriving();
    publish(context.self(), marks.alerting(), mayAdvance);
    publish(context.self() + OWN, earlier(marks.any(), arriving), mayAdvance);
  }

  private void publish(String key, Instant pending, boolean mayAdvance) {
    if (mayAdvance
        || pending.isBefore(statuses.get(key).flatMap(RewindStatus::pending).orElse(Instant.MAX))) {
      MapWrites.put(
          statuses,
          key,
          new RewindStatus(
              Optional.of(pending).filter(Instant.MAX::isAfter), settle.get(), loop.now()));
    }
  }

  /// Starts no further rewind.
  public void stop() {
    stopped = true;
  }
}
