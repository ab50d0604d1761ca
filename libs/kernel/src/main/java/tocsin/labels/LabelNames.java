package tocsin.labels;

/// Validates label and metric names.
///
/// Prometheus 3 accepts any non-empty UTF-8 string. Legacy names are those that need no quotes.
public final class LabelNames {
  private LabelNames() {}

  /// Whether a name is `[a-zA-Z_][a-zA-Z0-9_]*`.
  public static boolean isLegacy(String name) {
    return matches(name, false);
  }

  /// Whether a metric's name is `[a-zA-Z_:][a-zA-Z0-9_:]*`.
  public static boolean isLegacyMetric(String name) {
    return matches(name, true);
  }

  /// Whether a name is acceptable under UTF-8 naming: not empty, and no lone surrogate.
  public static boolean isUtf8(String name) {
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      if (Character.isSurrogate(c)) {
        boolean isPair =
            Character.isHighSurrogate(c)
                && i + 1 < name.length()
                && Character.isLowSurrogate(name.charAt(i + 1));
        if (!isPair) {
          return false;
        }
        i++;
      }
    }
    return !name.isEmpty();
  }

  private static boolean matches(String name, boolean colons) {
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      boolean letter =
          (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' || (colons && c == ':');
      boolean digit = c >= '0' && c <= '9';
      if (!letter && !(digit && i > 0)) {
        return false;
      }
    }
    return !name.isEmpty();
  }
}
