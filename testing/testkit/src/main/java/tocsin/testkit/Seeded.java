package tocsin.testkit;

import java.util.List;
import java.util.function.Function;

/// Checks a property on generated inputs, with the seeds 0, 1, 2 and so on. Every run checks the
/// same cases, and a failure names its seed and input.
public final class Seeded {
  private Seeded() {}

  /// Assertions about an input.
  @FunctionalInterface
  public interface Check<T> {
    /// Throws if the property does not hold.
    void check(T input) throws Exception;
  }

  /// Checks `cases` inputs.
  public static <T> void forAll(int cases, Function<Draw, T> generator, Check<T> property) {
    for (int seed = 0; seed < cases; seed++) {
      forSeed(seed, generator, property);
    }
  }

  /// Checks the input of one seed, such as one that has shown a fault.
  public static <T> void forSeed(int seed, Function<Draw, T> generator, Check<T> property) {
    T input = generator.apply(new Draw(seed));
    try {
      property.check(input);
    } catch (AssertionError | Exception e) {
      throw new AssertionError("seed " + seed + ", input " + input + ": " + e, e);
    }
  }

  /// A generator of lists of `size` independent values.
  public static <T> Function<Draw, List<T>> several(int size, Function<Draw, T> generator) {
    return draw -> draw.list(size, size, () -> generator.apply(draw));
  }
}
