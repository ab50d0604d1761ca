package tocsin.labels;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Interns short strings, such as label names and common values, in a fixed-size table. A string
/// enters the table on its second occurrence, so unique values evict nothing.
///
/// Thread-safe. A race only creates a duplicate string.
public final class TextPool {
  private static final int SLOTS = 1 << 13;
  private static final int LONGEST = 256;
  private static final long SPREAD = 0x9E3779B97F4A7C15L;
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private final @Nullable Known[] known = new Known[SLOTS];

  /// The hashes of recently seen strings, interned or not.
  private final int[] met = new int[SLOTS];

  /// The bytes allow a vectorized comparison.
  private record Known(String text, byte[] ascii) {}

  /// The text of these ASCII bytes.
  public String ofAscii(byte[] bytes, int from, int to) {
    if (to - from > LONGEST) {
      return made(bytes, from, to);
    }
    int hash = hash(bytes, from, to);
    int slot = slot(hash);
    Known there = known[slot];
    if (there != null && Arrays.equals(there.ascii, 0, there.ascii.length, bytes, from, to)) {
      return there.text;
    }
    String made = made(bytes, from, to);
    keep(hash, made, bytes, from, to);
    return made;
  }

  private static String made(byte[] bytes, int from, int to) {
    return new String(bytes, from, to - from, StandardCharsets.ISO_8859_1);
  }

  private void keep(int hash, String text, byte[] bytes, int from, int to) {
    int slot = slot(hash);
    if (met[slot] == hash) {
      known[slot] = new Known(text, Arrays.copyOfRange(bytes, from, to));
    } else {
      met[slot] = hash;
    }
  }

  /// Returns the canonical instance of a string.
  public String of(String text) {
    byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
    if (utf8.length > LONGEST) {
      return text;
    }
    int hash = hash(utf8, 0, utf8.length);
    Known there = known[slot(hash)];
    if (there != null && Arrays.equals(there.ascii, utf8)) {
      return there.text;
    }
    keep(hash, text, utf8, 0, utf8.length);
    return text;
  }

  /// Hashes eight bytes at a time. The last word overlaps the previous one.
  private static int hash(byte[] bytes, int from, int to) {
    long hash = (long) to - from;
    if (to - from < Long.BYTES) {
      for (int i = from; i < to; i++) {
        hash = (hash << Byte.SIZE) ^ bytes[i];
      }
      return (int) mixed(mixed(hash));
    }
    for (int i = from; i < to - Long.BYTES; i += Long.BYTES) {
      hash = mixed(hash ^ (long) LONGS.get(bytes, i));
    }
    return (int) mixed(mixed(hash ^ (long) LONGS.get(bytes, to - Long.BYTES)));
  }

  /// The product's upper half depends on all input bits, so it is folded into the lower half.
  private static long mixed(long bits) {
    long product = bits * SPREAD;
    return product ^ (product >>> 32);
  }

  private static int slot(int hash) {
    return hash & (SLOTS - 1);
  }
}
