package tocsin.template;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Map;
import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleUnaryOperator;
import java.util.function.LongBinaryOperator;
import java.util.regex.Pattern;
import tocsin.gotemplate.Humanize;
import tocsin.gotemplate.value.Format;
import tocsin.gotemplate.value.FunctionException;
import tocsin.gotemplate.value.GoFunction;
import tocsin.gotemplate.value.GoType;
import tocsin.gotemplate.value.Kind;
import tocsin.gotemplate.value.Times;
import tocsin.gotemplate.value.Value;

/// Arithmetic and number formatting for notifications. Arguments may be strings, as labels are.
final class NumberFunctions {
  private static final GoType ANY = GoType.ANY;
  private static final Pattern INTEGER = Pattern.compile("[-+]?\\d{1,19}");
  private static final int MAX_PLACES = 300;

  private NumberFunctions() {}

  static Map<String, GoFunction> all() {
    return Map.ofEntries(
        Map.entry("add", fold(Math::addExact, Double::sum)),
        Map.entry("sub", fold(Math::subtractExact, (a, b) -> a - b)),
        Map.entry("mul", fold(Math::multiplyExact, (a, b) -> a * b)),
        Map.entry("min", fold(Math::min, Math::min)),
        Map.entry("max", fold(Math::max, Math::max)),
        Map.entry("div", GoFunction.of(NumberFunctions::divide, ANY, ANY)),
        Map.entry("mod", GoFunction.of(NumberFunctions::remainder, ANY, ANY)),
        Map.entry("abs", GoFunction.of(args -> abs(args[0]), ANY)),
        Map.entry("round", GoFunction.of(NumberFunctions::round, GoType.INT, ANY)),
        Map.entry("ceil", toInteger(Math::ceil)),
        Map.entry("floor", toInteger(Math::floor)),
        Map.entry("toInt", toInteger(number -> number)),
        Map.entry("toFloat", GoFunction.of(args -> Value.of(Humanize.number(args[0])), ANY)),
        Map.entry("humanize", formatter(Humanize::metric)),
        Map.entry("humanize1024", formatter(Humanize::binary)),
        Map.entry("humanizePercentage", formatter(Humanize::percentage)),
        Map.entry("humanizeTimestamp", formatter(Humanize::timestamp)));
  }

  private interface Formatter {
    String format(double number) throws FunctionException;
  }

  private static GoFunction formatter(Formatter formatter) {
    return GoFunction.of(args -> Value.of(formatter.format(Humanize.number(args[0]))), ANY);
  }

  /// Converts an argument to an `int` if it is written as one and fits, otherwise to a `float64`.
  private static Value number(Value value) throws FunctionException {
    if (value instanceof Value.Int(long number, GoType type)
        && type != Times.DURATION
        && (number >= 0 || type.kind() == Kind.INT)) {
      return Value.of(number);
    }
    if (value instanceof Value.Str(String text, _)
        && INTEGER.matcher(text).matches()
        && new BigInteger(text).bitLength() < Long.SIZE) {
      return Value.of(Long.parseLong(text));
    }
    return Value.of(Humanize.number(value));
  }

  private static GoFunction fold(LongBinaryOperator exact, DoubleBinaryOperator floating) {
    return GoFunction.variadic(
        args -> {
          Value result = args[0];
          for (int i = 1; i < args.length; i++) {
            result = combine(result, args[i], exact, floating);
          }
          return result;
        },
        ANY,
        ANY,
        ANY);
  }

  private static Value combine(
      Value left, Value right, LongBinaryOperator exact, DoubleBinaryOperator floating)
      throws FunctionException {
    if (number(left) instanceof Value.Int(long a, _)
        && number(right) instanceof Value.Int(long b, _)) {
      try {
        return Value.of(exact.applyAsLong(a, b));
      } catch (ArithmeticException _) {
        throw new FunctionException("integer overflow; convert an argument with toFloat");
      }
    }
    return Value.of(floating.applyAsDouble(Humanize.number(left), Humanize.number(right)));
  }

  private static Value abs(Value value) throws FunctionException {
    return combine(value, value, (a, _) -> Math.absExact(a), (a, _) -> Math.abs(a));
  }

  private static Value divide(Value[] args) throws FunctionException {
    return Value.of(Humanize.number(args[0]) / Humanize.number(divisor(args[1])));
  }

  private static Value remainder(Value[] args) throws FunctionException {
    return combine(args[0], divisor(args[1]), (a, b) -> a % b, (a, b) -> a % b);
  }

  private static Value divisor(Value value) throws FunctionException {
    if (Humanize.number(value) == 0) {
      throw new FunctionException("division by zero");
    }
    return value;
  }

  private static Value round(Value[] args) throws FunctionException {
    long places = ((Value.Int) args[0]).value();
    if (places < -MAX_PLACES || places > MAX_PLACES) {
      throw new FunctionException(
          "decimal places must be between -" + MAX_PLACES + " and " + MAX_PLACES);
    }
    double number = Humanize.number(args[1]);
    return Value.of(
        Double.isFinite(number)
            ? BigDecimal.valueOf(number).setScale((int) places, RoundingMode.HALF_UP).doubleValue()
            : number);
  }

  private static GoFunction toInteger(DoubleUnaryOperator rounding) {
    return GoFunction.of(
        args -> {
          Value value = number(args[0]);
          if (!(value instanceof Value.Real(double number))) {
            return value;
          }
          if (Double.isNaN(number) || Math.abs(number) >= 0x1p63) {
            throw new FunctionException(Format.shown(value) + " does not fit in an integer");
          }
          return Value.of((long) rounding.applyAsDouble(number));
        },
        ANY);
  }
}
