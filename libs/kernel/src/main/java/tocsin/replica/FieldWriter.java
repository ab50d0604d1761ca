package tocsin.replica;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;

/// Encodes a replicated value: a version byte, then varints and length-prefixed strings.
/// [FieldReader] decodes it.
public final class FieldWriter {
  private static final int EXPECTED = 96;

  /// The JDK's encoder is faster for longer strings.
  private static final int SHORT = 16;

  /// The size of a typical block's length prefix.
  private static final int USUAL_DIGITS = 2;

  private byte[] bytes;
  private int length;

  /// Begins a value of this version, 0 to 255.
  public FieldWriter(int version) {
    this(version, EXPECTED);
  }

  /// Begins a value of this version, with an initial capacity in bytes.
  public FieldWriter(int version, int expected) {
    bytes = new byte[expected];
    add(version);
  }

  /// Begins another value in the same buffer.
  public FieldWriter restart(int version) {
    length = 0;
    return add(version);
  }

  /// A number that is never, or seldom, negative.
  public FieldWriter number(long value) {
    long rest = value;
    while ((rest & ~0x7fL) != 0) {
      add((int) (rest & 0x7f) | 0x80);
      rest >>>= 7;
    }
    return add((int) rest);
  }

  /// A number of either sign.
  public FieldWriter signed(long value) {
    return number((value << 1) ^ (value >> 63));
  }

  /// Eight bytes, for hashes.
  public FieldWriter fixed(long value) {
    for (int shift = 56; shift >= 0; shift -= 8) {
      add((int) (value >>> shift) & 0xff);
    }
    return this;
  }

  /// A boolean.
  public FieldWriter flag(boolean value) {
    return add(value ? 1 : 0);
  }

  /// A string. Short ASCII strings are copied directly.
  public FieldWriter text(String value) {
    int started = length;
    int size = value.length();
    if (size > SHORT) {
      return block(value.getBytes(StandardCharsets.UTF_8));
    }
    number(size);
    reserve(size);
    for (int i = 0; i < size; i++) {
      char c = value.charAt(i);
      if (c >= 0x80) {
        length = started;
        return block(value.getBytes(StandardCharsets.UTF_8));
      }
      bytes[length + i] = (byte) c;
    }
    length += size;
    return this;
  }

  /// Length-prefixed bytes.
  public FieldWriter block(byte[] value) {
    number(value.length);
    reserve(value.length);
    System.arraycopy(value, 0, bytes, length, value.length);
    length += value.length;
    return this;
  }

  /// Writes a nested value in place, in the format of [#block].
  public FieldWriter inner(int version, Consumer<FieldWriter> content) {
    int started = length;
    reserve(USUAL_DIGITS);
    length += USUAL_DIGITS;
    add(version);
    content.accept(this);
    int size = length - started - USUAL_DIGITS;
    int digits = 1 + (Integer.SIZE - 1 - Integer.numberOfLeadingZeros(size | 1)) / 7;
    reserve(digits);
    System.arraycopy(bytes, started + USUAL_DIGITS, bytes, started + digits, size);
    length = started;
    number(size);
    length += size;
    return this;
  }

  /// An instant, with nanoseconds.
  public FieldWriter instant(Instant value) {
    return signed(value.getEpochSecond()).number(value.getNano());
  }

  /// A string map, sorted so that equal maps give equal bytes.
  public FieldWriter texts(Map<String, String> values) {
    return map(values, (name, value) -> text(name).text(value));
  }

  /// Eight bytes.
  public FieldWriter fingerprint(Fingerprint value) {
    return fixed(value.bits());
  }

  /// A count, and the fingerprints in order.
  public FieldWriter fingerprints(Collection<Fingerprint> values) {
    return list(values.stream().sorted().toList(), this::fingerprint);
  }

  /// A count, and what `fields` writes for each element.
  public <T> FieldWriter list(Collection<T> elements, Consumer<T> fields) {
    number(elements.size());
    elements.forEach(fields);
    return this;
  }

  /// The same for the entries of a map, in the order of their keys.
  public <K extends Comparable<K>, V> FieldWriter map(Map<K, V> entries, BiConsumer<K, V> fields) {
    number(entries.size());
    new TreeMap<>(entries).forEach(fields);
    return this;
  }

  /// A flag, and what `fields` writes for the value if there is one.
  public <T> FieldWriter optional(Optional<T> value, Consumer<T> fields) {
    flag(value.isPresent());
    value.ifPresent(fields);
    return this;
  }

  /// A label set, in the format of a string map.
  public FieldWriter labels(Labels labels) {
    number(labels.size());
    for (int i = 0; i < labels.size(); i++) {
      text(labels.name(i)).text(labels.value(i));
    }
    return this;
  }

  /// Everything written so far.
  public byte[] bytes() {
    return Arrays.copyOf(bytes, length);
  }

  /// The internal buffer, valid up to [#length] and until the next write.
  public byte[] array() {
    return bytes;
  }

  /// How many bytes have been written so far.
  public int length() {
    return length;
  }

  private FieldWriter add(int value) {
    reserve(1);
    bytes[length++] = (byte) value;
    return this;
  }

  private void reserve(int more) {
    if (length + more > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, length + more));
    }
  }
}
