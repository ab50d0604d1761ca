package tocsin.testkit;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Random inputs for one case of a [Seeded] test. Values are biased towards edge cases: the ends of
/// a range, zero, their neighbours, and empty collections. Every eighth seed gives only edge cases,
/// so that they also occur in combination.
public final class Draw {
  private static final List<Integer> EDGE_CHARACTERS =
      "\0\t\n\r \"\\<=?\u007f\u0080\u07ff\u0800\u2028\ud7ff\ue000\uffff\ud800\udc00\udbff\udfff"
          .codePoints()
          .boxed()
          .toList();

  /// The last code points that UTF-8 encodes in one to four bytes.
  private static final List<Integer> LAST_CHARACTERS = List.of(0x7f, 0x7ff, 0xffff, 0x10ffff);

  private final SplittableRandom random;
  private final boolean onlyEdges;

  Draw(long seed) {
    random = new SplittableRandom(seed);
    onlyEdges = seed % 8 == 0;
  }

  /// The underlying source, for uniform values.
  public RandomGenerator random() {
    return random;
  }

  private boolean edge() {
    return onlyEdges || random.nextInt(10) == 0;
  }

  /// A number from `min` to `max` inclusive. Every order of magnitude occurs.
  public long longBetween(long min, long max) {
    if (edge()) {
      long edge = oneOf(List.of(min, min + 1, -2L, -1L, 0L, 1L, 2L, max - 1, max));
      return Math.clamp(edge, min, max);
    }
    long any = random.nextLong();
    long span = max - min + 1;
    long uniform = span == 0 ? any : min + Long.remainderUnsigned(any, span);
    int bits = Long.SIZE - Long.numberOfLeadingZeros((max - min) | 1);
    long smaller = uniform >> random.nextInt(bits);
    return random.nextBoolean() && smaller >= min && smaller <= max ? smaller : uniform;
  }

  /// Any `long`.
  public long anyLong() {
    return longBetween(Long.MIN_VALUE, Long.MAX_VALUE);
  }

  /// A number from `min` to `max` inclusive.
  public int intBetween(int min, int max) {
    return (int) longBetween(min, max);
  }

  /// A number from `min` to `max` inclusive. Half are multiples of 0.01, so that ties occur.
  public double doubleBetween(double min, double max) {
    if (edge()) {
      return Math.clamp(oneOf(List.of(min, -1.0, -0.01, 0.0, 0.01, 1.0, max)), min, max);
    }
    double value = random.nextDouble(min, max);
    return random.nextBoolean() ? value : Math.clamp(Math.rint(value * 100) / 100, min, max);
  }

  /// Well-formed Unicode text of at most `maxCodePoints`.
  public String text(int maxCodePoints) {
    int last = oneOf(LAST_CHARACTERS);
    var text = new StringBuilder();
    for (int left = intBetween(0, maxCodePoints); left > 0; left--) {
      int c = edge() ? oneOf(EDGE_CHARACTERS) : random.nextInt(last + 1);
      text.appendCodePoint(Character.getType(c) == Character.SURROGATE ? 0xfffd : c);
    }
    return text.toString();
  }

  /// One of the choices.
  public <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /// A value, or nothing in a quarter of the cases.
  public <T> Optional<T> optional(Supplier<T> value) {
    return random.nextInt(4) == 0 ? Optional.empty() : Optional.of(value.get());
  }

  /// A list of `minSize` to `maxSize` elements.
  public <T> List<T> list(int minSize, int maxSize, Supplier<T> element) {
    return Stream.generate(element).limit(intBetween(minSize, maxSize)).toList();
  }
}
