package tocsin.rules.replicated;

import java.time.Instant;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.Replication;

/// The replicated map `rule-versions`. The owner of a group writes its entry, and the last write
/// wins.
public final class RulesVersionSchema
    implements MapSchema<String, RulesVersion>, Codec<RulesVersion> {
  private static final int VERSION = 1;

  @Override
  public String name() {
    return "rule-versions";
  }

  @Override
  public Codec<String> keys() {
    return Codec.TEXT;
  }

  @Override
  public Codec<RulesVersion> values() {
    return this;
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  @Override
  public Instant expiresAt(String key, RulesVersion value) {
    return value.since().plus(Replication.LONGEST_ABSENCE);
  }

  @Override
  public byte[] encode(RulesVersion value) {
    return new FieldWriter(VERSION).fixed(value.rulesHash()).instant(value.since()).bytes();
  }

  @Override
  public RulesVersion decode(byte[] bytes) {
    var in = new FieldReader(bytes, VERSION);
    var value = new RulesVersion(in.fixed(), in.instant());
    in.end();
    return value;
  }
}
