package tocsin.storage.ha;

import java.time.Duration;
import tocsin.replica.Codec;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;

/// The replicated map `ha-elections`, from a pair's identifying labels to its elected replica.
public final class ElectionSchema {
  private static final Duration RETENTION = Duration.ofDays(1);

  private static final Codec<Election> VALUES =
      Codec.of(
          1,
          (out, value) -> out.number(value.epoch()).text(value.replica()).instant(value.lastSeen()),
          in -> new Election(in.number(), in.text(), in.instant()));

  public static final MapSchema<String, Election> MAP =
      MapSchema.of("ha-elections", Sync.BACKGROUND, Codec.text(1), VALUES)
          .expiring((_, value) -> value.lastSeen().plus(RETENTION))
          .greatestBy(Election::compareTo);

  private ElectionSchema() {}
}
