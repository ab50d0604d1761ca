package tocsin.oncall;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.replica.Codec;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;

/// The replicated map `heartbeats`, by name. A merge keeps the earliest start and the latest ping,
/// so a member that knows nothing of a heartbeat cannot reset it.
public final class HeartbeatSchema {
  private static final Duration RETENTION = Duration.ofDays(7);

  private static final Codec<Entry> VALUES =
      Codec.of(
          1,
          (out, value) ->
              out.instant(value.since())
                  .optional(value.lastPing(), out::instant)
                  .instant(value.confirmedAt()),
          in -> new Entry(in.instant(), in.optional(in::instant), in.instant()));

  public static final MapSchema<String, Entry> MAP =
      MapSchema.of("heartbeats", Sync.BACKGROUND, Codec.TEXT, VALUES)
          .expiring((_, value) -> value.confirmedAt().plus(RETENTION))
          .joinedBy(HeartbeatSchema::merge);

  /// What is known of a heartbeat.
  ///
  /// @param since when it was first configured
  /// @param confirmedAt when a member last wrote that it is still configured
  public record Entry(Instant since, Optional<Instant> lastPing, Instant confirmedAt) {}

  private HeartbeatSchema() {}

  static Entry merge(Entry a, Entry b) {
    return new Entry(
        Collections.min(List.of(a.since(), b.since())),
        Stream.concat(a.lastPing().stream(), b.lastPing().stream()).max(Comparator.naturalOrder()),
        Collections.max(List.of(a.confirmedAt(), b.confirmedAt())));
  }
}
