package tocsin.server.migration;

import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.stream.Stream;
import tocsin.storage.codec.ProtoOut;

/// Writes the format that [SnapshotMessage] reads.
final class SnapshotWriter {
  /// Alertmanager does not start if a file has a later time.
  private static final Instant LATEST = Instant.parse("9999-12-31T23:59:59.999999999Z");

  private SnapshotWriter() {}

  static ProtoOut message() {
    return new ProtoOut(64);
  }

  static ProtoOut time(Instant at) {
    Instant valid = at.isAfter(LATEST) ? LATEST : at;
    return message().varint(1, valid.getEpochSecond()).varint(2, valid.getNano());
  }

  /// A file of records. Each follows its length, like a nested message without its one-byte tag.
  static byte[] file(Stream<ProtoOut> records) {
    var file = new ByteArrayOutputStream();
    records.forEachOrdered(record -> {
      byte[] tagged = message().message(1, record).toBytes();
      file.write(tagged, 1, tagged.length - 1);
    });
    return file.toByteArray();
  }
}
