package tocsin.replica;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.labels.TextPool;

/// Reads what [FieldWriter] wrote. Lengths are checked before anything is allocated. Invalid input
/// causes an `IllegalArgumentException`.
public final class FieldReader {
  private final byte[] bytes;
  private final int version;
  private int next;

  /// Begins to read a value of a version not above `newest`.
  ///
  /// @throws NewerVersionException if the version is higher
  public FieldReader(byte[] bytes, int newest) {
    this.bytes = bytes;
    this.version = take();
    if (version > newest) {
      throw new NewerVersionException("version", version, newest);
    }
  }

  /// The version that the value was written in.
  public int version() {
    return version;
  }

  /// A number, as `FieldWriter.number` wrote it.
  public long number() {
    long value = 0;
    for (int shift = 0; shift < 64; shift += 7) {
      int part = take();
      value |= (long) (part & 0x7f) << shift;
      if (part < 0x80) {
        return value;
      }
    }
    throw new IllegalArgumentException("a number of more than ten bytes at " + next);
  }

  /// A number of either sign.
  public long signed() {
    long value = number();
    return (value >>> 1) ^ -(value & 1);
  }

  /// Eight bytes.
  public long fixed() {
    long value = 0;
    for (int i = 0; i < 8; i++) {
      value = value << 8 | take();
    }
    return value;
  }

  /// A boolean.
  public boolean flag() {
    return switch (take()) {
      case 0 -> false;
      case 1 -> true;
      default -> throw new IllegalArgumentException("invalid boolean at " + (next - 1));
    };
  }

  /// How many elements follow, each of at least `smallest` bytes.
  public int count(int smallest) {
    long count = number();
    if (count < 0 || count > (bytes.length - next) / Math.max(1, smallest)) {
      throw new IllegalArgumentException(
          count + " elements claimed with " + (bytes.length - next) + " bytes left");
    }
    return (int) count;
  }

  /// A string.
  public String text() {
    int size = count(1);
    String text =
        isAscii(size) ? new String(bytes, next, size, StandardCharsets.ISO_8859_1) : decoded(size);
    next += size;
    return text;
  }

  /// A string, interned in the pool.
  public String text(TextPool pool) {
    int size = count(1);
    String text = isAscii(size) ? pool.ofAscii(bytes, next, next + size) : pool.of(decoded(size));
    next += size;
    return text;
  }

  private boolean isAscii(int size) {
    for (int i = next; i < next + size; i++) {
      if (bytes[i] < 0) {
        return false;
      }
    }
    return true;
  }

  private String decoded(int size) {
    try {
      return StandardCharsets.UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(bytes, next, size))
          .toString();
    } catch (CharacterCodingException e) {
      throw new IllegalArgumentException("invalid UTF-8 at " + next, e);
    }
  }

  /// A label set or string map, with its strings interned in the pool.
  public Labels labels(TextPool pool) {
    int count = count(2);
    String[] pairs = new String[2 * count];
    boolean sorted = true;
    for (int i = 0; i < pairs.length; i += 2) {
      pairs[i] = text(pool);
      pairs[i + 1] = text(pool);
      sorted &= !pairs[i + 1].isEmpty();
      sorted &= i == 0 || Labels.BYTE_ORDER.compare(pairs[i - 2], pairs[i]) < 0;
    }
    if (sorted) {
      return Labels.ofSorted(pairs);
    }
    var builder = new LabelsBuilder();
    for (int i = 0; i < pairs.length; i += 2) {
      builder.set(pairs[i], pairs[i + 1]);
    }
    return builder.build();
  }

  /// Length-prefixed bytes.
  public byte[] block() {
    int size = count(1);
    byte[] value = java.util.Arrays.copyOfRange(bytes, next, next + size);
    next += size;
    return value;
  }

  /// An instant.
  public Instant instant() {
    long second = signed();
    long nano = number();
    try {
      return Instant.ofEpochSecond(second, nano);
    } catch (DateTimeException | ArithmeticException e) {
      throw new IllegalArgumentException("invalid time: " + second + " s " + nano + " ns", e);
    }
  }

  /// A string map.
  public Map<String, String> texts() {
    return map(this::text, this::text);
  }

  public Fingerprint fingerprint() {
    return new Fingerprint(fixed());
  }

  public Set<Fingerprint> fingerprints() {
    return Set.copyOf(list(this::fingerprint));
  }

  /// A count, and as many elements.
  public <T> List<T> list(Supplier<T> element) {
    var elements = new ArrayList<T>();
    for (int left = count(1); left > 0; left--) {
      elements.add(element.get());
    }
    return List.copyOf(elements);
  }

  /// A count, and as many keys, each with its value.
  public <K, V> Map<K, V> map(Supplier<K> key, Supplier<V> value) {
    var entries = new HashMap<K, V>();
    for (int left = count(2); left > 0; left--) {
      entries.put(key.get(), value.get());
    }
    return Map.copyOf(entries);
  }

  /// A flag, and a value if it is set.
  public <T> Optional<T> optional(Supplier<T> value) {
    return flag() ? Optional.of(value.get()) : Optional.empty();
  }

  /// The choice whose place in a list is the next number.
  public <T> T oneOf(List<T> choices) {
    long place = number();
    if (place < 0 || place >= choices.size()) {
      throw new IllegalArgumentException("expected one of " + choices + ", got number " + place);
    }
    return choices.get((int) place);
  }

  /// Ignores the bytes that are left.
  public void skipRest() {
    next = bytes.length;
  }

  /// Whether any bytes are left.
  public boolean hasMore() {
    return next < bytes.length;
  }

  /// Checks that all bytes were read.
  public void end() {
    if (next != bytes.length) {
      throw new IllegalArgumentException((bytes.length - next) + " bytes too many");
    }
  }

  private int take() {
    if (next >= bytes.length) {
      throw new IllegalArgumentException("the value ends early, at " + bytes.length);
    }
    return bytes[next++] & 0xff;
  }
}
