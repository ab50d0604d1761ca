package tocsin.history;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import tocsin.replica.FieldWriter;

/// Iterates over framed records: a length, a CRC-32C and the bytes of [EventCodec]. It reads fields
/// in place, so that indexing and filtering create no objects. Accessors throw
/// [IllegalArgumentException] on a malformed record.
final class Records {
  static final int HEADER = 8;
  private static final Event.Kind[] KINDS = Event.Kind.values();
  private static final byte[][] WORDS =
      Stream.of(KINDS)
          .map(kind -> kind.word().getBytes(StandardCharsets.UTF_8))
          .toArray(byte[][]::new);

  private final byte[] bytes;
  private final ByteBuffer view;
  private final int limit;
  private int start;
  private int end;
  private int position;
  private long millis;
  private Event.Kind kind = Event.Kind.RECEIVED;
  private int alertsAt;
  private int alertCount;

  Records(byte[] bytes, int limit) {
    this.bytes = bytes;
    this.view = ByteBuffer.wrap(bytes);
    this.limit = limit;
  }

  static void frame(FieldWriter record, ByteArrayOutputStream into) {
    int length = record.length();
    into.writeBytes(
        ByteBuffer.allocate(HEADER)
            .putInt(length)
            .putInt(checksum(record.array(), 0, length))
            .array());
    into.write(record.array(), 0, length);
  }

  private static int checksum(byte[] bytes, int from, int length) {
    var crc = new CRC32C();
    crc.update(bytes, from, length);
    return (int) crc.getValue();
  }

  /// Moves to the next record, and returns whether it is whole.
  boolean next() {
    int length = limit - end < HEADER ? 0 : view.getInt(end);
    if (length < 1 || length > limit - end - HEADER) {
      return false;
    }
    start = end;
    end += HEADER + length;
    return true;
  }

  boolean hasValidChecksum() {
    return checksum(bytes, start + HEADER, size() - HEADER) == view.getInt(start + Integer.BYTES);
  }

  int offset() {
    return start;
  }

  int size() {
    return end - start;
  }

  byte[] content() {
    return Arrays.copyOfRange(bytes, start + HEADER, end);
  }

  /// Reads the time and kind. Call it before the accessors below.
  void parse() {
    position = start + HEADER;
    if (number() > EventCodec.VERSION) {
      throw new IllegalArgumentException("unknown version");
    }
    long seconds = number();
    millis = ((seconds >>> 1) ^ -(seconds & 1)) * 1_000 + number() / 1_000_000;
    kind = readKind();
    alertCount = count(Long.BYTES);
    alertsAt = position;
  }

  private Event.Kind readKind() {
    int from = skipText();
    for (int i = 0; i < WORDS.length; i++) {
      byte[] word = WORDS[i];
      if (word.length == position - from
          && word[0] == bytes[from]
          && Arrays.equals(word, 0, word.length, bytes, from, position)) {
        return KINDS[i];
      }
    }
    throw new IllegalArgumentException("unknown event kind");
  }

  long millis() {
    return millis;
  }

  Event.Kind kind() {
    return kind;
  }

  Event event() {
    return EventCodec.decode(content(), kind);
  }

  /// Tests the bits of each fingerprint until one passes.
  boolean anyAlert(LongPredicate test) {
    for (int i = 0; i < alertCount; i++) {
      if (test.test(view.getLong(alertsAt + i * Long.BYTES))) {
        return true;
      }
    }
    return false;
  }

  /// Tests the [#labelKey] of each label, and then the [#receiverKey], until one passes.
  boolean anyKey(LongPredicate test) {
    position = alertsAt + alertCount * Long.BYTES;
    for (int left = count(2); left > 0; left--) {
      int from = position;
      skipText();
      skipText();
      if (test.test(checksum(bytes, from, position - from))) {
        return true;
      }
    }
    skipText(); // the group key
    int from = skipText();
    return test.test(receiverKey(bytes, from, position));
  }

  static long labelKey(String name, String value) {
    FieldWriter pair = new FieldWriter(0).text(name).text(value);
    return checksum(pair.array(), 1, pair.length() - 1);
  }

  /// A hash that a receiver shares with its integrations.
  static long receiverKey(String receiver) {
    byte[] text = receiver.getBytes(StandardCharsets.UTF_8);
    return receiverKey(text, 0, text.length);
  }

  private static long receiverKey(byte[] text, int from, int to) {
    int slash = from;
    while (slash < to && text[slash] != '/') {
      slash++;
    }
    return checksum(text, from, slash - from);
  }

  /// Returns the offset of the text's first byte.
  private int skipText() {
    int length = count(1);
    position += length;
    return position - length;
  }

  private int count(int elementBytes) {
    long count = number();
    if (count < 0 || count > end || count * elementBytes > end - position) {
      throw new IllegalArgumentException("a field is longer than its record");
    }
    return (int) count;
  }

  private long number() {
    long value = 0;
    for (int shift = 0; position < end; shift += 7) {
      byte part = bytes[position++];
      value |= (long) (part & 0x7f) << shift;
      if (part >= 0) {
        return value;
      }
    }
    throw new IllegalArgumentException("the record ends early");
  }
}
