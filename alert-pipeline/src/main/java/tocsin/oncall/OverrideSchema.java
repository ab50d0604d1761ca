package tocsin.oncall;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;

/// The replicated map `on-call-overrides`, by ID. An entry changes only when it is deleted, so the
/// last write wins.
public final class OverrideSchema
    implements MapSchema<String, ShiftOverride>, Codec<ShiftOverride> {
  private static final int VERSION = 1;

  /// Past shifts are shown for this long, and a member may be absent for much less.
  private static final Duration RETENTION = Duration.ofDays(35);

  @Override
  public String name() {
    return "on-call-overrides";
  }

  @Override
  public Codec<String> keys() {
    return Codec.TEXT;
  }

  @Override
  public Codec<ShiftOverride> values() {
    return this;
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  @Override
  public boolean isRefusedWithoutDisk() {
    return true;
  }

  @Override
  public boolean isReadAfterWrite() {
    return true;
  }

  @Override
  public Instant expiresAt(String id, ShiftOverride value) {
    return value.deletedAt().orElse(value.endsAt()).plus(RETENTION);
  }

  @Override
  public byte[] encode(ShiftOverride value) {
    FieldWriter out =
        new FieldWriter(VERSION)
            .text(value.id())
            .text(value.schedule())
            .text(value.add().orElse(""))
            .text(value.remove().orElse(""))
            .instant(value.startsAt())
            .instant(value.endsAt())
            .text(value.comment())
            .text(value.createdBy())
            .instant(value.createdAt())
            .flag(value.deletedAt().isPresent());
    value.deletedAt().ifPresent(out::instant);
    return out.bytes();
  }

  @Override
  public ShiftOverride decode(byte[] bytes) {
    var in = new FieldReader(bytes, VERSION);
    var value =
        new ShiftOverride(
            in.text(),
            in.text(),
            person(in),
            person(in),
            in.instant(),
            in.instant(),
            in.text(),
            in.text(),
            in.instant(),
            in.flag() ? Optional.of(in.instant()) : Optional.empty());
    in.end();
    return value;
  }

  private static Optional<String> person(FieldReader in) {
    return Optional.of(in.text()).filter(name -> !name.isEmpty());
  }
}
