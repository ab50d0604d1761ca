package tocsin.rules.replicated;

import java.time.Duration;
import tocsin.replica.Codec;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;

/// The replicated map `rule-places`: the owner of each group, for members that have no status yet.
/// The last write wins.
public final class GroupPlaceSchema {
  private static final Duration RETENTION = Duration.ofDays(5);

  private static final Codec<GroupPlace> VALUES =
      Codec.of(
          1,
          (out, place) -> out.text(place.member()).instant(place.since()),
          in -> new GroupPlace(in.text(), in.instant()));

  public static final MapSchema<String, GroupPlace> MAP =
      MapSchema.of("rule-places", Sync.AWAITED, Codec.TEXT, VALUES)
          .expiring((_, place) -> place.since().plus(RETENTION));

  private GroupPlaceSchema() {}
}
