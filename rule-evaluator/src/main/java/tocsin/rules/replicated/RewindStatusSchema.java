package tocsin.rules.replicated;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.Replication;

/// The replicated map `rule-rewinds`. Each member writes its own entries, and the last write wins.
public final class RewindStatusSchema
    implements MapSchema<String, RewindStatus>, Codec<RewindStatus> {
  private static final int VERSION = 1;

  @Override
  public String name() {
    return "rule-rewinds";
  }

  @Override
  public Codec<String> keys() {
    return Codec.TEXT;
  }

  @Override
  public Codec<RewindStatus> values() {
    return this;
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  @Override
  public Instant expiresAt(String key, RewindStatus value) {
    return value.updatedAt().plus(Replication.LONGEST_ABSENCE);
  }

  @Override
  public byte[] encode(RewindStatus value) {
    var out = new FieldWriter(VERSION).flag(value.pending().isPresent());
    value.pending().ifPresent(out::instant);
    return out.number(value.settle().toMillis()).instant(value.updatedAt()).bytes();
  }

  @Override
  public RewindStatus decode(byte[] bytes) {
    var in = new FieldReader(bytes, VERSION);
    var value =
        new RewindStatus(
            in.flag() ? Optional.of(in.instant()) : Optional.empty(),
            Duration.ofMillis(in.number()),
            in.instant());
    in.end();
    return value;
  }
}
