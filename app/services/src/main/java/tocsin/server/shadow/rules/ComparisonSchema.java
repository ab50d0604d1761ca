package tocsin.server.shadow.rules;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;

/// The replicated map `shadow-rules`: an entry for each rule, and one for the last round.
public final class ComparisonSchema implements MapSchema<String, ComparisonEntry> {
  static final Duration RETENTION = Duration.ofDays(7);

  private static final int VERSION = 1;
  private static final int ROUND = 0;
  private static final int REMOVED = 1;
  private static final int RULE = 2;

  @Override
  public String name() {
    return "shadow-rules";
  }

  @Override
  public Codec<String> keys() {
    return Codec.TEXT;
  }

  @Override
  public Codec<ComparisonEntry> values() {
    return new Values();
  }

  @Override
  public Instant expiresAt(String key, ComparisonEntry value) {
    return value.at().plus(RETENTION);
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  private static final class Values implements Codec<ComparisonEntry> {
    @Override
    public byte[] encode(ComparisonEntry value) {
      var out = new FieldWriter(VERSION).instant(value.at());
      switch (value) {
        case ComparisonEntry.Round round -> {
          write(out.number(ROUND), round.warnings());
          write(out, round.notes());
        }
        case ComparisonEntry.Removed _ -> out.number(REMOVED);
        case ComparisonEntry.Rule rule -> write(out.number(RULE), rule);
      }
      return out.bytes();
    }

    private static void write(FieldWriter out, List<String> texts) {
      out.number(texts.size());
      texts.forEach(out::text);
    }

    private static void write(FieldWriter out, ComparisonEntry.Rule rule) {
      ComparisonEntry.Name name = rule.name();
      out.text(name.file()).text(name.group()).text(name.rule()).flag(name.alerting());
      out.number(rule.position()).text(rule.mode().name()).instant(rule.since());
      out.number(rule.findings().size());
      for (ComparisonResult finding : rule.findings()) {
        out.text(finding.subject().name())
            .labels(finding.labels())
            .text(finding.result().name())
            .text(finding.cause().reason().name())
            .text(finding.cause().detail())
            .instant(finding.since())
            .flag(finding.until().isPresent());
        finding.until().ifPresent(out::instant);
      }
      out.number(rule.unlisted().size());
      new TreeMap<>(rule.unlisted())
          .forEach((result, count) -> out.text(result.name()).number(count));
    }

    @Override
    public ComparisonEntry decode(byte[] bytes) {
      var in = new FieldReader(bytes, VERSION);
      Instant at = in.instant();
      ComparisonEntry value =
          switch ((int) in.number()) {
            case ROUND -> new ComparisonEntry.Round(at, list(in, in::text), list(in, in::text));
            case REMOVED -> new ComparisonEntry.Removed(at);
            case RULE -> rule(at, in);
            default -> throw new IllegalArgumentException("unknown kind of entry");
          };
      in.end();
      return value;
    }

    private static ComparisonEntry rule(Instant at, FieldReader in) {
      return new ComparisonEntry.Rule(
          at,
          new ComparisonEntry.Name(in.text(), in.text(), in.text(), in.flag()),
          (int) in.number(),
          ComparisonEntry.Mode.valueOf(in.text()),
          in.instant(),
          list(in, () -> finding(in)),
          unlisted(in));
    }

    private static ComparisonResult finding(FieldReader in) {
      return new ComparisonResult(
          ComparisonResult.Subject.valueOf(in.text()),
          Labels.of(in.texts()),
          ComparisonResult.Result.valueOf(in.text()),
          new Cause(reason(in.text()), in.text()),
          in.instant(),
          in.flag() ? Optional.of(in.instant()) : Optional.empty());
    }

    /// A later version may know more reasons.
    private static Cause.Reason reason(String name) {
      return Stream.of(Cause.Reason.values())
          .filter(reason -> reason.name().equals(name))
          .findFirst()
          .orElse(Cause.Reason.UNKNOWN);
    }

    private static Map<ComparisonResult.Result, Integer> unlisted(FieldReader in) {
      var counts = new EnumMap<ComparisonResult.Result, Integer>(ComparisonResult.Result.class);
      for (int i = in.count(1); i > 0; i--) {
        counts.put(ComparisonResult.Result.valueOf(in.text()), (int) in.number());
      }
      return counts;
    }

    private static <T> List<T> list(FieldReader in, Supplier<T> item) {
      var items = new ArrayList<T>();
      for (int i = in.count(1); i > 0; i--) {
        items.add(item.get());
      }
      return items;
    }
  }
}
