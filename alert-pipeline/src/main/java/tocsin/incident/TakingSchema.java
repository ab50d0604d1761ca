package tocsin.incident;

import java.time.Instant;
import java.util.List;
import tocsin.labels.Labels;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;

/// The replicated map `taken-groups`. The last write wins; a taking that it loses covers nothing.
public final class TakingSchema {
  private static final Codec<Entry> VALUES =
      Codec.of(
          1,
          (out, value) -> out.instant(value.at()).list(value.takings(), each -> write(out, each)),
          in -> {
            Instant at = in.instant();
            return new Entry(in.list(() -> read(in)), at);
          });

  public static final MapSchema<IncidentKey, Entry> MAP =
      MapSchema.of("taken-groups", Sync.AWAITED, IncidentSchema.KEYS, VALUES)
          .expiring((_, value) -> value.at().plus(Acknowledgements.STANDARD));

  /// The takings of a group, one for each person, and the time of the write.
  public record Entry(List<Taking> takings, Instant at) {}

  private TakingSchema() {}

  private static void write(FieldWriter out, Taking each) {
    out.text(each.by()).text(each.comment());
    out.instant(each.at()).instant(each.actedAt()).instant(each.until());
    out.text(each.onCall()).text(each.route()).list(each.teamLabels(), out::text);
    out.list(each.kinds(), kind -> out.texts(kind.toMap()));
  }

  private static Taking read(FieldReader in) {
    return new Taking(
        in.text(),
        in.text(),
        in.instant(),
        in.instant(),
        in.instant(),
        in.text(),
        in.text(),
        in.list(in::text),
        in.list(() -> Labels.of(in.texts())));
  }
}
