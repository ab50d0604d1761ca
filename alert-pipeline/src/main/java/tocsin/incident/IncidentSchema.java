package tocsin.incident;

import java.time.Duration;
import java.time.Instant;
import tocsin.replica.Codec;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;

/// The replicated map `incidents`. The newest write wins. Members write the same times, and
/// [Escalations] restores one that a member with an old copy has postponed.
public final class IncidentSchema {
  static final Codec<IncidentKey> KEYS =
      Codec.of(
          1,
          (out, key) -> out.text(key.group()).text(key.receiver()),
          in -> new IncidentKey(in.text(), in.text()));

  private static final Codec<Incident> VALUES =
      Codec.of(
          1,
          (out, value) ->
              out.instant(value.at())
                  .map(value.since(), (alert, since) -> out.fingerprint(alert).instant(since)),
          in -> {
            Instant at = in.instant();
            return new Incident(in.map(in::fingerprint, in::instant), at);
          });

  private IncidentSchema() {}

  /// Keeps incidents for `retention` after the last write.
  public static MapSchema<IncidentKey, Incident> of(Duration retention) {
    return MapSchema.of("incidents", Sync.AWAITED, KEYS, VALUES)
        .expiring((_, value) -> value.at().plus(retention));
  }
}
