package tocsin.rules.replicated;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.Replication;

/// The replicated map `rule-members`: the status of each member, by name. The last write wins.
public final class MemberStatusSchema
    implements MapSchema<String, MemberStatus>, Codec<MemberStatus> {
  private static final int VERSION = 1;

  @Override
  public String name() {
    return "rule-members";
  }

  @Override
  public Codec<String> keys() {
    return Codec.TEXT;
  }

  @Override
  public Codec<MemberStatus> values() {
    return this;
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  @Override
  public Instant expiresAt(String key, MemberStatus value) {
    return value.updatedAt().plus(Replication.LONGEST_ABSENCE);
  }

  @Override
  public byte[] encode(MemberStatus value) {
    var out = new FieldWriter(VERSION);
    out.number(value.groups().size());
    for (MemberStatus.LoadedGroup group : value.groups()) {
      out.text(group.key()).text(group.shortKey());
      out.fixed(group.rulesHash()).fixed(group.definitionHash()).number(group.ruleCount());
      out.signed(group.reachMillis()).signed(group.changedAt());
    }
    out.flag(value.ready()).fixed(value.completeSince()).fixed(value.routingHash());
    out.instant(value.updatedAt());
    return out.bytes();
  }

  @Override
  public MemberStatus decode(byte[] bytes) {
    var in = new FieldReader(bytes, VERSION);
    var groups = new ArrayList<MemberStatus.LoadedGroup>();
    for (int left = in.count(21); left > 0; left--) {
      groups.add(
          new MemberStatus.LoadedGroup(
              in.text(), in.text(), in.fixed(), in.fixed(), in.number(), in.signed(), in.signed()));
    }
    var value =
        new MemberStatus(in.flag(), in.fixed(), in.fixed(), List.copyOf(groups), in.instant());
    in.end();
    return value;
  }
}
