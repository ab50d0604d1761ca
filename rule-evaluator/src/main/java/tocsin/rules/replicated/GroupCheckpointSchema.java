package tocsin.rules.replicated;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.TreeMap;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.Replication;
import tocsin.rules.LateData;

/// The replicated map `rule-checkpoints`: the recent checkpoints of each group. The last write
/// wins.

public final class GroupCheckpointSchema
    implements MapSchema<String, GroupCheckpoints>, Codec<GroupCheckpoints> {
  private static final int VERSION = 1;

  @Override
  public String name() {
    return "rule-checkpoints";
  }

  @Override
  public Codec<String> keys() {
    return Codec.TEXT;
  }

  @Override
  public Codec<GroupCheckpoints> values() {
    return this;
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  @Override
  public Instant expiresAt(String key, GroupCheckpoints value) {
    return value.newest().evaluationTime().plus(Replication.LONGEST_ABSENCE);
  }

  @Override
  public byte[] encode(GroupCheckpoints value) {
    var out = new FieldWriter(VERSION);
    out.number(value.recent().size());
    for (GroupCheckpoints.Checkpoint checkpoint : value.recent()) {
      out.number(checkpoint.epoch()).instant(checkpoint.evaluationTime());
      out.fixed(checkpoint.rulesHash()).fixed(checkpoint.stateDigest());
    }
    out.number(value.lateData().size());
    new TreeMap<>(value.lateData())
        .forEach((rule, late) ->
            out.fixed(rule)
                .number(late.series())
                .number(late.lag().toMillis())
                .flag(late.deferred()));
    return out.flag(value.streaming()).bytes();
  }

  @Override
  public GroupCheckpoints decode(byte[] bytes) {
    var in = new FieldReader(bytes, VERSION);
    var recent = new ArrayList<GroupCheckpoints.Checkpoint>();
    for (int left = in.count(19); left > 0; left--) {
      recent.add(
          new GroupCheckpoints.Checkpoint(in.number(), in.instant(), in.fixed(), in.fixed()));
    }
    var lateData = new HashMap<Long, LateData>();
    for (int left = in.count(11); left > 0; left--) {
      lateData.put(
          in.fixed(), new LateData((int) in.number(), Duration.ofMillis(in.number()), in.flag()));
    }
    var value = new GroupCheckpoints(recent, lateData, in.flag());
    in.end();
    return value;
  }
}
