package tocsin.jepsen.release.surface;

import io.airlift.compress.v3.snappy.SnappyJavaCompressor;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.stream.Stream;

/// Remote write and remote read requests, encoded without the code under test.
final class RemoteMessages {
  private RemoteMessages() {}

  /// The gauge `load`, with an exemplar and metadata, and the native histogram `latency`.
  static byte[] write(Instant time) {
    long millis = time.toEpochMilli();
    byte[] sample = message(2, real(1, 1), integer(2, millis));
    byte[] exemplar = message(3, label("trace_id", "a"), real(2, 1), integer(3, millis));
    byte[] histogram =
        message(
            4,
            integer(1, 1),
            real(3, 1),
            message(11, integer(2, 1)),
            message(12, varint(2)),
            integer(15, millis));
    return compress(
        concat(
            message(1, label("__name__", "load"), sample, exemplar),
            message(1, label("__name__", "latency"), histogram),
            message(3, integer(1, 2), text(2, "load"), text(4, "Load."))));
  }

  /// An `up` of the source `site="eu"`, and one that belongs to no source.
  static byte[] scrapes(Instant time) {
    byte[] up = concat(label("__name__", "up"), label("job", "node"));
    byte[] sample = message(2, real(1, 1), integer(2, time.toEpochMilli()));
    return compress(concat(message(1, up, label("site", "eu"), sample), message(1, up, sample)));
  }

  static byte[] read(Instant end) {
    return compress(
        message(
            1, integer(2, end.toEpochMilli()), message(3, text(2, "__name__"), text(3, "load"))));
  }

  private static byte[] label(String name, String value) {
    return message(1, text(1, name), text(2, value));
  }

  private static byte[] text(int field, String value) {
    return message(field, value.getBytes(StandardCharsets.UTF_8));
  }

  private static byte[] integer(int field, long value) {
    return concat(varint(field * 8L), varint(value));
  }

  private static byte[] real(int field, double value) {
    return concat(
        varint(field * 8L + 1),
        ByteBuffer.allocate(8).order(ByteOrder.LITTLE_ENDIAN).putDouble(value).array());
  }

  private static byte[] message(int field, byte[]... parts) {
    byte[] body = concat(parts);
    return concat(varint(field * 8L + 2), varint(body.length), body);
  }

  private static byte[] varint(long value) {
    return value < 128
        ? new byte[] {(byte) value}
        : concat(new byte[] {(byte) (value | 128)}, varint(value >>> 7));
  }

  private static byte[] concat(byte[]... parts) {
    var all = new ByteArrayOutputStream();
    Stream.of(parts).forEach(all::writeBytes);
    return all.toByteArray();
  }

  private static byte[] compress(byte[] plain) {
    var snappy = new SnappyJavaCompressor();
    var packed = new byte[snappy.maxCompressedLength(plain.length)];
    return Arrays.copyOf(packed, snappy.compress(plain, 0, plain.length, packed, 0, packed.length));
  }
}
