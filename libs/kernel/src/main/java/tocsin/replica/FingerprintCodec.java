package tocsin.replica;

import tocsin.labels.Fingerprint;

/// Encodes the key of a map that has one entry for each alert.
public final class FingerprintCodec implements Codec<Fingerprint> {
  private static final int VERSION = 1;

  @Override
  public byte[] encode(Fingerprint alert) {
    return new FieldWriter(VERSION).fixed(alert.bits()).bytes();
  }

  @Override
  public Fingerprint decode(byte[] bytes) {
    var fields = new FieldReader(bytes, VERSION);
    var alert = new Fingerprint(fields.fixed());
    fields.end();
    return alert;
  }
}
