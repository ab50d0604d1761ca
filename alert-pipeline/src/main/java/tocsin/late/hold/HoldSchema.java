package tocsin.late.hold;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tocsin.labels.Fingerprint;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.Versioned;

/// The replicated map `alert-holds`. The newest version of the alert wins, and then the last write,
/// because a member without a majority repeats its holds with their old update time.
public final class HoldSchema
    implements MapSchema<Fingerprint, HoldSchema.Hold>, Codec<HoldSchema.Hold> {
  private static final int VERSION = 4;

  /// As far as a rewind reaches.
  private static final Duration RETENTION = Duration.ofHours(4);

  /// An alert that has ended on the samples so far, and whose resolution waits for late ones.
  ///
  /// @param end the end that it would get; empty once it fires again
  /// @param updatedAt the update time of the alert's version that said so
  /// @param gaps the times in which it did not fire, although its receivers may know it as one
  ///   incident; oldest first
  public record Hold(
      Optional<Instant> end, Instant updatedAt, Instant writtenAt, List<Period> gaps) {
    /// Copies the list.
    public Hold {
      gaps = List.copyOf(gaps);
    }
  }

  @Override
  public String name() {
    return "alert-holds";
  }

  @Override
  public Codec<Fingerprint> keys() {
    return new Codec<>() {
      @Override
      public byte[] encode(Fingerprint key) {
        return key.toString().getBytes(StandardCharsets.UTF_8);
      }

      @Override
      public Fingerprint decode(byte[] bytes) {
        return Fingerprint.parse(new String(bytes, StandardCharsets.UTF_8));
      }
    };
  }

  @Override
  public Codec<Hold> values() {
    return this;
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  @Override
  public Versioned<Hold> merge(Versioned<Hold> a, Versioned<Hold> b) {
    int order = a.value().updatedAt().compareTo(b.value().updatedAt());
    if (order == 0) {
      return MapSchema.super.merge(a, b);
    }
    return order > 0 ? a : b;
  }

  @Override
  public Instant expiresAt(Fingerprint key, Hold value) {
    return value.writtenAt().plus(value.gaps().isEmpty() ? Holds.VALIDITY : RETENTION);
  }

  @Override
  public byte[] encode(Hold value) {
    FieldWriter out = new FieldWriter(VERSION).flag(value.end().isPresent());
    value.end().ifPresent(out::instant);
    out.instant(value.updatedAt()).instant(value.writtenAt()).number(value.gaps().size());
    value.gaps().forEach(gap -> out.instant(gap.start()).instant(gap.end()));
    return out.bytes();
  }

  @Override
  public Hold decode(byte[] bytes) {
    var in = new FieldReader(bytes, VERSION);
    Optional<Instant> end = in.flag() ? Optional.of(in.instant()) : Optional.empty();
    Instant updatedAt = in.instant();
    Instant writtenAt = in.instant();
    var gaps = new ArrayList<Period>();
    if (in.version() >= 3) {
      for (int left = in.count(2); left > 0; left--) {
        gaps.add(new Period(in.instant(), in.instant()));
      }
    }
    // Earlier versions end with fields that are no longer used.
    if (in.version() == VERSION) {
      in.end();
    }
    return new Hold(end, updatedAt, writtenAt, gaps);
  }
}
