package tocsin.rules;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;
import tocsin.rules.RuleGroupMark.Kind;
import tocsin.rules.RuleGroupMark.RuleMark;
import tocsin.rules.RuleGroupMark.Tick;

/// The replicated map `rule-groups`: the progress of each group. The later evaluation wins, then
/// the later write.
public final class RuleGroupSchema {
  private static final Duration RETENTION = Duration.ofDays(5);

  /// Each is stored as its place in the list.
  private static final List<RuleHealth> HEALTHS =
      List.of(RuleHealth.UNKNOWN, RuleHealth.OK, RuleHealth.ERROR);

  private static final List<Kind> KINDS =
      List.of(Kind.IN_TIME, Kind.CAUGHT_UP, Kind.TOO_SLOW, Kind.LET_GO);

  public static final MapSchema<String, RuleGroupMark> MAP =
      MapSchema.of(
              "rule-groups",
              Sync.AWAITED,
              Codec.TEXT,
              Codec.of(1, RuleGroupSchema::write, RuleGroupSchema::read))
          .expiring((_, mark) -> mark.slot().plus(RETENTION))
          .greatestBy(Comparator.comparing(RuleGroupMark::slot));

  private RuleGroupSchema() {}

  private static void write(FieldWriter out, RuleGroupMark mark) {
    out.instant(mark.slot()).number(mark.took().toNanos());
    out.list(
        mark.rules(),
        rule -> {
          out.fixed(rule.id()).number(HEALTHS.indexOf(rule.health())).text(rule.error());
          out.optional(rule.evaluated(), out::instant).number(rule.took().toNanos());
          out.number(rule.series()).flag(rule.matched()).optional(rule.lastFired(), out::instant);
        });
    out.list(
        mark.ticks(),
        tick -> {
          out.instant(tick.slot()).text(tick.member()).number(tick.lateness().toMillis());
          out.number(tick.took().toMillis())
              .number(tick.failed())
              .number(KINDS.indexOf(tick.kind()));
        });
  }

  private static RuleGroupMark read(FieldReader in) {
    return new RuleGroupMark(
        in.instant(),
        Duration.ofNanos(in.number()),
        in.list(() -> rule(in)),
        in.list(() -> tick(in)));
  }

  private static RuleMark rule(FieldReader in) {
    return new RuleMark(
        in.fixed(),
        in.oneOf(HEALTHS),
        in.text(),
        in.optional(in::instant),
        Duration.ofNanos(in.number()),
        (int) in.number(),
        in.flag(),
        in.optional(in::instant));
  }

  private static Tick tick(FieldReader in) {
    return new Tick(
        in.instant(),
        in.text(),
        Duration.ofMillis(in.number()),
        Duration.ofMillis(in.number()),
        (int) in.number(),
        in.oneOf(KINDS));
  }
}
