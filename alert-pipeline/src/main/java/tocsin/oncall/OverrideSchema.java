package tocsin.oncall;

import java.time.Duration;
import java.util.Optional;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;
import tocsin.replica.MapSchema.Trait;

/// The replicated map `on-call-overrides`, by ID. An entry changes only when it is deleted, so the
/// last write wins.
public final class OverrideSchema {
  /// Past shifts are shown for this long, and a member may be absent for much less.
  private static final Duration RETENTION = Duration.ofDays(35);

  public static final MapSchema<String, ShiftOverride> MAP =
      MapSchema.of(
              "on-call-overrides",
              Sync.AWAITED,
              Codec.TEXT,
              Codec.of(1, OverrideSchema::write, OverrideSchema::read))
          .expiring((_, value) -> value.deletedAt().orElse(value.endsAt()).plus(RETENTION))
          .with(Trait.REFUSED_WITHOUT_DISK, Trait.READ_AFTER_WRITE);

  private OverrideSchema() {}

  private static void write(FieldWriter out, ShiftOverride value) {
    out.text(value.id()).text(value.schedule());
    out.text(value.add().orElse("")).text(value.remove().orElse(""));
    out.instant(value.startsAt()).instant(value.endsAt()).text(value.comment());
    out.text(value.createdBy())
        .instant(value.createdAt())
        .optional(value.deletedAt(), out::instant);
  }

  private static ShiftOverride read(FieldReader in) {
    return new ShiftOverride(
        in.text(),
        in.text(),
        person(in),
        person(in),
        in.instant(),
        in.instant(),
        in.text(),
        in.text(),
        in.instant(),
        in.optional(in::instant));
  }

  private static Optional<String> person(FieldReader in) {
    return Optional.of(in.text()).filter(name -> !name.isEmpty());
  }
}
