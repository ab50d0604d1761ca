package tocsin.late.hidden;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import tocsin.labels.Fingerprint;
import tocsin.late.hold.HoldSchema;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;

/// The replicated map `mute-exemptions`. The last write wins.
public final class ExemptionSchema
    implements MapSchema<Fingerprint, ExemptionSchema.Exemption>, Codec<ExemptionSchema.Exemption> {
  private static final int VERSION = 1;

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

  @Override
  public String name() {
    return "mute-exemptions";
  }

  @Override
  public Codec<Fingerprint> keys() {
    return new HoldSchema().keys();
  }

  @Override
  public Codec<Exemption> values() {
    return this;
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  @Override
  public Instant expiresAt(Fingerprint key, Exemption value) {
    return value.until();
  }

  @Override
  public byte[] encode(Exemption value) {
    var out = new FieldWriter(VERSION).instant(value.startsAt()).number(value.routes().size());
    value.routes().forEach(out::text);
    return out.instant(value.until()).bytes();
  }

  @Override
  public Exemption decode(byte[] bytes) {
    var in = new FieldReader(bytes, VERSION);
    Instant startsAt = in.instant();
    var routes = new ArrayList<String>();
    for (int left = in.count(1); left > 0; left--) {
      routes.add(in.text());
    }
    var value = new Exemption(startsAt, routes, in.instant());
    in.end();
    return value;
  }
}
