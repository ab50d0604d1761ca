package tocsin.rules.schedule;

import java.util.List;
import tocsin.replica.MapSchema;
import tocsin.rules.RuleGroupSchema;
import tocsin.rules.RuleStateSchema;
import tocsin.rules.replicated.AlertTimelineSchema;
import tocsin.rules.replicated.GroupAssignmentSchema;
import tocsin.rules.replicated.GroupCheckpointSchema;
import tocsin.rules.replicated.GroupPlaceSchema;
import tocsin.rules.replicated.LagStartSchema;
import tocsin.rules.replicated.LedgerSchema;
import tocsin.rules.replicated.MemberStatusSchema;
import tocsin.rules.replicated.RewindStatusSchema;
import tocsin.rules.replicated.RulesVersionSchema;

/// The replicated maps that rule evaluation uses.
public final class RuleMaps {
  private RuleMaps() {}

  /// Their schemas, for reading stored entries without starting a [RuleManager].
  public static List<MapSchema<?, ?>> schemas() {
    return List.of(
        RuleStateSchema.MAP,
        RuleGroupSchema.MAP,
        GroupPlaceSchema.MAP,
        MemberStatusSchema.MAP,
        GroupAssignmentSchema.MAP,
        GroupCheckpointSchema.MAP,
        AlertTimelineSchema.MAP,
        LedgerSchema.MAP,
        RewindStatusSchema.MAP,
        LagStartSchema.MAP,
        RulesVersionSchema.MAP);
  }
}
