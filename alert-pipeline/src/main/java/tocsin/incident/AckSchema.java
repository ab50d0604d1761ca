package tocsin.incident;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import tocsin.labels.Fingerprint;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.FingerprintCodec;
import tocsin.replica.MapSchema;
import tocsin.replica.Versioned;

/// The replicated map `acks`. The newest occurrence wins, then the highest turn, then the
/// withdrawal, regardless of clocks. An extra page is better than an alert that is wrongly thought
/// to be handled.
public final class AckSchema implements MapSchema<Fingerprint, Acknowledgement> {
  private static final int VERSION = 1;

  private static final Comparator<Acknowledgement> ORDER =
      Comparator.comparing(Acknowledgement::episode)
          .thenComparingInt(Acknowledgement::turn)
          .thenComparing(Acknowledgement::withdrawn);

  private final Duration retention;

  /// A schema that keeps acknowledgements for `retention` after their end.
  public AckSchema(Duration retention) {
    this.retention = retention;
  }

  @Override
  public String name() {
    return "acks";
  }

  @Override
  public Codec<Fingerprint> keys() {
    return new FingerprintCodec();
  }

  @Override
  public Codec<Acknowledgement> values() {
    return new Values();
  }

  @Override
  public Instant expiresAt(Fingerprint alert, Acknowledgement value) {
    return value.until().plus(retention);
  }

  @Override
  public boolean isRefusedWithoutDisk() {
    return true;
  }

  @Override
  public Versioned<Acknowledgement> merge(
      Versioned<Acknowledgement> a, Versioned<Acknowledgement> b) {
    int order = ORDER.compare(a.value(), b.value());
    if (order == 0) {
      return MapSchema.super.merge(a, b);
    }
    return order > 0 ? a : b;
  }

  private static final class Values implements Codec<Acknowledgement> {
    @Override
    public byte[] encode(Acknowledgement value) {
      return new FieldWriter(VERSION)
          .instant(value.episode())
          .number(value.turn())
          .text(value.by())
          .text(value.comment())
          .instant(value.at())
          .instant(value.until())
          .flag(value.withdrawn())
          .bytes();
    }

    @Override
    public Acknowledgement decode(byte[] bytes) {
      var fields = new FieldReader(bytes, VERSION);
      var value =
          new Acknowledgement(
              fields.instant(),
              (int) fields.number(),
              fields.text(),
              fields.text(),
              fields.instant(),
              fields.instant(),
              fields.flag());
      fields.end();
      return value;
    }
  }
}
