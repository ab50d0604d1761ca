package tocsin.labels;

/// Natural sort order: runs of digits compare numerically.
public final class NaturalOrder {
  private NaturalOrder() {}

  /// Compares two texts.
  public static int compare(String a, String b) {
    int i = 0;
    int j = 0;
    while (i < a.length() && j < b.length()) {
      if (isDigit(a.charAt(i)) && isDigit(b.charAt(j))) {
        int endA = digits(a, i);
        int endB = digits(b, j);
        int by = number(significant(a, i, endA), significant(b, j, endB));
        if (by != 0) {
          return by;
        }
        i = endA;
        j = endB;
      } else if (a.charAt(i) != b.charAt(j)) {
        return Character.compare(a.charAt(i), b.charAt(j));
      } else {
        i++;
        j++;
      }
    }
    return Integer.compare(a.length() - i, b.length() - j);
  }

  private static boolean isDigit(char c) {
    return c >= '0' && c <= '9';
  }

  private static int digits(String text, int start) {
    int end = start;
    while (end < text.length() && isDigit(text.charAt(end))) {
      end++;
    }
    return end;
  }

  /// A run of digits without its leading zeros.
  private static String significant(String text, int start, int end) {
    int from = start;
    while (from < end && text.charAt(from) == '0') {
      from++;
    }
    return text.substring(from, end);
  }

  private static int number(String left, String right) {
    return left.length() == right.length()
        ? left.compareTo(right)
        : Integer.compare(left.length(), right.length());
  }
}
