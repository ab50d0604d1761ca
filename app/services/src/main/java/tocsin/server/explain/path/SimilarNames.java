package tocsin.server.explain.path;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import tocsin.text.Spelling;

/// Suggests names for a mistyped one.
public final class SimilarNames {
  private static final int MAX_SUGGESTIONS = 3;
  private static final int MAX_LENGTH = 200;

  private static final Pattern PORT = Pattern.compile(":\\d+$");

  private SimilarNames() {}

  /// The closest names that contain `typed` or differ from it in about a third of its letters.
  public static List<String> find(String typed, Set<String> known) {
    if (typed.length() > MAX_LENGTH || known.contains(typed)) {
      return List.of();
    }
    String wanted = lower(typed);
    return known.stream()
        .filter(name -> !name.isEmpty() && name.length() <= MAX_LENGTH)
        .map(name -> Map.entry(name, Spelling.distance(wanted, lower(name))))
        .filter(each ->
            each.getValue() <= Math.max(2, wanted.length() / 3)
                || lower(each.getKey()).contains(wanted))
        .sorted(Map.Entry.<String, Integer>comparingByValue().thenComparing(Map.Entry::getKey))
        .limit(MAX_SUGGESTIONS)
        .map(Map.Entry::getKey)
        .toList();
  }

  /// Whether two values probably mean the same: they differ in case, by a slip of the keyboard, in
  /// a port, or by a prefix or suffix. Values with other numbers, such as `db1` and `db2`, do not.
  static boolean areAlike(String one, String other) {
    if (one.length() > MAX_LENGTH || other.length() > MAX_LENGTH) {
      return false;
    }
    String a = lower(PORT.matcher(one.strip()).replaceFirst(""));
    String b = lower(PORT.matcher(other.strip()).replaceFirst(""));
    String shorter = a.length() <= b.length() ? a : b;
    String longer = a.length() <= b.length() ? b : a;
    if (shorter.length() < 2 || a.equals(b)) {
      return a.equals(b);
    }
    return (longer.startsWith(shorter) && !Character.isDigit(longer.charAt(shorter.length())))
        || (longer.endsWith(shorter)
            && !Character.isLetterOrDigit(longer.charAt(longer.length() - shorter.length() - 1)))
        || (shorter.length() > 3 && digits(a).equals(digits(b)) && Spelling.distance(a, b) == 1);
  }

  private static List<Integer> digits(String text) {
    return text.chars().filter(Character::isDigit).boxed().toList();
  }

  private static String lower(String name) {
    return name.toLowerCase(Locale.ROOT);
  }
}
