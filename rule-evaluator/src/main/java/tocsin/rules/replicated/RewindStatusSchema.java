package tocsin.rules.replicated;

import java.time.Duration;
import tocsin.replica.Codec;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;
import tocsin.replica.Replication;

/// The replicated map `rule-rewinds`. Each member writes its own entries, and the last write wins.
public final class RewindStatusSchema {
  private static final Codec<RewindStatus> VALUES =
      Codec.of(
          1,
          (out, value) ->
              out.optional(value.pending(), out::instant)
                  .number(value.settle().toMillis())
                  .instant(value.updatedAt()),
          in ->
              new RewindStatus(
                  in.optional(in::instant), Duration.ofMillis(in.number()), in.instant()));

  public static final MapSchema<String, RewindStatus> MAP =
      MapSchema.of("rule-rewinds", Sync.BACKGROUND, Codec.TEXT, VALUES)
          .expiring((_, value) -> value.updatedAt().plus(Replication.LONGEST_ABSENCE));

  private RewindStatusSchema() {}
}
