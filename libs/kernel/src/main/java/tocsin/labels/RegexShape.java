package tocsin.labels;

import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tocsin.metering.RequestMemory;

/// The literal parts of a regular expression, which often make running it unnecessary.
///
/// @param words all matching values, if the expression is a list of literals
/// @param prefix the literal prefix of every match
/// @param rest what follows the prefix
public record RegexShape(@Nullable Set<String> words, String prefix, Rest rest) {
  private static final String SPECIAL = "\\.+*?()|[]{}^$";

  /// A string and its entry in a set.
  private static final int WORD_BYTES = 80;

  /// What may follow the prefix.
  public enum Rest {
    /// The expression must be run.
    EXPRESSION,
    /// Anything: `.*`.
    ANYTHING,
    /// At least one character: `.+`.
    SOMETHING
  }

  /// Analyses an expression, which need not be anchored.
  public static RegexShape of(String expression) {
    String inner = withoutGroup(expression);
    Set<String> words = words(inner);
    if (words != null) {
      return new RegexShape(words, "", Rest.EXPRESSION);
    }
    if (!isSequence(inner)) {
      return new RegexShape(null, "", Rest.EXPRESSION);
    }
    var prefix = new StringBuilder();
    int at = literal(inner, 0, prefix);
    String tail = inner.substring(at);
    Rest rest =
        switch (tail) {
          case ".*" -> Rest.ANYTHING;
          case ".+" -> Rest.SOMETHING;
          default -> Rest.EXPRESSION;
        };
    if (mayRepeat(tail) && !prefix.isEmpty()) {
      // The last character is repeated, so it is not part of the prefix.
      int last = prefix.length() - (Character.isLowSurrogate(lastOf(prefix)) ? 2 : 1);
      prefix.setLength(last);
    }
    return new RegexShape(null, prefix.toString(), rest);
  }

  /// Whether the text starts with a repetition. One that follows a flag group applies to the text
  /// before it.
  private static boolean mayRepeat(String tail) {
    boolean repeat = !tail.isEmpty() && "*?{+".indexOf(tail.charAt(0)) >= 0;
    return repeat || (tail.startsWith("(?") && !tail.startsWith("(?:"));
  }

  private static char lastOf(StringBuilder text) {
    return text.charAt(text.length() - 1);
  }

  /// Removes a group that encloses the whole expression.
  private static String withoutGroup(String expression) {
    if (!expression.startsWith("(") || !expression.endsWith(")")) {
      return expression;
    }
    String inner = expression.substring(1, expression.length() - 1);
    inner = inner.startsWith("?:") ? inner.substring(2) : inner;
    boolean plain = inner.indexOf('(') < 0 && inner.indexOf(')') < 0 && !inner.startsWith("?");
    return plain && !inner.endsWith("\\") ? inner : expression;
  }

  private static @Nullable Set<String> words(String expression) {
    var words = new HashSet<String>();
    int at = 0;
    while (true) {
      var word = new StringBuilder();
      at = literal(expression, at, word);
      RequestMemory.charge(WORD_BYTES + 2L * word.length());
      words.add(word.toString());
      if (at == expression.length()) {
        return Collections.unmodifiableSet(words);
      }
      if (expression.charAt(at) != '|') {
        return null;
      }
      at++;
    }
  }

  /// Reads literal and escaped characters, up to the first metacharacter.
  private static int literal(String expression, int from, StringBuilder into) {
    int at = from;
    while (at < expression.length()) {
      char letter = expression.charAt(at);
      if (letter == '\\' && at + 1 < expression.length()) {
        char next = expression.charAt(at + 1);
        if (Character.isLetterOrDigit(next) || next > 0x7f) {
          return at;
        }
        into.append(next);
        at += 2;
      } else if (SPECIAL.indexOf(letter) >= 0) {
        return at;
      } else {
        into.append(letter);
        at++;
      }
    }
    return at;
  }

  /// Whether the expression is a plain concatenation, without top-level alternatives, unbalanced
  /// parentheses or `\Q`.
  private static boolean isSequence(String expression) {
    int depth = 0;
    boolean inClass = false;
    for (int i = 0; i < expression.length(); i++) {
      char letter = expression.charAt(i);
      boolean ends = depth == 0 && !inClass && (letter == '|' || letter == ')');
      // In these classes the first closing bracket is not the end.
      boolean unclearClass =
          letter == '['
              && (inClass || expression.startsWith("[]", i) || expression.startsWith("[^]", i));
      if (ends || unclearClass || expression.startsWith("\\Q", i)) {
        return false;
      }
      switch (letter) {
        case '\\' -> i++;
        case '[' -> inClass = true;
        case ']' -> inClass = false;
        case '(' -> depth += inClass ? 0 : 1;
        case ')' -> depth -= inClass ? 0 : 1;
        default -> {}
      }
    }
    return true;
  }
}
