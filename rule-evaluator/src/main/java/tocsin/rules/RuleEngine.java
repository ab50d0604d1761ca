package tocsin.rules;

import tocsin.memory.MemoryBudget;
import tocsin.quota.Quotas;
import tocsin.replica.MapSchema;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;

/// The service behind [RuleManager], [RuleBench] and [RuleMaps]. It is loaded as a service
/// provider, so that this package does not depend on its implementation. Programs use those classes
/// instead.
public interface RuleEngine {
    /// Implements [RuleManager#open]. Called on the rules loop.
    Scheduled schedule(
            RuleManager.Surroundings around,
            RuleSettings settings,
            SampleCoverage coverage,
            MemoryBudget budget);

    /// Implements the constructor of [RuleBench].
    List<Manual> compile(
            RuleManager.Surroundings around, RuleSettings settings, List<RuleGroupSpec> specs);

    /// Implements [RuleMaps#schemas].
    List<MapSchema<?, ?>> schemas();

    /// Groups that run on their schedule. [RuleManager] documents the methods.
    interface Scheduled {
        RuleSettings settings();

        CompletableFuture<Void> update(
                List<RuleGroupSpec> specs, RuleSettings settings, Predicate<RuleGroupSpec> shadow);

        void inherit(List<InheritedTimer> timers);

        void awaitIngestion(Function<RuleGroupSpec, Duration> delay);

        void routingLoaded(long hash);

        void limit(Quotas quotas);

        CompletableFuture<Map<String, Long>> runningByTeam();

        CompletableFuture<List<RuleMemberView>> members();

        CompletableFuture<List<List<String>>> cycles();

        CompletableFuture<List<RuleGroupView>> groups();

        default CompletableFuture<List<StorageAccess>> storageAccess() {
            return CompletableFuture.completedFuture(List.of());
        }

        CompletableFuture<Void> stop();

        CompletableFuture<Void> drain();
    }

    /// A group that runs when the caller says so.
    interface Manual {
        void evaluate(Instant at);

        RuleGroupView view();
    }
}
