package tocsin.rules.replicated;

import java.time.Duration;
import java.time.Instant;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;

/// The replicated map `rule-places`: the owner of each group, for members that have no status yet.
/// The last write wins.
public final class GroupPlaceSchema implements MapSchema<String, GroupPlace> {
  private static final Duration RETENTION = Duration.ofDays(5);
  private static final int VERSION = 1;

  @Override
  public String name() {
    return "rule-places";
  }

  @Override
  public Codec<String> keys() {
    return Codec.TEXT;
  }

  @Override
  public Codec<GroupPlace> values() {
    return new Codec<>() {
      @Override
      public byte[] encode(GroupPlace place) {
        return new FieldWriter(VERSION).text(place.member()).instant(place.since()).bytes();
      }

      @Override
      public GroupPlace decode(byte[] bytes) {
        var in = new FieldReader(bytes, VERSION);
        var place = new GroupPlace(in.text(), in.instant());
        in.end();
        return place;
      }
    };
  }

  @Override
  public Instant expiresAt(String key, GroupPlace place) {
    return place.since().plus(RETENTION);
  }
}
