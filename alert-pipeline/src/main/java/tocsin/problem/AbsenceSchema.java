package tocsin.problem;

import java.time.Instant;
import tocsin.replica.Codec;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;
import tocsin.replica.Replication;

/// The replicated map `absences`, by ID and observer. The newest write wins. That is enough,
/// because each member checks for itself whether an absence has ended.
public final class AbsenceSchema {
  private static final Codec<Entry> VALUES =
      Codec.of(
          1,
          (out, value) -> {
            value.absence().write(out);
            out.flag(value.hasEnded()).instant(value.written());
          },
          in -> new Entry(Absence.read(in), in.flag(), in.instant()));

  public static final MapSchema<String, Entry> MAP =
      MapSchema.of("absences", Sync.BACKGROUND, Codec.TEXT, VALUES)
          .expiring((_, value) -> value.written().plus(Replication.LONGEST_ABSENCE));

  /// An absence, and whether it has ended.
  public record Entry(Absence absence, boolean hasEnded, Instant written) {}

  private AbsenceSchema() {}
}
