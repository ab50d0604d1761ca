package tocsin.problem;

import java.time.Instant;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.Replication;

/// The replicated map `absences`, by ID and observer. The newest write wins. That is enough,
/// because each member checks for itself whether an absence has ended.
public final class AbsenceSchema
    implements MapSchema<String, AbsenceSchema.Entry>, Codec<AbsenceSchema.Entry> {
  private static final int VERSION = 1;

  /// An absence, and whether it has ended.
  public record Entry(Absence absence, boolean hasEnded, Instant written) {}

  @Override
  public String name() {
    return "absences";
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
  public Instant expiresAt(String key, Entry value) {
    return value.written().plus(Replication.LONGEST_ABSENCE);
  }

  @Override
  public byte[] encode(Entry value) {
    var out = new FieldWriter(VERSION);
    value.absence().write(out);
    return out.flag(value.hasEnded()).instant(value.written()).bytes();
  }

  @Override
  public Entry decode(byte[] bytes) {
    var in = new FieldReader(bytes, VERSION);
    var value = new Entry(Absence.read(in), in.flag(), in.instant());
    in.end();
    return value;
  }
}
