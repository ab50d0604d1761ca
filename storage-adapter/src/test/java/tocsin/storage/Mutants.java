package tocsin.storage;

import java.io.IOException;
import java.util.Arrays;
import java.util.Random;

/// Mutates valid input for fuzzing decoders: truncation, bit flips, large values and splicing.
/// `-Dtocsin.fuzz=N` sets the number of mutants, and `-Dtocsin.fuzz.seed=N` the seed.
public final class Mutants {
  private static final int COUNT = Integer.getInteger("tocsin.fuzz", 3_000);
  private static final byte[][] LARGE = {
    {-1, -1, -1, -1, 7}, {-1, -1, -1, -1, -1, -1, -1, -1, -1, 1}, {-128, -128, -128, -128, 8}
  };

  private Mutants() {}

  /// The decoder under test.
  @FunctionalInterface
  public interface Reader {
    void read(byte[] bytes) throws IOException;
  }

  /// Decodes each mutant, and fails on any exception other than `IOException`.
  ///
  /// @return the number rejected
  public static int refused(byte[] good, Reader reader) {
    var random = new Random(Long.getLong("tocsin.fuzz.seed", 7));
    int refused = 0;
    for (int i = 0; i < COUNT; i++) {
      byte[] bad = one(good, random);
      try {
        reader.read(bad);
      } catch (IOException _) {
        refused++;
      } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
        throw new AssertionError("after " + i + ": " + Arrays.toString(bad), e);
      }
    }
    return refused;
  }

  private static byte[] one(byte[] good, Random random) {
    byte[] bad = good.clone();
    for (int changes = 1 + random.nextInt(3); changes > 0 && bad.length > 0; changes--) {
      int at = random.nextInt(bad.length);
      switch (random.nextInt(5)) {
        case 0 -> bad = Arrays.copyOf(bad, at);
        case 1 -> bad[at] = (byte) random.nextInt();
        case 2 -> bad = with(bad, at, LARGE[random.nextInt(LARGE.length)]);
        case 3 -> {
          int from = random.nextInt(good.length);
          int to = Math.min(good.length, from + 1 + random.nextInt(16));
          bad = with(bad, at, Arrays.copyOfRange(good, from, to));
        }
        default -> bad[at] ^= (byte) (1 << random.nextInt(8));
      }
    }
    return bad;
  }

  private static byte[] with(byte[] bytes, int at, byte[] more) {
    byte[] longer = Arrays.copyOf(bytes, bytes.length + more.length);
    System.arraycopy(bytes, at, longer, at + more.length, bytes.length - at);
    System.arraycopy(more, 0, longer, at, more.length);
    return longer;
  }
}
