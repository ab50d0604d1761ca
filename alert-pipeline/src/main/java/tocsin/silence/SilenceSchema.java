package tocsin.silence;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;
import tocsin.replica.MapSchema.Trait;
import tocsin.replica.Replication;
import tocsin.replica.Versioned;

/// The replicated map `silences`. The newest write wins, but an early expiry beats a concurrent
/// extension: an extra page is better than an alert that stays muted unnoticed.
public final class SilenceSchema {
  private static final Codec<Silence> VALUES =
      Codec.of(1, SilenceSchema::write, SilenceSchema::read);

  private SilenceSchema() {}

  /// Keeps silences for `retention` after they end, and at least long enough that a returning
  /// member cannot revive an expired one.
  public static MapSchema<String, Silence> of(Duration retention) {
    Duration kept = Collections.max(List.of(retention, Replication.LONGEST_ABSENCE));
    return MapSchema.of("silences", Sync.AWAITED, Codec.TEXT, VALUES)
        .expiring((_, silence) -> silence.endsAt().plus(kept))
        .merging(SilenceSchema::merge)
        .with(Trait.REFUSED_WITHOUT_DISK);
  }

  /// The encoded size in bytes.
  static int size(Silence silence) {
    return VALUES.encode(silence).length;
  }

  private static void write(FieldWriter out, Silence silence) {
    MatcherCodec.write(out.text(silence.id()), silence.matchers());
    out.instant(silence.startsAt()).instant(silence.endsAt()).instant(silence.updatedAt());
    out.text(silence.createdBy()).text(silence.comment());
    out.texts(silence.annotations()).flag(silence.expired());
  }

  private static Silence read(FieldReader in) {
    return new Silence(
        in.text(),
        MatcherCodec.read(in),
        in.instant(),
        in.instant(),
        in.instant(),
        in.text(),
        in.text(),
        in.texts(),
        in.flag());
  }

  private static Versioned<Silence> merge(Versioned<Silence> a, Versioned<Silence> b) {
    Versioned<Silence> newest = Versioned.newest(a, b, VALUES);
    if (!a.value().expired() && !b.value().expired()) {
      return newest;
    }
    Instant end = earliestEnd(a.value(), b.value());
    return new Versioned<>(newest.value().endedAt(end), newest.stamp());
  }

  /// The earliest end among the silences that were expired early; at least one was.
  private static Instant earliestEnd(Silence a, Silence b) {
    if (!a.expired()) {
      return b.endsAt();
    }
    return b.expired() && b.endsAt().isBefore(a.endsAt()) ? b.endsAt() : a.endsAt();
  }
}
