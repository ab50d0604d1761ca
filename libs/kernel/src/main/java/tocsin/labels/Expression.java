package tocsin.labels;

import com.google.re2j.Pattern;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// An anchored regular expression. Literal alternatives and prefixes are compared directly, because
/// matching dominates the cost of silences.
///
/// @param pattern null for a list of literals, which may be very long
record Expression(RegexShape shape, @Nullable Pattern pattern) {
  /// @param opening the prefix that anchors the expression
  /// @throws com.google.re2j.PatternSyntaxException if it is invalid
  static Expression of(String opening, String value) {
    RegexShape shape = RegexShape.of(value);
    return new Expression(
        shape, shape.words() == null ? Patterns.compile(opening + value + ")$") : null);
  }

  /// The matching values if the expression is a list of literals; otherwise empty.
  Set<String> literals() {
    Set<String> words = shape.words();
    return words == null ? Set.of() : words;
  }

  boolean matches(String value) {
    return pattern == null
        ? literals().contains(value)
        : value.startsWith(shape.prefix()) && pattern.matches(value);
  }

  long maxSteps(String value) {
    return pattern != null && value.startsWith(shape.prefix())
        ? (long) pattern.programSize() * value.length()
        : 0;
  }
}
