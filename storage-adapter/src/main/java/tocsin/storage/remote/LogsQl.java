package tocsin.storage.remote;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/// What is known of a LogsQL query from its tokens.
public final class LogsQl {
  private static final String SYMBOLS = "()[]{}|:!";
  private static final Set<String> TIME = Set.of("_time", "\"_time\"", "'_time'", "`_time`");
  private static final Set<String> RECURRING = Set.of("day_range", "week_range");
  private static final Set<String> NEGATIONS = Set.of("!", "-", "not");
  private static final Set<String> OPERATORS = Set.of("and", "or", "filter", "where");

  /// A time filter inside more parentheses than this does not count.
  private static final int MAX_DEPTH = 20;

  private LogsQl() {}

  /// Whether a filter on `_time` limits all lines that a query reads. The server applies the
  /// filters that precede all other pipes while it reads. `day_range` and `week_range` recur, so
  /// they are no limit.
  public static boolean hasTimeFilter(String query) {
    List<List<String>> pipes = split(tokens(query), "|");
    return Stream.concat(
            pipes.stream().limit(1), pipes.stream().skip(1).takeWhile(LogsQl::isFilter))
        .anyMatch(filter -> limitsTime(filter, 0));
  }

  /// Any other pipe starts with its name.
  private static boolean isFilter(List<String> pipe) {
    String first = at(pipe, 0);
    return !first.matches("\\w+")
        || OPERATORS.contains(first)
        || NEGATIONS.contains(first)
        || at(pipe, 1).equals(":");
  }

  private static boolean limitsTime(List<String> filter, int depth) {
    return depth <= MAX_DEPTH
        && split(filter, "or").stream().allMatch(terms -> anyLimitsTime(terms, depth));
  }

  private static boolean anyLimitsTime(List<String> terms, int depth) {
    for (int i = 0; i < terms.size(); i = after(terms, i)) {
      boolean limits =
          terms.get(i).equals("(")
              ? limitsTime(terms.subList(i + 1, Math.max(i + 1, after(terms, i) - 1)), depth + 1)
              : TIME.contains(terms.get(i))
                  && at(terms, i + 1).equals(":")
                  && !RECURRING.contains(at(terms, i + 2).replace("(", ""));
      if (limits && !NEGATIONS.contains(at(terms, i - 1))) {
        return true;
      }
    }
    return false;
  }

  private static String at(List<String> tokens, int index) {
    return index < 0 || index >= tokens.size() ? "" : tokens.get(index).toLowerCase(Locale.ROOT);
  }

  /// Splits at the separators outside brackets.
  private static List<List<String>> split(List<String> tokens, String separator) {
    var parts = new ArrayList<List<String>>();
    int start = 0;
    for (int i = 0; i < tokens.size(); i = after(tokens, i)) {
      if (at(tokens, i).equals(separator)) {
        parts.add(tokens.subList(start, i));
        start = i + 1;
      }
    }
    parts.add(tokens.subList(start, tokens.size()));
    return parts;
  }

  /// The index after a token and all that it encloses. Any bracket closes any other, as in the
  /// range `[1, 2)`.
  private static int after(List<String> tokens, int start) {
    int depth = 0;
    int i = start;
    do {
      String token = tokens.get(i++);
      depth +=
          switch (token.charAt(token.length() - 1)) {
            case '(', '[', '{' -> 1;
            case ')', ']', '}' -> -1;
            default -> 0;
          };
    } while (depth > 0 && i < tokens.size());
    return i;
  }

  /// Words, symbols and quoted texts. The name of a function includes its opening parenthesis.
  private static List<String> tokens(String query) {
    var tokens = new ArrayList<String>();
    int start = 0;
    while (start < query.length()) {
      char first = query.charAt(start);
      int end =
          startsText(first)
              ? afterText(query, start)
              : isInWord(first) ? afterWord(query, start) : start + 1;
      if (first != '#' && !Character.isWhitespace(first)) {
        tokens.add(query.substring(start, end));
      }
      start = end;
    }
    return tokens;
  }

  private static boolean startsText(char character) {
    return "\"'`#".indexOf(character) >= 0;
  }

  private static boolean isInWord(char character) {
    return !startsText(character)
        && !Character.isWhitespace(character)
        && SYMBOLS.indexOf(character) < 0;
  }

  private static int afterWord(String query, int start) {
    int end = start;
    while (end < query.length() && isInWord(query.charAt(end))) {
      end++;
    }
    String word = query.substring(start, end).toLowerCase(Locale.ROOT);
    return query.startsWith("(", end) && !OPERATORS.contains(word) ? end + 1 : end;
  }

  /// The index after a quoted text or a comment.
  private static int afterText(String query, int start) {
    char opening = query.charAt(start);
    char closing = opening == '#' ? '\n' : opening;
    boolean escapes = opening == '"' || opening == '\'';
    int i = start + 1;
    while (i < query.length() && query.charAt(i) != closing) {
      i += escapes && query.charAt(i) == '\\' ? 2 : 1;
    }
    return Math.min(i + 1, query.length());
  }
}
