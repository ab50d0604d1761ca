package tocsin.rules;

import tocsin.replica.MapSchema;

import java.util.List;

/// The replicated maps that rule evaluation uses.
public final class RuleMaps {
    private RuleMaps() {}

    /// Their schemas, for reading stored entries without starting a [RuleManager].
    public static List<MapSchema<?, ?>> schemas() {
        return Engines.ENGINE.schemas();
    }
}
