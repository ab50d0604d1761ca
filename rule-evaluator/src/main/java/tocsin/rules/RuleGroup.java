package tocsin.rules;

import java.time.Duration;
import java.util.List;

/// A compiled group with its effective settings. [GroupScheduler] decides when it is evaluated,
/// [OwnershipStateMachine] by which member, and [GroupEvaluator] evaluates it.

final class RuleGroup {
    private final RuleGroupSpec spec;
    private final String key;
    private final List<Rule> rules;
    private final long rulesHash;
    private final int[][] dependencies;
    private final Duration interval;
    private final Duration queryOffset;
    private final RuleContext.Storage storage;

    RuleGroup(RuleGroupSpec spec, List<Rule> rules, RuleContext context) {
        this.spec = spec;
        this.key = spec.key();
        this.rules = List.copyOf(rules);
        this.rulesHash = GroupDefinitions.rulesHash(spec);
        this.dependencies = RuleOrder.of(rules);
        this.interval = context.settings().intervalOf(spec);
        this.queryOffset = context.settings().queryOffsetOf(spec);
        this.storage = context.storageOf(spec);
    }

    RuleGroupSpec spec() {
        return spec;
    }

    String key() {
        return key;
    }

    List<Rule> rules() {
        return rules;
    }

    List<Rule> alertingRules() {
        return rules.stream().filter(Rule::isAlerting).toList();
    }

    long rulesHash() {
        return rulesHash;
    }

    /// The indexes of the rules that must be evaluated before the one at `index`.
    int[] waitsFor(int index) {
        return dependencies[index];
    }

    Duration interval() {
        return interval;
    }

    Duration queryOffset() {
        return queryOffset;
    }

    SampleSink sink() {
        return storage.writes();
    }

    /// Whether its results go to a storage that all members read.
    boolean isShared() {
        return storage.writes().isShared();
    }

    /// Recording rules that write to a member's own store run on every member.
    boolean needsOwner(Rule rule) {
        return isShared() || rule.isAlerting();
    }

    boolean isSame(RuleGroup other) {
        return spec.isSame(other.spec)
                && interval.equals(other.interval)
                && queryOffset.equals(other.queryOffset)
                && storage.equals(other.storage);
    }

    void close() {
        rules.forEach(rule -> rule.expression().close());
    }
}
