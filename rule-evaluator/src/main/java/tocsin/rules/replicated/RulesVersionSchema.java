package tocsin.rules.replicated;

import tocsin.replica.Codec;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;
import tocsin.replica.Replication;

/// The replicated map `rule-versions`. The owner of a group writes its entry, and the last write
/// wins.
public final class RulesVersionSchema {
  private static final Codec<RulesVersion> VALUES =
      Codec.of(
          1,
          (out, value) -> out.fixed(value.rulesHash()).instant(value.since()),
          in -> new RulesVersion(in.fixed(), in.instant()));

  public static final MapSchema<String, RulesVersion> MAP =
      MapSchema.of("rule-versions", Sync.BACKGROUND, Codec.TEXT, VALUES)
          .expiring((_, value) -> value.since().plus(Replication.LONGEST_ABSENCE));

  private RulesVersionSchema() {}
}
