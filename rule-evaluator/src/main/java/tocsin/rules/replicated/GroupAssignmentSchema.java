package tocsin.rules.replicated;

import java.util.Comparator;
import tocsin.replica.Codec;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;
import tocsin.replica.Replication;

/// The replicated map `rule-assignments`: the owner of each group. The higher epoch wins, and the
public final class GroupAssignmentSchema {
  private static final Codec<GroupAssignment> VALUES =
      Codec.of(
          1,
          (out, value) ->
              out.text(value.owner())
                  .number(value.epoch())
                  .flag(value.pinned())
                  .instant(value.updatedAt()),
          in -> new GroupAssignment(in.text(), in.number(), in.flag(), in.instant()));

  public static final MapSchema<String, GroupAssignment> MAP =
      MapSchema.of("rule-assignments", Sync.BACKGROUND, Codec.TEXT, VALUES)
          .expiring((_, value) -> value.updatedAt().plus(Replication.LONGEST_ABSENCE))
          .greatestBy(
              Comparator.comparingLong(GroupAssignment::epoch)
                  .thenComparing(GroupAssignment::owner));

  private GroupAssignmentSchema() {}
}
