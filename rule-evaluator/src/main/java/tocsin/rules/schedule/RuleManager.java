package tocsin.rules.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.loop.EventLoop;
import tocsin.memory.MemoryBudget;
import tocsin.quota.Quotas;
import tocsin.replica.Replication;
import tocsin.rules.InheritedTimer;
import tocsin.rules.RuleAlert;
import tocsin.rules.RuleDependencies;
import tocsin.rules.RuleGroupMark;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleMemberView;
import tocsin.rules.RuleSettings;
import tocsin.rules.SampleCoverage;
import tocsin.rules.StorageAccess;
import tocsin.rules.evaluation.RuleContext;
import tocsin.rules.group.Rule;
import tocsin.rules.group.RuleGraph;
import tocsin.rules.group.RuleGroup;
import tocsin.rules.ownership.Balancer;
import tocsin.rules.ownership.ConfigDrift;
import tocsin.rules.ownership.GroupDefinitions;
import tocsin.rules.ownership.OwnershipStateMachine;
import tocsin.rules.ownership.RuleMembers;
import tocsin.rules.replicated.GroupAssignmentSchema;
import tocsin.rules.replicated.GroupAssignments;
import tocsin.rules.replicated.GroupPlaceSchema;
import tocsin.rules.replicated.MemberStatusSchema;

/// Runs all rule groups and keeps their state across reloads. Methods may be called from any
/// thread; the work happens on the rules loop.
public final class RuleManager {
  private static final Logger LOG = LoggerFactory.getLogger(RuleManager.class);

  private final RuleContext context;
  private final RuleMembers members;
  private final GroupScheduler.Shared shared;
  private final Map<String, GroupScheduler> groups = new LinkedHashMap<>();

  /// Removed groups whose last evaluation is still running.
  private final Map<String, GroupScheduler> stopping = new HashMap<>();

  private final Balancer balancer;
  private final ConfigDrift drift;

  /// The groups of [#groups], for other threads. A map is not changed once it is set.
  private volatile Map<String, RuleGroup> current = Map.of();

  private RuleGraph graph = RuleGraph.EMPTY;
  private boolean started;
  private boolean stopped;
  private boolean polling;
  private EventLoop.Timer nextPoll = () -> {};
  private boolean refreshScheduled;

  private RuleManager(RuleDependencies dependencies, RuleContext context, SampleCoverage coverage) {
    EventLoop loop = dependencies.loop();
    Replication replication = dependencies.replication();
    var assignments =
        new GroupAssignments(
            replication.open(GroupAssignmentSchema.MAP, loop),
            replication.open(GroupPlaceSchema.MAP, loop));
    this.context = context;
    this.members =
        new RuleMembers(
            replication.open(MemberStatusSchema.MAP, loop),
            dependencies.ownership(),
            coverage,
            loop::now);
    this.shared =
        new GroupScheduler.Shared(
            context,
            members,
            assignments,
            new DependencyBarrier(loop),
            new PushedSamples(dependencies, context, groups));
    this.balancer = new Balancer(context, members);
    this.drift = new ConfigDrift(context, members);
    dependencies.ownership().watch(() -> loop.executeUnbounded(this::refreshSoon));
    assignments.watch(this::refreshSoon);
    members.watch(this::refreshSoon);
    context.progress().watch(this::onProgress);
    members.advertise();
    loop.after(context.timing().ownership().balancePeriod(), this::maintain);
  }

  /// Reviews the ownership of all groups, once for a batch of changes.
  private void refreshSoon() {
    if (refreshScheduled || stopped) {
      return;
    }
    refreshScheduled = true;
    context
        .loop()
        .executeUnbounded(() -> {
          refreshScheduled = false;
          groups.values().forEach(GroupScheduler::refresh);
          if (!polling) {
            poll();
          }
        });
  }

  /// Repeats only while there are peers; a change of membership starts it again. Without groups, no
  /// ownership depends on it, so it is rare once the samples are complete.
  private void poll() {
    if (stopped) {
      return;
    }
    members.advertise();
    drift.check();
    nextPoll.cancel();
    boolean hasPeers = members.live().size() > 1;
    polling = hasPeers && (!groups.isEmpty() || members.completeSince() != SampleCoverage.ALL);
    if (hasPeers) {
      nextPoll =
          context
              .loop()
              .after(
                  polling ? context.timing().pollInterval() : context.timing().driftLogDelay(),
                  this::poll);
    }
  }

  /// Releases the groups that wait for a shared group's results, whichever member wrote them.
  private void onProgress(String key, RuleGroupMark mark) {
    GroupScheduler scheduler = groups.get(key);
    if (scheduler != null && scheduler.group().isShared()) {
      shared.barrier().done(key, mark.slot());
    }
  }

  private void maintain() {
    if (!stopped) {
      members.advertise();
      Map<String, OwnershipStateMachine> ownerships = ownerships();
      ownerships.values().forEach(OwnershipStateMachine::checkForStall);
      balancer.balance(ownerships);
      shared.samples().renew();
      context.loop().after(context.timing().ownership().balancePeriod(), this::maintain);
    }
  }

  private Map<String, OwnershipStateMachine> ownerships() {
    var ownerships = new LinkedHashMap<String, OwnershipStateMachine>();
    groups.forEach((key, scheduler) -> ownerships.put(key, scheduler.ownership()));
    return ownerships;
  }

  private RuleSettings settings() {
    return context.settings();
  }

  /// Opens a manager, without groups, over a storage that has all samples.
  public static CompletableFuture<RuleManager> open(
      RuleDependencies dependencies, RuleSettings settings) {
    return open(dependencies, settings, () -> SampleCoverage.ALL);
  }

  /// Opens a manager that owns a group only while the embedded store has the samples it reads.
  public static CompletableFuture<RuleManager> open(
      RuleDependencies dependencies, RuleSettings settings, SampleCoverage coverage) {
    return open(dependencies, settings, coverage, MemoryBudget.unlimited());
  }

  /// Opens a manager that fails the rules whose results exceed a memory budget.
  public static CompletableFuture<RuleManager> open(
      RuleDependencies dependencies,
      RuleSettings settings,
      SampleCoverage coverage,
      MemoryBudget budget) {
    return dependencies
        .loop()
        .ask(() ->
            new RuleManager(
                dependencies, RuleContext.open(dependencies, settings, budget), coverage));
  }

  /// Sets the hash of the routing configuration, which members compare with each other.
  public void routingLoaded(long hash) {
    context
        .loop()
        .executeUnbounded(() -> {
          members.routingLoaded(hash);
          if (!polling) {
            poll();
          }
        });
  }

  /// Limits the rules of each team from now on.
  public void limit(Quotas quotas) {
    context.loop().executeUnbounded(() -> context.teamQueries().limit(quotas));
  }

  /// The number of rules whose queries are running on this member, for each team that has any.
  public CompletableFuture<Map<String, Long>> runningByTeam() {
    return context.loop().ask(context.teamQueries()::running);
  }

  /// The live members that advertise their configuration, by name.
  public CompletableFuture<List<RuleMemberView>> members() {
    return context.loop().ask(() -> drift.members(ownerships().values()));
  }

  /// Replaces the groups. Unchanged groups keep running, changed ones keep the state of their
  /// remaining rules, and the series of removed rules are marked stale. Expressions are compiled
  /// before anything changes.
  public CompletableFuture<Void> update(List<RuleGroupSpec> specs) {
    return update(specs, settings());
  }

  /// Replaces the groups and the settings. Groups that a setting affects count as changed.
  public CompletableFuture<Void> update(List<RuleGroupSpec> specs, RuleSettings settings) {
    return update(specs, settings, _ -> false);
  }

  /// Like [#update(List, RuleSettings)], with some groups in shadow mode. Such a group is evaluated
  /// and keeps its state as usual, but sends no alerts and writes nothing to a shared storage. When
  /// it leaves shadow mode, its next evaluation sends the alerts that are firing.
  public CompletableFuture<Void> update(
      List<RuleGroupSpec> specs, RuleSettings settings, Predicate<RuleGroupSpec> shadow) {
    // Compiling is slow, so it is kept off the loop, and done only for groups that changed.
    var compiled = new HashMap<String, List<Rule>>();
    for (RuleGroupSpec spec : specs) {
      if (unchanged(spec, settings, shadow.test(spec)).isEmpty()) {
        compiled.put(spec.key(), compile(spec));
      }
    }
    return context
        .loop()
        .ask(() -> {
          context.config().use(settings);
          var loaded = new LinkedHashMap<String, RuleGroup>();
          specs.forEach(spec ->
              loaded.put(
                  spec.key(), load(spec, compiled.get(spec.key()), settings, shadow.test(spec))));
          replaceGroups(loaded);
          return null;
        });
  }

  private Optional<RuleGroup> unchanged(RuleGroupSpec spec, RuleSettings settings, boolean shadow) {
    return Optional.ofNullable(current.get(spec.key()))
        .filter(group -> group.isSame(spec, settings, context.storageOf(spec, shadow), shadow));
  }

  private List<Rule> compile(RuleGroupSpec spec) {
    return Rule.compile(spec, context.expressions().expressionsOf(spec));
  }

  /// An overlapping update may have replaced the running group since `compiled` was decided.
  private RuleGroup load(
      RuleGroupSpec spec, @Nullable List<Rule> compiled, RuleSettings settings, boolean shadow) {
    Optional<RuleGroup> running = unchanged(spec, settings, shadow);
    if (running.isPresent() && compiled != null) {
      compiled.forEach(rule -> rule.expression().close());
    }
    return running.orElseGet(
        () -> context.group(spec, compiled == null ? compile(spec) : compiled, shadow));
  }

  /// Replaces the `for` timers that are to be continued from another rule engine. Each takes effect
  /// when this member next evaluates its rule.
  public void inherit(List<InheritedTimer> timers) {
    context.loop().executeUnbounded(() -> context.alerting().inherit(timers));
  }

  /// Sets how long after its time a group on a remote storage is evaluated, so that the storage has
  /// ingested that time's samples. The function must not block, and its results may change.
  public void awaitIngestion(Function<RuleGroupSpec, Duration> delay) {
    context.loop().executeUnbounded(() -> shared.samples().awaitIngestion(delay));
  }

  private void replaceGroups(Map<String, RuleGroup> loaded) {
    current = loaded;
    updateGraph(loaded);
    members.rulesLoaded(
        loaded.values().stream()
            .map(group ->
                GroupDefinitions.describe(
                    group, graph.transitiveInputs(group.key()).stream().map(loaded::get).toList()))
            .toList());
    followMovedRules(loaded.values().stream().flatMap(group -> group.rules().stream()).toList());
    context.stored().rulesLoaded(loaded.values());
    var previous = new LinkedHashMap<>(groups);
    var starts = new ArrayList<Runnable>();
    groups.clear();
    loaded.forEach((key, group) -> {
      GroupScheduler scheduler = replace(previous.remove(key), group, starts);
      scheduler.waitsFor(graph.inputs().getOrDefault(key, Set.of()));
      groups.put(key, scheduler);
    });
    shared.samples().rulesLoaded();
    starts.forEach(Runnable::run);
    previous.values().forEach(this::remove);
    started = true;
  }

  private void updateGraph(Map<String, RuleGroup> loaded) {
    var rules = new LinkedHashMap<String, List<Rule>>();
    loaded.forEach((key, group) -> rules.put(key, group.rules()));
    graph = RuleGraph.of(rules);
    graph
        .cycles()
        .forEach(cycle ->
            LOG.atWarn()
                .addKeyValue("groups", cycle)
                .log("Rule groups depend on each other in a cycle"));
    context.metrics().cycles(graph.cycles().size());
  }

  /// Keeps the series of a rule that moved to another file or group from being marked stale.
  private void followMovedRules(List<Rule> loaded) {
    var removed = new HashMap<String, Rule>();
    groups
        .values()
        .forEach(
            scheduler -> scheduler.group().rules().forEach(rule -> removed.put(rule.key(), rule)));
    var added = new HashMap<String, Rule>();
    for (Rule rule : loaded) {
      if (removed.remove(rule.key()) == null) {
        added.put(rule.spec().identity() + rule.expression().canonical(), rule);
      }
    }
    for (Rule rule : removed.values()) {
      Rule successor = added.remove(rule.spec().identity() + rule.expression().canonical());
      if (successor != null) {
        rule.moveTo(successor);
      }
    }
  }

  /// @param starts receives what starts a new scheduler, to run when all groups are in place
  private GroupScheduler replace(
      @Nullable GroupScheduler running, RuleGroup group, List<Runnable> starts) {
    if (running != null && running.group().equals(group)) {
      return running;
    }
    var scheduler = new GroupScheduler(group, shared);
    GroupScheduler previous = running == null ? stopping.remove(group.key()) : running;
    if (previous != null) {
      starts.add(() -> scheduler.startAfter(previous));
      return scheduler;
    }
    if (!started) {
      // Cancelled for each rule whose replicated state turns out to exist.
      group
          .rules()
          .forEach(rule -> scheduler.recovery().restoreFromSamples(rule, context.loop().now()));
    }
    starts.add(scheduler::start);
    return scheduler;
  }

  private void remove(GroupScheduler scheduler) {
    Instant now = context.loop().now();
    String key = scheduler.group().key();
    shared.barrier().ends(key);
    stopping.put(key, scheduler);
    scheduler.stop(() -> {
      stopping.remove(key);
      scheduler.evaluator().retire(now);
      new RetiredCopies(context, members, () -> current.values()).removed(scheduler.group());
    });
  }

  /// The keys of the groups in each dependency cycle.
  public CompletableFuture<List<List<String>>> cycles() {
    return context.loop().ask(() -> graph.cycles());
  }

  /// How the live groups use external storages, in the order in which they were loaded.
  public CompletableFuture<List<StorageAccess>> storageAccess() {
    return context
        .loop()
        .ask(() -> groups.values().stream().flatMap(GroupScheduler::storageAccess).toList());
  }

  /// Stops all groups. Each is handed to a peer when its running evaluation has finished.
  public CompletableFuture<Void> stop() {
    return context
        .loop()
        .ask(() -> {
          var _ = stopGroups();
          return null;
        });
  }

  /// Like [#stop], but completes only when all groups have been handed over.
  public CompletableFuture<Void> drain() {
    return CompletableFuture.completedFuture(this)
        .thenComposeAsync(RuleManager::stopGroups, context.loop());
  }

  private CompletableFuture<Void> stopGroups() {
    stopped = true;
    shared.samples().stop();
    var released = new ArrayList<CompletableFuture<Void>>();
    for (GroupScheduler scheduler : groups.values()) {
      var done = new CompletableFuture<Void>();
      released.add(done);
      scheduler.stop(() -> {
        scheduler.ownership().shutDown();
        done.complete(null);
      });
    }
    groups.clear();
    current = Map.of();
    shared.samples().rulesLoaded();
    return CompletableFuture.allOf(released.toArray(CompletableFuture<?>[]::new))
        .thenRun(members::withdraw);
  }

  /// The pending and firing alerts of each rule, given by its [key][RuleGroupView.RuleView#key].
  public CompletableFuture<List<List<RuleAlert>>> alertsOf(List<String> rules) {
    return context.loop().ask(() -> rules.stream().map(context.stored()::active).toList());
  }

  /// All groups with their rules and alerts, by file and name.
  public CompletableFuture<List<RuleGroupView>> groups() {
    return context
        .loop()
        .ask(() ->
            groups.values().stream()
                .map(group -> GroupViews.of(group, context))
                .sorted(
                    Comparator.comparing((RuleGroupView view) -> view.spec().file())
                        .thenComparing(view -> view.spec().name()))
                .toList());
  }
}
