package tocsin.problem;

import java.time.Instant;
import tocsin.replica.Codec;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;
import tocsin.replica.MapSchema.Trait;

/// The replicated map `retirements`: by the ID of an [Absence], when a person last said that it is
/// intended. The newest write wins. Only people write entries, so they are few, and are kept.
public final class RetirementSchema {
  private static final Codec<Entry> VALUES =
      Codec.of(
          1,
          (out, value) -> {
            value.absence().write(out);
            out.instant(value.at());
          },
          in -> new Entry(Absence.read(in), in.instant()));

  public static final MapSchema<String, Entry> MAP =
      MapSchema.of("retirements", Sync.BACKGROUND, Codec.TEXT, VALUES)
          .with(Trait.REFUSED_WITHOUT_DISK);

  /// What was retired, and when.
  public record Entry(Absence absence, Instant at) {}

  private RetirementSchema() {}
}
