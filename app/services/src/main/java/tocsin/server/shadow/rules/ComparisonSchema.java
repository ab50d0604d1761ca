package tocsin.server.shadow.rules;

import com.google.common.base.Enums;
import java.time.Duration;
import java.time.Instant;
import java.util.TreeMap;
import tocsin.labels.Labels;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;

/// The replicated map `shadow-rules`: an entry for each rule, and one for the last round.
public final class ComparisonSchema {
  static final Duration RETENTION = Duration.ofDays(7);

  private static final int ROUND = 0;

  private static final int REMOVED = 1;

  private static final int RULE = 2;

  public static final MapSchema<String, ComparisonEntry> MAP =
      MapSchema.of(
              "shadow-rules",
              Sync.BACKGROUND,
              Codec.TEXT,
              Codec.of(1, ComparisonSchema::write, ComparisonSchema::read))
          .expiring((_, value) -> value.at().plus(RETENTION));

  private ComparisonSchema() {}

  private static void write(FieldWriter out, ComparisonEntry value) {
    out.instant(value.at());
    switch (value) {
      case ComparisonEntry.Round round ->
          out.number(ROUND).list(round.warnings(), out::text).list(round.notes(), out::text);
      case ComparisonEntry.Removed _ -> out.number(REMOVED);
      case ComparisonEntry.Rule rule -> writeRule(out.number(RULE), rule);
    }
  }

  private static void writeRule(FieldWriter out, ComparisonEntry.Rule rule) {
    ComparisonEntry.Name name = rule.name();
    out.text(name.file()).text(name.group()).text(name.rule()).flag(name.alerting());
    out.number(rule.position()).text(rule.mode().name()).instant(rule.since());
    out.list(
        rule.findings(),
        finding -> {
          out.text(finding.subject().name()).labels(finding.labels()).text(finding.result().name());
          out.text(finding.cause().reason().name()).text(finding.cause().detail());
          out.instant(finding.since()).optional(finding.until(), out::instant);
        });
    out.map(rule.unlisted(), (result, count) -> out.text(result.name()).number(count));
  }

  private static ComparisonEntry read(FieldReader in) {
    Instant at = in.instant();
    return switch ((int) in.number()) {
      case ROUND -> new ComparisonEntry.Round(at, in.list(in::text), in.list(in::text));
      case REMOVED -> new ComparisonEntry.Removed(at);
      case RULE -> readRule(at, in);
      default -> throw new IllegalArgumentException("unknown kind of entry");
    };
  }

  private static ComparisonEntry readRule(Instant at, FieldReader in) {
    return new ComparisonEntry.Rule(
        at,
        new ComparisonEntry.Name(in.text(), in.text(), in.text(), in.flag()),
        (int) in.number(),
        ComparisonEntry.Mode.valueOf(in.text()),
        in.instant(),
        in.list(() -> finding(in)),
        new TreeMap<>(
            in.map(() -> ComparisonResult.Result.valueOf(in.text()), () -> (int) in.number())));
  }

  private static ComparisonResult finding(FieldReader in) {
    return new ComparisonResult(
        ComparisonResult.Subject.valueOf(in.text()),
        Labels.of(in.texts()),
        ComparisonResult.Result.valueOf(in.text()),
        new Cause(reason(in.text()), in.text()),
        in.instant(),
        in.optional(in::instant));
  }

  /// A later version may know more reasons.
  private static Cause.Reason reason(String name) {
    return Enums.getIfPresent(Cause.Reason.class, name).or(Cause.Reason.UNKNOWN);
  }
}
