package tocsin.oncall;

import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;

/// The replicated map `on-call-announced`: by schedule, who was on call at its last change. The
/// last write wins.
public final class AnnouncedSchema
    implements MapSchema<String, AnnouncedSchema.Entry>, Codec<AnnouncedSchema.Entry> {
  private static final int VERSION = 1;

  /// Longer than any shift of a rotation.
  private static final Duration RETENTION = Duration.ofDays(400);

  /// Who came to be on call, and when.
  public record Entry(Set<String> people, Instant at) {}

  @Override
  public String name() {
    return "on-call-announced";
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
  public Instant expiresAt(String schedule, Entry value) {
    return value.at().plus(RETENTION);
  }

  @Override
  public byte[] encode(Entry value) {
    FieldWriter out = new FieldWriter(VERSION).number(value.people().size());
    new TreeSet<>(value.people()).forEach(out::text);
    return out.instant(value.at()).bytes();
  }

  @Override
  public Entry decode(byte[] bytes) {
    var in = new FieldReader(bytes, VERSION);
    var people = new TreeSet<String>();
    for (int left = in.count(1); left > 0; left--) {
      people.add(in.text());
    }
    var value = new Entry(Set.copyOf(people), in.instant());
    in.end();
    return value;
  }
}
