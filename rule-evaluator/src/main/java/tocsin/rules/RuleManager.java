package tocsin.rules;

import tocsin.loop.EventLoop;
import tocsin.memory.MemoryBudget;
import tocsin.quota.Quotas;
import tocsin.replica.Replication;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;

/// Runs all rule groups and keeps their state across reloads. Methods may be called from any
/// thread; the work happens on the rules loop.
public final class RuleManager {
    private final RuleEngine.Scheduled engine;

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
            RuleMetrics metrics) {}

    private RuleManager(RuleEngine.Scheduled engine) {
        this.engine = engine;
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
        return around.loop()
                .ask(() ->
                        new RuleManager(
                                Engines.ENGINE.schedule(around, settings, coverage, budget)));
    }

    /// Sets the hash of the routing configuration, which members compare with each other.
    public void routingLoaded(long hash) {
        engine.routingLoaded(hash);
    }

    /// Limits the rules of each team from now on.
    public void limit(Quotas quotas) {
        engine.limit(quotas);
    }

    /// The number of rules whose queries are running on this member, for each team that has any.
    public CompletableFuture<Map<String, Long>> runningByTeam() {
        return engine.runningByTeam();
    }

    /// The live members that advertise their configuration, by name.
    public CompletableFuture<List<RuleMemberView>> members() {
        return engine.members();
    }

    /// Replaces the groups. Unchanged groups keep running, changed ones keep the state of their
    /// remaining rules, and the series of removed rules are marked stale. Expressions are compiled
    /// before anything changes.
    public CompletableFuture<Void> update(List<RuleGroupSpec> specs) {
        return update(specs, engine.settings());
    }

    /// Replaces the groups and the settings. Groups that a setting affects count as changed.
    public CompletableFuture<Void> update(List<RuleGroupSpec> specs, RuleSettings settings) {
        return update(specs, settings, _ -> false);
    }

    /// Like [#update(List, RuleSettings)], with some groups in shadow mode. Such a group is
    /// evaluated and keeps its state as usual, but sends no alerts and writes nothing to a shared
    /// storage. When it leaves shadow mode, its next evaluation sends the alerts that are firing.
    public CompletableFuture<Void> update(
            List<RuleGroupSpec> specs, RuleSettings settings, Predicate<RuleGroupSpec> shadow) {
        return engine.update(specs, settings, shadow);
    }

    /// Replaces the `for` timers that are to be continued from another rule engine. Each takes
    /// effect when this member next evaluates its rule.
    public void inherit(List<InheritedTimer> timers) {
        engine.inherit(timers);
    }

    /// Sets how long after its time a group on a remote storage is evaluated, so that the storage
    /// has ingested that time's samples. The function must not block, and its results may change.
    public void awaitIngestion(Function<RuleGroupSpec, Duration> delay) {
        engine.awaitIngestion(delay);
    }

    /// The keys of the groups in each dependency cycle.
    public CompletableFuture<List<List<String>>> cycles() {
        return engine.cycles();
    }

    /// How the live groups use external storages, in the order in which they were loaded.
    public CompletableFuture<List<StorageAccess>> storageAccess() {
        return engine.storageAccess();
    }

    /// Stops all groups. Each is handed to a peer when its running evaluation has finished.
    public CompletableFuture<Void> stop() {
        return engine.stop();
    }

    /// Like [#stop], but completes only when all groups have been handed over.
    public CompletableFuture<Void> drain() {
        return engine.drain();
    }

    /// All groups with their rules and alerts, by file and name.
    public CompletableFuture<List<RuleGroupView>> groups() {
        return engine.groups();
    }
}
