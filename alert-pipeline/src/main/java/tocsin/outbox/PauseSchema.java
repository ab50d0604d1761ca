package tocsin.outbox;

import java.time.Duration;
import tocsin.replica.Codec;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;

/// The replicated map `pauses`; the newest write wins.
public final class PauseSchema {
  /// Longer than any pause, so that a returning member still receives it.
  private static final Duration KEPT = Duration.ofDays(1);

  private static final Codec<IntegrationId> KEYS =
      Codec.of(
          1,
          (out, id) -> out.text(id.receiver()).text(id.integration()).number(id.index()),
          in -> new IntegrationId(in.text(), in.text(), (int) in.number()));

  private static final Codec<Pause> VALUES =
      Codec.of(
          1,
          (out, pause) -> out.instant(pause.at()).instant(pause.until()).flag(pause.down()),
          in -> new Pause(in.instant(), in.instant(), in.flag()));

  public static final MapSchema<IntegrationId, Pause> MAP =
      MapSchema.of("pauses", Sync.AWAITED, KEYS, VALUES)
          .expiring((_, pause) -> pause.at().plus(KEPT));

  private PauseSchema() {}
}
