package tocsin.problem;

import java.time.Instant;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;

/// The replicated map `retirements`: by the ID of an [Absence], when a person last said that it is
/// intended. The newest write wins. Only people write entries, so they are few, and are kept.
public final class RetirementSchema
    implements MapSchema<String, RetirementSchema.Entry>, Codec<RetirementSchema.Entry> {
  private static final int VERSION = 1;

  /// What was retired, and when.
  public record Entry(Absence absence, Instant at) {}

  @Override
  public String name() {
    return "retirements";
  }

  @Override
  public Codec<String> keys() {
    return Codec.TEXT;
  }

  @Override
  public Codec<Entry> values() {
    return this;
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  @Override
  public boolean isRefusedWithoutDisk() {
    return true;
  }

  @Override
  public Instant expiresAt(String id, Entry value) {
    return Instant.MAX;
  }

  @Override
  public byte[] encode(Entry value) {
    var out = new FieldWriter(VERSION);
    value.absence().write(out);
    return out.instant(value.at()).bytes();
  }

  @Override
  public Entry decode(byte[] bytes) {
    var in = new FieldReader(bytes, VERSION);
    var value = new Entry(Absence.read(in), in.instant());
    in.end();
    return value;
  }
}
