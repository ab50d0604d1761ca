package tocsin.rules.replicated;

import tocsin.replica.Codec;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;
import tocsin.rules.time.RuleTiming;

/// The replicated map `rule-lags`, by the fingerprint of a series. The last write wins.
public final class LagStartSchema {
  private static final Codec<LagStart> VALUES =
      Codec.of(
          1,
          (out, value) -> out.optional(value.since(), out::instant).instant(value.updatedAt()),
          in -> new LagStart(in.optional(in::instant), in.instant()));

  public static final MapSchema<String, LagStart> MAP =
      MapSchema.of("rule-lags", Sync.BACKGROUND, Codec.TEXT, VALUES)
          .expiring((_, value) -> value.updatedAt().plus(RuleTiming.DEFAULT.rewinding().reach()));

  private LagStartSchema() {}
}
