package tocsin.labels;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;

/// Expands references to capture groups, in the syntax of Go's `Regexp.Expand`: `$1`, `${1}`,
/// `$name`, `${name}` and `$$`. A missing group is empty, and a `$` without a name is literal.
public final class GroupTemplate {
  private static final int MAX_DIGITS = 4;

  private GroupTemplate() {}

  /// Expands a template for a successful match.
  public static String expand(String template, Matcher match, Pattern pattern) {
    return expand(template, match, pattern, Integer.MAX_VALUE);
  }

  /// Expands an untrusted template.
  ///
  /// @param longest the maximum length of the result, in characters
  /// @throws IllegalArgumentException if it would be longer
  public static String expand(String template, Matcher match, Pattern pattern, int longest) {
    var out = new StringBuilder();
    int i = 0;
    while (i < template.length()) {
      char c = template.charAt(i);
      if (c != '$' || i + 1 >= template.length()) {
        out.append(c);
        i++;
        continue;
      }
      if (template.charAt(i + 1) == '$') {
        out.append('$');
        i += 2;
        continue;
      }
      boolean braced = template.charAt(i + 1) == '{';
      int start = braced ? i + 2 : i + 1;
      int end = start;
      while (end < template.length() && isWord(template.charAt(end))) {
        end++;
      }
      boolean closed = !braced || (end < template.length() && template.charAt(end) == '}');
      if (end == start || !closed) {
        out.append(c);
        i++;
        continue;
      }
      append(out, group(template.substring(start, end), match, pattern), longest);
      i = braced ? end + 1 : end;
    }
    return append(out, "", longest).toString();
  }

  private static StringBuilder append(StringBuilder out, String text, int longest) {
    if (text.length() > longest - out.length()) {
      throw new IllegalArgumentException("a text of more than " + longest + " characters");
    }
    return out.append(text);
  }

  private static boolean isWord(char c) {
    return c == '_' || Character.isLetterOrDigit(c);
  }

  private static String group(String name, Matcher match, Pattern pattern) {
    String found = null;
    if (name.chars().allMatch(Character::isDigit)
        && name.length() <= MAX_DIGITS
        && (name.length() == 1 || name.charAt(0) != '0')) {
      int number = Integer.parseInt(name);
      found = number <= match.groupCount() ? match.group(number) : null;
    } else {
      // Of several groups with one name, the first that took part in the match counts.
      String candidate = name;
      for (int i = 1; found == null && pattern.namedGroups().containsKey(candidate); i++) {
        found = match.group(candidate);
        candidate = name + RegexRewriter.DUPLICATE + i;
      }
    }
    return found == null ? "" : found;
  }
}
