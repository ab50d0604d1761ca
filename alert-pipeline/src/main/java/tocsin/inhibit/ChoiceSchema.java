package tocsin.inhibit;

import java.time.Instant;
import tocsin.labels.Fingerprint;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.FingerprintCodec;
import tocsin.replica.MapSchema;

/// The replicated map `cycle-choices`, of the alerts that were chosen from a [Cycle]. The last
/// write wins.
public final class ChoiceSchema
    implements MapSchema<Fingerprint, ChoiceSchema.Choice>, Codec<ChoiceSchema.Choice> {
  private static final int VERSION = 1;

  /// The choice of an alert.
  ///
  /// @param startsAt the start of the chosen occurrence
  public record Choice(Instant startsAt, Instant expiresAt) {}

  @Override
  public String name() {
    return "cycle-choices";
  }

  @Override
  public Codec<Fingerprint> keys() {
    return new FingerprintCodec();
  }

  @Override
  public Codec<Choice> values() {
    return this;
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  @Override
  public Instant expiresAt(Fingerprint key, Choice value) {
    return value.expiresAt();
  }

  @Override
  public byte[] encode(Choice value) {
    return new FieldWriter(VERSION).instant(value.startsAt()).instant(value.expiresAt()).bytes();
  }

  @Override
  public Choice decode(byte[] bytes) {
    var in = new FieldReader(bytes, VERSION);
    var value = new Choice(in.instant(), in.instant());
    in.end();
    return value;
  }
}
