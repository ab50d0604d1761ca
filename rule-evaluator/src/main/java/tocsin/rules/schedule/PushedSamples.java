package tocsin.rules.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.loop.EventLoop;
import tocsin.replica.ReplicatedMap;
import tocsin.rules.GroupOwnership;
import tocsin.rules.RuleAlertKey;
import tocsin.rules.RuleDependencies;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.backlog.Arrivals;
import tocsin.rules.backlog.Backlogs;
import tocsin.rules.evaluation.RuleContext;
import tocsin.rules.group.Lateness;
import tocsin.rules.group.PushedExpression;
import tocsin.rules.group.Rule;
import tocsin.rules.group.RuleGroup;
import tocsin.rules.group.RuleIndex;
import tocsin.rules.group.SeriesName;
import tocsin.rules.replicated.AlertTimeline.Span;
import tocsin.rules.replicated.RewindStatus;
import tocsin.rules.replicated.RewindStatusSchema;
import tocsin.rules.rewind.Rewinder;
import tocsin.rules.state.LateSamples;
import tocsin.rules.time.RuleTiming;

/// Makes rules give Prometheus's results although their samples are pushed, and may be late.
///
/// A late sender looks like a dead one, so nothing is guessed. Every result is plain PromQL on the
/// samples that are stored, and three mechanisms surround it:
///
/// 1. **Settle.** The evaluation for time T starts a little after T, so that scrapes are whole
///    ([Settle]).
/// 2. **Hold.** The resolution of an alert whose series are overdue is postponed (`IncidentDiff`).
/// 3. **Rewind.** A sender that has delivered a backlog ([Backlogs]) marks the rules that select
///    its series. They are evaluated again from that time ([Rewinder]), which replaces their state
///    and results. The `IncidentDiff` then sends the difference.
///
/// Confined to the rules loop.
final class PushedSamples implements LateSamples {
  private final RuleContext context;
  private final EventLoop loop;
  private final RuleTiming.Rewinding timing;
  private final GroupOwnership cluster;
  private final ReplicatedMap<String, RewindStatus> statuses;
  private final Settle settle;
  private final Arrivals arrivals;
  private final Rewinder rewinder;
  private final Isolation isolation;
  private Function<RuleGroupSpec, Duration> ingestionDelay = _ -> Duration.ZERO;
  private boolean started;
  private boolean stopped;

  /// On the monotonic clock: until when evaluations pause after a restart.
  private long resumesAt;

  /// @param groups a live view of the running groups
  PushedSamples(
      RuleDependencies dependencies, RuleContext context, Map<String, GroupScheduler> groups) {
    this.context = context;
    this.loop = context.loop();
    this.timing = context.timing().rewinding();
    this.cluster = dependencies.ownership();
    this.statuses = dependencies.replication().open(RewindStatusSchema.MAP, loop);
    Supplier<Duration> maxSettle = () -> context.settings().operation().maxSettle();
    this.settle = new Settle(loop, context.timing().settling(), maxSettle);
    settle.register(context.metrics().registry());
    this.arrivals =
        new Arrivals(
            loop,
            settle::observe,
            timing,
            maxSettle,
            dependencies.replication(),
            () -> rewinder().checkSoon());
    this.rewinder = new Rewinder(context, groups, statuses, arrivals, settle::get, this);
    this.isolation = new Isolation(context, cluster, arrivals, rewinder::markAll);
    this.resumesAt = loop.monotonicNanos();
    cluster.watch(() -> loop.executeUnbounded(this::onMembersChanged));
  }

  Rewinder rewinder() {
    return rewinder;
  }

  /// Call it when the groups have been replaced, and before the new ones start. After a restart,
  /// they wait one settle time for what the senders have queued.
  void rulesLoaded() {
    rewinder.rulesLoaded();
    arrivals.watch(rewinder.index().readMetrics());
    context.expressions().watch(arrivals);
    if (!started && !rewinder.index().all().isEmpty()) {
      started = true;
      statuses.forEach((_, status) -> settle.assume(status.settle()));
      if (rewinder.continueAfterRestart()) {
        resumesAt = loop.monotonicNanos() + settle.get().toNanos();
      }
    }
  }

  /// Sets the settle times of the groups whose samples are pushed to a remote storage.
  void awaitIngestion(Function<RuleGroupSpec, Duration> delay) {
    ingestionDelay = delay;
  }

  /// How long a group's evaluations wait after their time.
  Duration settle(RuleGroup group) {
    if (!group.readsPushedSamples()) {
      return ingestionDelay.apply(group.spec());
    }
    Duration left = settle.get().minus(group.queryOffset());
    return left.isPositive() ? left : Duration.ZERO;
  }

  /// How long a group still waits after a restart; negative when it does not.
  Duration untilResumed(RuleGroup group) {
    return group.readsPushedSamples()
        ? Duration.ofNanos(resumesAt - loop.monotonicNanos())
        : Duration.ZERO;
  }

  /// Call it before a group reads the samples for a time.
  void evaluating(RuleGroup group, Instant slot) {
    if (group.readsPushedSamples()) {
      arrivals.evaluating(group.sampleMillis(slot));
    }
  }

  /// A peer that hands a group over has evaluated it meanwhile, so no sender has a queue that is
  /// worth waiting for.
  void acquired(RuleGroup group, boolean handedOver) {
    if (handedOver && group.readsPushedSamples()) {
      resumesAt = loop.monotonicNanos();
    }
    rewinder.acquired(group, handedOver);
  }

  @Override
  public List<RuleIndex.Source> sources(Rule rule) {
    return rewinder.index().sources(rule);
  }

  @Override
  public Optional<Instant> rewindsFrom(Rule rule) {
    return rewinder.rewindsFrom(rule);
  }

  @Override
  public boolean isContested(Rule rule, Fingerprint alert) {
    return context.rivals().contains(new RuleAlertKey(rule.key(), alert));
  }

  @Override
  public Lateness lateness(RuleGroup group, Labels series) {
    return arrivals
        .backlogs()
        .lateness(series, group.queryOffset().toMillis(), loop.now().toEpochMilli());
  }

  @Override
  public Optional<ToLongFunction<Labels>> firstUnseen(
      RuleGroup group, PushedExpression expression, Instant slot) {
    Backlogs backlogs = arrivals.backlogs();
    for (String metric : backlogs.oldMetrics()) {
      var name = new SeriesName(metric, "");
      if (expression.reads().stream().anyMatch(read -> name.isReadBy(read.matchers()))) {
        long start = slot.plus(settle(group)).toEpochMilli();
        return Optional.of(series -> backlogs.firstUnseenAt(series, start));
      }
    }
    return Optional.empty();
  }

  @Override
  public boolean isInMajority() {
    return cluster.isInMajority();
  }

  @Override
  public boolean awaitsPeers(Instant at) {
    return isolation.awaitsPeers(at);
  }

  @Override
  public Optional<Span> lastCutOff() {
    return isolation.lastCutOff();
  }

  @Override
  public Optional<Instant> cutOffSince() {
    return isolation.cutOffSince();
  }

  boolean hasJustRejoined() {
    return isolation.hasJustRejoined();
  }

  private void onMembersChanged() {
    isolation.update();
    Instant now = loop.now();
    arrivals
        .backlogs()
        .disturbed(
            now.minus(context.timing().senderSilence()).toEpochMilli(),
            now.plus(timing.repairTime()).toEpochMilli());
  }

  /// Call it periodically.
  void renew() {
    arrivals.backlogs().forgetOld(loop.now().toEpochMilli());
    isolation.alert(
        rewinder.index().all().stream()
            .anyMatch(entry -> entry.rule().alertsOnPushedSamples() && !entry.group().isShadow()));
    rewinder.renew();
  }

  /// Leaves the unfinished rewinds to the next owner or process.
  void stop() {
    if (!stopped) {
      stopped = true;
      rewinder.noticeLateSamples();
      renew();
      rewinder.stop();
    }
  }
}
