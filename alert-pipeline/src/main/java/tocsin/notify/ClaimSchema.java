package tocsin.notify;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import tocsin.labels.Fingerprint;
import tocsin.nflog.LogKey;
import tocsin.nflog.LogSchema;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.Versioned;

/// The replicated map `claims`. The lease with the highest version, epoch, holder and stamp wins.
public final class ClaimSchema implements MapSchema<LogKey, Claim> {
  /// Version 1 had no alerts in doubt.
  private static final int VERSION = 2;

  private static final Duration GRACE = Duration.ofHours(1);
  private static final Comparator<Versioned<Claim>> ORDER =
      Comparator.<Versioned<Claim>>comparingLong(entry -> entry.value().version())
          .thenComparingLong(entry -> entry.value().epoch())
          .thenComparing(entry -> entry.value().holder())
          .thenComparing(Versioned::stamp)
          .thenComparing(entry -> entry.value().until());

  @Override
  public String name() {
    return "claims";
  }

  @Override
  public Codec<LogKey> keys() {
    return new LogSchema().keys();
  }

  @Override
  public Codec<Claim> values() {
    return new Values();
  }

  @Override
  public Versioned<Claim> merge(Versioned<Claim> a, Versioned<Claim> b) {
    int order = ORDER.compare(a, b);
    if (order == 0) {
      return MapSchema.super.merge(a, b);
    }
    return order > 0 ? a : b;
  }

  @Override
  public boolean isContended() {
    return true;
  }

  @Override
  public boolean outlastsAbsence() {
    return false;
  }

  @Override
  public Instant expiresAt(LogKey key, Claim value) {
    return value.until().plus(GRACE);
  }

  private static final class Values implements Codec<Claim> {
    @Override
    public byte[] encode(Claim claim) {
      var fields =
          new FieldWriter(VERSION)
              .number(claim.version())
              .number(claim.epoch())
              .text(claim.holder())
              .instant(claim.until())
              .number(claim.inDoubt().size());
      claim.inDoubt().stream().sorted().forEach(id -> fields.fixed(id.bits()));
      return fields.bytes();
    }

    @Override
    public Claim decode(byte[] bytes) {
      var fields = new FieldReader(bytes, VERSION);
      long version = fields.number();
      long epoch = fields.number();
      String holder = fields.text();
      Instant until = fields.instant();
      var inDoubt = new HashSet<Fingerprint>();
      for (int left = fields.version() == 1 ? 0 : fields.count(Long.BYTES); left > 0; left--) {
        inDoubt.add(new Fingerprint(fields.fixed()));
      }
      fields.end();
      return new Claim(version, epoch, holder, until, inDoubt);
    }
  }
}
