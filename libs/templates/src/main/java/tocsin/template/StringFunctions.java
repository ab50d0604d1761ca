package tocsin.template;

import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import tocsin.gotemplate.Limits;
import tocsin.gotemplate.TextFunctions;
import tocsin.gotemplate.value.FunctionException;
import tocsin.gotemplate.value.GoFunction;
import tocsin.gotemplate.value.GoType;
import tocsin.gotemplate.value.Value;

/// String functions for notifications. The subject is the last argument, so that it can be piped
/// in.
final class StringFunctions {
  private static final GoType STRING = GoType.STRING;
  private static final GoType INT = GoType.INT;
  private static final int MAX_CHARS = Limits.DEFAULT.outputChars();
  private static final int MAX_PARTS = 100_000;

  private StringFunctions() {}

  static Map<String, GoFunction> all() {
    return Map.ofEntries(
        Map.entry("contains", test(String::contains)),
        Map.entry("hasPrefix", test(String::startsWith)),
        Map.entry("hasSuffix", test(String::endsWith)),
        Map.entry("trimPrefix", edit(StringFunctions::trimPrefix)),
        Map.entry("trimSuffix", edit(StringFunctions::trimSuffix)),
        Map.entry("default", edit((text, fallback) -> text.isEmpty() ? fallback : text)),
        Map.entry("replace", GoFunction.of(StringFunctions::replace, STRING, STRING, STRING)),
        Map.entry("split", GoFunction.of(StringFunctions::split, STRING, STRING)),
        Map.entry("trunc", GoFunction.of(StringFunctions::truncate, INT, STRING)),
        Map.entry("repeat", GoFunction.of(StringFunctions::repeat, INT, STRING)));
  }

  private static String text(Value value) {
    return TextFunctions.text(value);
  }

  private static GoFunction test(BiPredicate<String, String> test) {
    return GoFunction.of(args -> Value.of(test.test(text(args[1]), text(args[0]))), STRING, STRING);
  }

  private static GoFunction edit(BinaryOperator<String> edit) {
    return GoFunction.of(
        args -> Value.of(edit.apply(text(args[1]), text(args[0]))), STRING, STRING);
  }

  private static String trimPrefix(String text, String prefix) {
    return text.startsWith(prefix) ? text.substring(prefix.length()) : text;
  }

  private static String trimSuffix(String text, String suffix) {
    return text.endsWith(suffix) ? text.substring(0, text.length() - suffix.length()) : text;
  }

  private static Value replace(Value[] args) throws FunctionException {
    String old = text(args[0]);
    String replacement = text(args[1]);
    String text = text(args[2]);
    if (old.isEmpty()) {
      return Value.of(text);
    }
    int kept = text.replace(old, "").length();
    int matches = (text.length() - kept) / old.length();
    checkLength(kept + (double) matches * replacement.length());
    return Value.of(text.replace(old, replacement));
  }

  private static Value split(Value[] args) throws FunctionException {
    String separator = text(args[0]);
    String text = text(args[1]);
    List<String> parts =
        separator.isEmpty()
            ? text.codePoints().limit(MAX_PARTS + 1).mapToObj(Character::toString).toList()
            : List.of(text.split(Pattern.quote(separator), MAX_PARTS + 1));
    if (parts.size() > MAX_PARTS) {
      throw new FunctionException("result has more than " + MAX_PARTS + " parts");
    }
    return Value.ofStrings(parts);
  }

  private static Value truncate(Value[] args) {
    String text = text(args[1]);
    int length = text.codePointCount(0, text.length());
    int count = Math.clamp(((Value.Int) args[0]).value(), -length, length);
    return Value.of(
        count < 0
            ? text.substring(text.offsetByCodePoints(text.length(), count))
            : text.substring(0, text.offsetByCodePoints(0, count)));
  }

  private static Value repeat(Value[] args) throws FunctionException {
    int count = Math.clamp(((Value.Int) args[0]).value(), 0, Integer.MAX_VALUE);
    checkLength((double) count * text(args[1]).length());
    return Value.of(text(args[1]).repeat(count));
  }

  private static void checkLength(double length) throws FunctionException {
    if (length > MAX_CHARS) {
      throw new FunctionException("result is longer than " + MAX_CHARS + " characters");
    }
  }
}
