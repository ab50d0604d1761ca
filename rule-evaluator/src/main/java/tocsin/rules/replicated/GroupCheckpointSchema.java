package tocsin.rules.replicated;

import java.time.Duration;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;
import tocsin.replica.Replication;
import tocsin.rules.LateData;

/// The replicated map `rule-checkpoints`: the recent checkpoints of each group. The last write
/// wins.

public final class GroupCheckpointSchema {
  public static final MapSchema<String, GroupCheckpoints> MAP =
      MapSchema.of(
              "rule-checkpoints",
              Sync.BACKGROUND,
              Codec.TEXT,
              Codec.of(1, GroupCheckpointSchema::write, GroupCheckpointSchema::read))
          .expiring(
              (_, value) -> value.newest().evaluationTime().plus(Replication.LONGEST_ABSENCE));

  private GroupCheckpointSchema() {}

  private static void write(FieldWriter out, GroupCheckpoints value) {
    out.list(
        value.recent(),
        each ->
            out.number(each.epoch())
                .instant(each.evaluationTime())
                .fixed(each.rulesHash())
                .fixed(each.stateDigest()));
    out.map(
        value.lateData(),
        (rule, late) ->
            out.fixed(rule)
                .number(late.series())
                .number(late.lag().toMillis())
                .flag(late.deferred()));
    out.flag(value.streaming());
  }

  private static GroupCheckpoints read(FieldReader in) {
    return new GroupCheckpoints(
        in.list(() ->
            new GroupCheckpoints.Checkpoint(in.number(), in.instant(), in.fixed(), in.fixed())),
        in.map(
            in::fixed,
            () -> new LateData((int) in.number(), Duration.ofMillis(in.number()), in.flag())),
        in.flag());
  }
}
