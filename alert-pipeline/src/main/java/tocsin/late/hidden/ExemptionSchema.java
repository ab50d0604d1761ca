package tocsin.late.hidden;

import java.time.Instant;
import java.util.List;
import tocsin.labels.Fingerprint;
import tocsin.late.hold.HoldSchema;
import tocsin.replica.Codec;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;

/// The replicated map `mute-exemptions`. The last write wins.
public final class ExemptionSchema {
  private static final Codec<Exemption> VALUES =
      Codec.of(
          1,
          (out, value) ->
              out.instant(value.startsAt()).list(value.routes(), out::text).instant(value.until()),
          in -> new Exemption(in.instant(), in.list(in::text), in.instant()));

  public static final MapSchema<Fingerprint, Exemption> MAP =
      MapSchema.of("mute-exemptions", Sync.BACKGROUND, HoldSchema.MAP.keys(), VALUES)
          .expiring((_, value) -> value.until());

  /// The routes that would have notified an incident, had its samples been punctual.
  ///
  /// @param startsAt the start of the incident. A later one is not exempt
  /// @param routes their IDs
  public record Exemption(Instant startsAt, List<String> routes, Instant until) {
    /// Copies the list.
    public Exemption {
      routes = List.copyOf(routes);
    }
  }

  private ExemptionSchema() {}
}
