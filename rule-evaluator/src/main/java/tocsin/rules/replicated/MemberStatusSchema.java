package tocsin.rules.replicated;

import java.util.List;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;
import tocsin.replica.Replication;

/// The replicated map `rule-members`: the status of each member, by name. The last write wins.
public final class MemberStatusSchema {
  public static final MapSchema<String, MemberStatus> MAP =
      MapSchema.of(
              "rule-members",
              Sync.BACKGROUND,
              Codec.TEXT,
              Codec.of(1, MemberStatusSchema::write, MemberStatusSchema::read))
          .expiring((_, value) -> value.updatedAt().plus(Replication.LONGEST_ABSENCE));

  private MemberStatusSchema() {}

  private static void write(FieldWriter out, MemberStatus value) {
    out.list(
        value.groups(),
        group -> {
          out.text(group.key()).text(group.shortKey());
          out.fixed(group.rulesHash()).fixed(group.definitionHash()).number(group.ruleCount());
          out.signed(group.reachMillis()).signed(group.changedAt());
        });
    out.flag(value.ready()).fixed(value.completeSince()).fixed(value.routingHash());
    out.instant(value.updatedAt());
  }

  private static MemberStatus read(FieldReader in) {
    List<MemberStatus.LoadedGroup> groups =
        in.list(() ->
            new MemberStatus.LoadedGroup(
                in.text(),
                in.text(),
                in.fixed(),
                in.fixed(),
                in.number(),
                in.signed(),
                in.signed()));
    return new MemberStatus(in.flag(), in.fixed(), in.fixed(), groups, in.instant());
  }
}
