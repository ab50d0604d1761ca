package tocsin.rules.replicated;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;
import tocsin.replica.Replication;
import tocsin.rules.RuleAlertKey;
import tocsin.rules.RuleStateSchema;
import tocsin.rules.replicated.AlertTimeline.Episode;
import tocsin.rules.replicated.AlertTimeline.Hold;
import tocsin.rules.replicated.AlertTimeline.Span;
import tocsin.rules.time.RuleTiming;

/// The replicated map `rule-timelines`, with the keys of `rule-state`. The last write wins.
public final class AlertTimelineSchema {
  public static final MapSchema<RuleAlertKey, AlertTimeline> MAP =
      MapSchema.of(
              "rule-timelines",
              Sync.BACKGROUND,
              RuleStateSchema.MAP.keys(),
              Codec.of(1, AlertTimelineSchema::write, AlertTimelineSchema::read))
          .expiring((_, value) -> value.updatedAt().plus(retention(value)));

  private AlertTimelineSchema() {}

  /// A hold must last as long as the state that it qualifies.
  private static Duration retention(AlertTimeline value) {
    return value.hold().isPresent()
        ? Replication.LONGEST_ABSENCE
        : RuleTiming.DEFAULT.rewinding().reach();
  }

  private static void write(FieldWriter out, AlertTimeline value) {
    out.optional(
        value.hold(),
        hold ->
            out.instant(hold.since())
                .instant(hold.since())
                .optional(hold.returnedAt(), out::instant));
    out.list(
        value.episodes(),
        each ->
            out.instant(each.activeAt())
                .optional(each.firedAt(), out::instant)
                .instant(each.endedAt()));
    out.list(value.notified(), span -> out.instant(span.start()).instant(span.end()));
    out.flag(false).instant(value.updatedAt());
  }

  private static AlertTimeline read(FieldReader in) {
    Optional<Hold> hold =
        in.optional(() -> {
          Instant since = in.instant();
          in.instant(); // when its tolerance began
          return new Hold(since, in.optional(in::instant));
        });
    List<Episode> episodes =
        in.list(() -> new Episode(in.instant(), in.optional(in::instant), in.instant()));
    List<Span> notified = in.list(() -> new Span(in.instant(), in.instant()));
    if (in.flag()) {
      // What the last rewind changed, which the ledger now shows.
      in.flag();
      in.instant();
    }
    return new AlertTimeline(hold, episodes, notified, in.instant());
  }
}
