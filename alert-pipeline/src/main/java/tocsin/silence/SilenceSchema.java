package tocsin.silence;

import java.time.Duration;
import java.time.Instant;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.Replication;
import tocsin.replica.Versioned;

/// The replicated map `silences`. The newest write wins, but an early expiry beats a concurrent
/// extension: an extra page is better than an alert that stays muted unnoticed.
public final class SilenceSchema implements MapSchema<String, Silence> {
  private static final int VERSION = 1;

  private final Duration retention;

  /// Keeps silences for `retention` after they end, and at least long enough that a returning
  /// member cannot revive an expired one.
  public SilenceSchema(Duration retention) {
    this.retention =
        retention.compareTo(Replication.LONGEST_ABSENCE) > 0
            ? retention
            : Replication.LONGEST_ABSENCE;
  }

  @Override
  public String name() {
    return "silences";
  }

  @Override
  public Codec<String> keys() {
    return Codec.TEXT;
  }

  @Override
  public Codec<Silence> values() {
    return new Values();
  }

  @Override
  public Instant expiresAt(String key, Silence value) {
    return value.endsAt().plus(retention);
  }

  @Override
  public boolean isRefusedWithoutDisk() {
    return true;
  }

  @Override
  public Versioned<Silence> merge(Versioned<Silence> a, Versioned<Silence> b) {
    Versioned<Silence> newest = MapSchema.super.merge(a, b);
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

  /// The encoded size in bytes.
  static int size(Silence silence) {
    return new Values().encode(silence).length;
  }

  private static final class Values implements Codec<Silence> {
    @Override
    public byte[] encode(Silence silence) {
      var fields = new FieldWriter(VERSION).text(silence.id());
      MatcherCodec.write(fields, silence.matchers());
      return fields
          .instant(silence.startsAt())
          .instant(silence.endsAt())
          .instant(silence.updatedAt())
          .text(silence.createdBy())
          .text(silence.comment())
          .texts(silence.annotations())
          .flag(silence.expired())
          .bytes();
    }

    @Override
    public Silence decode(byte[] bytes) {
      var fields = new FieldReader(bytes, VERSION);
      var silence =
          new Silence(
              fields.text(),
              MatcherCodec.read(fields),
              fields.instant(),
              fields.instant(),
              fields.instant(),
              fields.text(),
              fields.text(),
              fields.texts(),
              fields.flag());
      fields.end();
      return silence;
    }
  }
}
