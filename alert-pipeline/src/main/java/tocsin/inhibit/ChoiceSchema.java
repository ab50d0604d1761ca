package tocsin.inhibit;

import java.time.Instant;
import tocsin.labels.Fingerprint;
import tocsin.replica.Codec;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;

/// The replicated map `cycle-choices`, of the alerts that were chosen from a [Cycle]. The last
/// write wins.
public final class ChoiceSchema {
  private static final Codec<Choice> VALUES =
      Codec.of(
          1,
          (out, value) -> out.instant(value.startsAt()).instant(value.expiresAt()),
          in -> new Choice(in.instant(), in.instant()));

  public static final MapSchema<Fingerprint, Choice> MAP =
      MapSchema.of("cycle-choices", Sync.BACKGROUND, Codec.FINGERPRINT, VALUES)
          .expiring((_, value) -> value.expiresAt());

  /// The choice of an alert.
  ///
  /// @param startsAt the start of the chosen occurrence
  public record Choice(Instant startsAt, Instant expiresAt) {}

  private ChoiceSchema() {}
}
