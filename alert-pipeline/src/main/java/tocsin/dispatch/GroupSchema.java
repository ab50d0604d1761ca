package tocsin.dispatch;

import java.time.Duration;
import tocsin.labels.Labels;
import tocsin.replica.Codec;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;

/// The replicated map `groups`. The highest flush count wins, then the earliest next flush, so that
/// members that create a group concurrently agree on the first.
public final class GroupSchema {
  private static final Duration GRACE = Duration.ofHours(24);

  private static final Codec<GroupKey> KEYS =
      Codec.of(
          1,
          (out, key) ->
              out.text(key.route())
                  .text(key.receiver())
                  .number(key.ordinal())
                  .texts(key.labels().toMap()),
          in -> new GroupKey(in.text(), in.text(), (int) in.number(), Labels.of(in.texts())));

  private static final Codec<GroupState> VALUES =
      Codec.of(
          1,
          (out, state) ->
              out.number(state.version()).instant(state.nextFlush()).flag(state.ended()),
          in -> new GroupState(in.number(), in.instant(), in.flag()));

  public static final MapSchema<GroupKey, GroupState> MAP =
      MapSchema.of("groups", Sync.AWAITED, KEYS, VALUES)
          .expiring((_, state) -> state.nextFlush().plus(GRACE))
          .greatestBy((a, b) -> a.supersedes(b) ? 1 : b.supersedes(a) ? -1 : 0);

  private GroupSchema() {}
}
