package tocsin.oncall;

import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;
import tocsin.replica.Codec;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;

/// The replicated map `on-call-announced`: by schedule, who was on call at its last change. The
/// last write wins.
public final class AnnouncedSchema {
  /// Longer than any shift of a rotation.
  private static final Duration RETENTION = Duration.ofDays(400);

  private static final Codec<Entry> VALUES =
      Codec.of(
          1,
          (out, value) -> out.list(new TreeSet<>(value.people()), out::text).instant(value.at()),
          in -> new Entry(Set.copyOf(in.list(in::text)), in.instant()));

  public static final MapSchema<String, Entry> MAP =
      MapSchema.of("on-call-announced", Sync.BACKGROUND, Codec.TEXT, VALUES)
          .expiring((_, value) -> value.at().plus(RETENTION));

  /// Who came to be on call, and when.
  public record Entry(Set<String> people, Instant at) {}

  private AnnouncedSchema() {}
}
