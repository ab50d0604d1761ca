package tocsin.rules.internal.replicated;

import tocsin.replica.ReplicatedMap;
import tocsin.rules.RuleAlert;
import tocsin.rules.RuleAlertKey;
import tocsin.rules.internal.time.RuleTiming;

import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.Predicate;

/// The alerts that another member has just changed, although this one evaluates their rule. After a
/// partition, the other side's state replaces this one's, and arrives before the samples and
/// results that start the rewind. Until then, it is no evidence of an end. Confined to the rules
/// loop.
public final class RivalChanges {
    private final String self;
    private final InstantSource clock;

    /// The time of each alert's last change, oldest first.
    private final SequencedMap<RuleAlertKey, Instant> changed = new LinkedHashMap<>();

    private Predicate<String> evaluates = _ -> false;

    public RivalChanges(
            String self,
            InstantSource clock,
            ReplicatedMap<RuleAlertKey, RuleAlert> states,
            ReplicatedMap<RuleAlertKey, AlertTimeline> timelines,
            ReplicatedMap<LedgerSchema.Key, LedgerEntry> ledger) {
        this.self = self;
        this.clock = clock;
        watch(states, key -> key, RuleAlert::state);
        watch(timelines, key -> key, AlertTimeline::episodes);
        watch(ledger, LedgerSchema.Key::alert, LedgerEntry::status);
    }

    /// Sets the test of whether this member evaluates the rule with a key.
    public void follow(Predicate<String> evaluates) {
        this.evaluates = evaluates;
    }

    private <K, V> void watch(
            ReplicatedMap<K, V> map,
            Function<K, RuleAlertKey> alertOf,
            Function<V, Object> meaning) {
        map.watch((key, before, after) -> {
            RuleAlertKey alert = alertOf.apply(key);
            if (map.versioned(key).filter(now -> !now.stamp().member().equals(self)).isPresent()
                    && evaluates.test(alert.rule())
                    && !before.map(meaning).equals(after.map(meaning))) {
                changed.putLast(alert, clock.instant());
            }
        });
    }

    public boolean contains(RuleAlertKey alert) {
        while (!changed.isEmpty()
                && changed.firstEntry()
                        .getValue()
                        .plus(RuleTiming.DEFAULT.rewinding().currentAge())
                        .isBefore(clock.instant())) {
            changed.pollFirstEntry();
        }
        return changed.containsKey(alert);
    }
}
