package tocsin.rules;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.loop.EventLoop;
import tocsin.memory.MemoryBudget;
import tocsin.replica.Replication;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/// Runs all rule groups and keeps their state across reloads. Methods may be called from any
/// thread; the work happens on the rules loop.
public final class RuleManager {
    private static final Logger LOG = LoggerFactory.getLogger(RuleManager.class);

    /// How often sample coverage is advertised and configurations are compared.
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    private final RuleContext context;
    private final Expressions expressions;
    private final Map<String, GroupScheduler> groups = new LinkedHashMap<>();
    private final Balancer balancer;
    private final ConfigDrift drift;
    private RuleGraph graph = RuleGraph.EMPTY;
    private boolean started;
    private boolean stopped;
    private boolean polling;
    private boolean refreshScheduled;

    /// The manager's dependencies.
    ///
    /// @param loop the rules loop, which owns the replicated state
    /// @param io runs blocking work
    public record Surroundings(
            EventLoop loop,
            Executor io,
            Replication replication,
            Expressions expressions,
            SampleSink samples,
            AlertSink alerts,
            TemplateExpander templates,
            GroupOwnership ownership,
            RuleMetrics metrics) {
        RuleContext context(RuleSettings settings, SampleCoverage coverage, RuleMemory memory) {
            var stateMap = replication.open(new RuleStateSchema(), loop);
            memory.track(stateMap);
            var states = new RuleStates(stateMap, loop);
            var progress =
                    new GroupProgress(
                            replication.open(new RuleGroupSchema(), loop),
                            replication.open(new GroupCheckpointSchema(), loop));
            var assignments =
                    new GroupAssignments(
                            replication.open(new GroupAssignmentSchema(), loop),
                            replication.open(new GroupPlaceSchema(), loop));
            var members =
                    new RuleMembers(
                            replication.open(new MemberStatusSchema(), loop),
                            ownership,
                            coverage,
                            loop::now);
            var config = new RuleContext.CurrentSettings(settings);
            return new RuleContext(
                    loop,
                    io,
                    ownership.self(),
                    config,
                    expressions,
                    samples,
                    alerts,
                    templates,
                    members,
                    assignments,
                    new AlertingRules(states, config, memory),
                    progress,
                    new DependencyBarrier(loop),
                    new RuleContext.Permits(config),
                    memory,
                    metrics);
        }
    }

    private RuleManager(
            Surroundings around,
            RuleSettings settings,
            SampleCoverage coverage,
            MemoryBudget budget) {
        this.expressions = around.expressions();
        this.context = around.context(settings, coverage, new RuleMemory(budget));
        this.balancer = new Balancer(context);
        this.drift = new ConfigDrift(context);
        around.ownership().watch(() -> context.loop().surely(this::refreshSoon));
        context.assignments().watch(this::refreshSoon);
        context.members().watch(this::refreshSoon);
        context.progress().watch(this::onProgress);
        context.members().advertise();
        context.loop().after(Balancer.PERIOD, this::balance);
    }

    /// Reviews the ownership of all groups, once for a batch of changes.
    private void refreshSoon() {
        if (refreshScheduled || stopped) {
            return;
        }
        refreshScheduled = true;
        context.loop()
                .surely(() -> {
                    refreshScheduled = false;
                    groups.values().forEach(GroupScheduler::refresh);
                    if (!polling) {
                        poll();
                    }
                });
    }

    /// Repeats only while there are peers; a change of membership starts it again.
    private void poll() {
        if (stopped) {
            return;
        }
        context.members().advertise();
        drift.check();
        polling = context.members().live().size() > 1;
        if (polling) {
            context.loop().after(POLL_INTERVAL, this::poll);
        }
    }

    /// Releases the groups that wait for a shared group's results, whichever member wrote them.
    private void onProgress(String key, RuleGroupMark mark) {
        GroupScheduler scheduler = groups.get(key);
        if (scheduler != null && scheduler.group().isShared()) {
            context.barrier().done(key, mark.slot());
        }
    }

    private void balance() {
        if (!stopped) {
            context.members().advertise();
            balancer.balance(groups);
            context.loop().after(Balancer.PERIOD, this::balance);
        }
    }

    /// Opens a manager, without groups, over a storage that has all samples.
    public static CompletableFuture<RuleManager> open(Surroundings around, RuleSettings settings) {
        return open(around, settings, () -> SampleCoverage.ALL);
    }

    /// Opens a manager that owns a group only while the embedded store has the samples it reads.
    public static CompletableFuture<RuleManager> open(
            Surroundings around, RuleSettings settings, SampleCoverage coverage) {
        return open(around, settings, coverage, MemoryBudget.unlimited());
    }

    /// Opens a manager that fails the rules whose results exceed a memory budget.
    public static CompletableFuture<RuleManager> open(
            Surroundings around,
            RuleSettings settings,
            SampleCoverage coverage,
            MemoryBudget budget) {
        return around.loop().ask(() -> new RuleManager(around, settings, coverage, budget));
    }

    /// Sets the hash of the routing configuration, which members compare with each other.
    public void routingLoaded(long hash) {
        context.loop().surely(() -> context.members().routingLoaded(hash));
    }

    /// The live members that advertise their configuration, by name.
    public CompletableFuture<List<RuleMemberView>> members() {
        return context.loop().ask(() -> drift.members(groups.values()));
    }

    /// Replaces the groups. Unchanged groups keep running, changed ones keep the state of their
    /// remaining rules, and the series of removed rules are marked stale. Expressions are compiled
    /// before anything changes.
    public CompletableFuture<Void> update(List<RuleGroupSpec> specs) {
        return update(specs, context.settings());
    }

    /// Replaces the groups and the settings. Groups that a setting affects count as changed.
    public CompletableFuture<Void> update(List<RuleGroupSpec> specs, RuleSettings settings) {
        Map<RuleGroupSpec, List<Rule>> compiled = new LinkedHashMap<>();
        specs.forEach(
                spec -> compiled.put(spec, Rule.compile(spec, expressions.expressionsOf(spec))));
        return context.loop()
                .ask(() -> {
                    context.config().use(settings);
                    replaceGroups(compiled);
                    return null;
                });
    }

    private void replaceGroups(Map<RuleGroupSpec, List<Rule>> compiled) {
        var loaded = new LinkedHashMap<String, RuleGroup>();
        compiled.forEach(
                (spec, rules) -> loaded.put(spec.key(), new RuleGroup(spec, rules, context)));
        updateGraph(loaded);
        context.members()
                .rulesLoaded(
                        loaded.values().stream()
                                .map(group ->
                                        GroupDefinitions.describe(
                                                group,
                                                graph.transitiveInputs(group.key()).stream()
                                                        .map(loaded::get)
                                                        .toList()))
                                .toList());
        followMovedRules(
                loaded.values().stream().flatMap(group -> group.rules().stream()).toList());
        var previous = new LinkedHashMap<>(groups);
        groups.clear();
        loaded.forEach((key, group) -> {
            GroupScheduler scheduler = replace(previous.remove(key), group);
            scheduler.waitsFor(graph.inputs().getOrDefault(key, Set.of()));
            groups.put(key, scheduler);
        });
        previous.values().forEach(this::remove);
        started = true;
    }

    private void updateGraph(Map<String, RuleGroup> loaded) {
        var rules = new LinkedHashMap<String, List<Rule>>();
        loaded.forEach((key, group) -> rules.put(key, group.rules()));
        graph = RuleGraph.of(rules);
        graph.cycles()
                .forEach(cycle ->
                        LOG.atWarn()
                                .addKeyValue("groups", cycle)
                                .log("Rule groups depend on each other in a cycle"));
        context.metrics().cycles(graph.cycles().size());
    }

    /// Keeps the series of a rule that moved to another file or group from being marked stale.
    private void followMovedRules(List<Rule> loaded) {
        var removed = new HashMap<String, Rule>();
        groups.values()
                .forEach(scheduler ->
                        scheduler.group().rules().forEach(rule -> removed.put(rule.key(), rule)));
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
        context.alerting().rulesLoaded(loaded);
    }

    private GroupScheduler replace(@Nullable GroupScheduler previous, RuleGroup group) {
        if (previous != null && previous.group().isSame(group)) {
            group.close();
            return previous;
        }
        var scheduler = new GroupScheduler(group, context);
        if (previous != null) {
            previous.stop(() -> {
                scheduler.continueFrom(previous);
                scheduler.start();
            });
            return scheduler;
        }
        if (!started) {
            // Cancelled for each rule whose replicated state turns out to exist.
            group.rules()
                    .forEach(rule ->
                            scheduler.recovery().restoreFromSamples(rule, context.loop().now()));
        }
        scheduler.start();
        return scheduler;
    }

    private void remove(GroupScheduler scheduler) {
        Instant now = context.loop().now();
        context.barrier().ends(scheduler.group().key());
        scheduler.stop(() -> scheduler.evaluator().retire(now));
    }

    /// The keys of the groups in each dependency cycle.
    public CompletableFuture<List<List<String>>> cycles() {
        return context.loop().ask(() -> graph.cycles());
    }

    /// Stops all groups. Each is handed to a peer when its running evaluation has finished.
    public CompletableFuture<Void> stop() {
        return context.loop()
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
        var released = new ArrayList<CompletableFuture<Void>>();
        for (GroupScheduler scheduler : groups.values()) {
            var done = new CompletableFuture<Void>();
            released.add(done);
            scheduler.stop(() -> {
                scheduler.ownership().release();
                done.complete(null);
            });
        }
        groups.clear();
        return CompletableFuture.allOf(released.toArray(CompletableFuture<?>[]::new))
                .thenRun(context.members()::withdraw);
    }

    /// All groups with their rules and alerts, by file and name.
    public CompletableFuture<List<RuleGroupView>> groups() {
        return context.loop()
                .ask(() ->
                        groups.values().stream()
                                .map(group -> GroupViews.of(group, context))
                                .sorted(
                                        Comparator.comparing(
                                                        (RuleGroupView view) -> view.spec().file())
                                                .thenComparing(view -> view.spec().name()))
                                .toList());
    }
}
