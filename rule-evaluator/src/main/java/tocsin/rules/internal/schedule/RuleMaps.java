package tocsin.rules.internal.schedule;

import tocsin.replica.MapSchema;
import tocsin.rules.RuleGroupSchema;
import tocsin.rules.RuleStateSchema;
import tocsin.rules.internal.replicated.AlertTimelineSchema;
import tocsin.rules.internal.replicated.GroupAssignmentSchema;
import tocsin.rules.internal.replicated.GroupCheckpointSchema;
import tocsin.rules.internal.replicated.GroupPlaceSchema;
import tocsin.rules.internal.replicated.LagStartSchema;
import tocsin.rules.internal.replicated.LedgerSchema;
import tocsin.rules.internal.replicated.MemberStatusSchema;
import tocsin.rules.internal.replicated.RewindStatusSchema;
import tocsin.rules.internal.replicated.RulesVersionSchema;

import java.util.List;

/// The replicated maps that rule evaluation uses.
public final class RuleMaps {
    private RuleMaps() {}

    /// Their schemas, for reading stored entries without starting a [RuleManager].
    public static List<MapSchema<?, ?>> schemas() {
        return List.of(
                new RuleStateSchema(),
                new RuleGroupSchema(),
                new GroupPlaceSchema(),
                new MemberStatusSchema(),
                new GroupAssignmentSchema(),
                new GroupCheckpointSchema(),
                new AlertTimelineSchema(),
                new LedgerSchema(),
                new RewindStatusSchema(),
                new LagStartSchema(),
                new RulesVersionSchema());
    }
}
