package tocsin.rules.replicated;

import java.time.Instant;
import java.util.Optional;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.rules.time.RuleTiming;

/// The replicated map `rule-lags`, by the fingerprint of a series. The last write wins.
public final class LagStartSchema implements MapSchema<String, LagStart>, Codec<LagStart> {
  private static final int VERSION = 1;

  @Override
  public String name() {
    return "rule-lags";
  }

  @Override
  public Codec<String> keys() {
    return Codec.TEXT;
  }

  @Override
  public Codec<LagStart> values() {
    return this;
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  @Override
  public Instant expiresAt(String key, LagStart value) {
    return value.updatedAt().plus(RuleTiming.DEFAULT.rewinding().reach());
  }

  @Override
  public byte[] encode(LagStart value) {
    var out = new FieldWriter(VERSION).flag(value.since().isPresent());
    value.since().ifPresent(out::instant);
    return out.instant(value.updatedAt()).bytes();
  }

  @Override
  public LagStart decode(byte[] bytes) {
    var in = new FieldReader(bytes, VERSION);
    var value =
        new LagStart(in.flag() ? Optional.of(in.instant()) : Optional.empty(), in.instant());
    in.end();
    return value;
  }
}
