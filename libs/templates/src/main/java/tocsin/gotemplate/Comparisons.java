package tocsin.gotemplate;

import java.util.List;
import java.util.Set;
import tocsin.gotemplate.value.Bytes;
import tocsin.gotemplate.value.Format;
import tocsin.gotemplate.value.FunctionException;
import tocsin.gotemplate.value.Kind;
import tocsin.gotemplate.value.Value;

/// The comparison functions. Scalars must be of the same kind, but signed and unsigned integers
/// mix.
final class Comparisons {
  private static final String INCOMPATIBLE = "incompatible types for comparison";
  private static final Set<Kind> SCALARS =
      Set.of(Kind.BOOL, Kind.INT, Kind.UINT, Kind.FLOAT, Kind.COMPLEX, Kind.STRING);

  private record Pair(Value left, Value right) {}

  private Comparisons() {}

  /// Whether the first argument equals any of the others.
  static boolean equal(Value[] args) throws FunctionException {
    if (args.length < 2) {
      throw new FunctionException("missing argument for comparison");
    }
    boolean found = false;
    for (int i = 1; i < args.length && !found; i++) {
      found = equal(Value.unbox(args[0]), Value.unbox(args[i]));
    }
    return found;
  }

  private static boolean equal(Value left, Value right) throws FunctionException {
    return switch (new Pair(left, right)) {
      case Pair(Value.Str a, Value.Str b) -> a.value().equals(b.value());
      case Pair(Value.Int a, Value.Int b) -> order(a, b) == 0;
      case Pair(Value.Real a, Value.Real b) -> a.value() == b.value();
      case Pair(Value.Complex a, Value.Complex b) -> a.re() == b.re() && a.im() == b.im();
      case Pair(Value.Bool a, Value.Bool b) -> a.equals(b);
      default -> {
        checkComparable(left, right);
        yield left.equals(right);
      }
    };
  }

  private static void checkComparable(Value a, Value b) throws FunctionException {
    if (a instanceof Value.Nothing || b instanceof Value.Nothing) {
      return;
    }
    if (isScalar(a) || isScalar(b)) {
      throw new FunctionException(INCOMPATIBLE);
    }
    if (a.type().kind() != b.type().kind()) {
      throw new FunctionException(
          Format.sprintf("non-comparable types %s: %[1]T, %T: ", List.of(a, b)) + Format.shown(b));
    }
    if (!b.type().isComparable()) {
      throw new FunctionException(Format.sprintf("non-comparable type %s: %T", List.of(a, b)));
    }
  }

  static boolean less(Value[] args) throws FunctionException {
    return switch (new Pair(Value.unbox(args[0]), Value.unbox(args[1]))) {
      case Pair(Value.Str a, Value.Str b) -> Bytes.compare(a.value(), b.value()) < 0;
      case Pair(Value.Int a, Value.Int b) -> order(a, b) < 0;
      case Pair(Value.Real a, Value.Real b) -> a.value() < b.value();
      case Pair(Value a, Value b) -> {
        boolean mixed = isScalar(a) && isScalar(b) && a.type().kind() != b.type().kind();
        throw new FunctionException(mixed ? INCOMPATIBLE : "invalid type for comparison");
      }
    };
  }

  static boolean lessOrEqual(Value[] args) throws FunctionException {
    return less(args) || equal(args);
  }

  private static boolean isScalar(Value value) {
    return SCALARS.contains(value.type().kind());
  }

  private static int order(Value.Int a, Value.Int b) {
    int byRange = Boolean.compare(exceedsLong(a), exceedsLong(b));
    return byRange != 0 ? byRange : Long.compare(a.value(), b.value());
  }

  private static boolean exceedsLong(Value.Int number) {
    return number.value() < 0 && number.type().kind() == Kind.UINT;
  }
}
