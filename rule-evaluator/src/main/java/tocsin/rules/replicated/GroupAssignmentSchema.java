package tocsin.rules.replicated;

import java.time.Instant;
import java.util.Comparator;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.Replication;
import tocsin.replica.Versioned;

/// The replicated map `rule-assignments`: the owner of each group. The higher epoch wins, and the
public final class GroupAssignmentSchema
    implements MapSchema<String, GroupAssignment>, Codec<GroupAssignment> {
  private static final int VERSION = 1;

  @Override
  public String name() {
    return "rule-assignments";
  }

  @Override
  public Codec<String> keys() {
    return Codec.TEXT;
  }

  @Override
  public Codec<GroupAssignment> values() {
    return this;
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  @Override
  public Instant expiresAt(String key, GroupAssignment value) {
    return value.updatedAt().plus(Replication.LONGEST_ABSENCE);
  }

  @Override
  public Versioned<GroupAssignment> merge(
      Versioned<GroupAssignment> a, Versioned<GroupAssignment> b) {
    int order =
        Comparator.comparingLong(GroupAssignment::epoch)
            .thenComparing(GroupAssignment::owner)
            .compare(a.value(), b.value());
    if (order == 0) {
      return MapSchema.super.merge(a, b);
    }
    return order > 0 ? a : b;
  }

  @Override
  public byte[] encode(GroupAssignment value) {
    var out = new FieldWriter(VERSION);
    out.text(value.owner()).number(value.epoch()).flag(value.pinned()).instant(value.updatedAt());
    return out.bytes();
  }

  @Override
  public GroupAssignment decode(byte[] bytes) {
    var in = new FieldReader(bytes, VERSION);
    var value = new GroupAssignment(in.text(), in.number(), in.flag(), in.instant());
    in.end();
    return value;
  }
}
