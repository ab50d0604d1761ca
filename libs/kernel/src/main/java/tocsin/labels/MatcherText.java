package tocsin.labels;

import java.util.Comparator;
import java.util.List;

/// Formats matchers exactly as Alertmanager does. Group keys contain this text, and integrations
/// deduplicate by them.
public final class MatcherText {
  /// The order of matchers in a route key: by name, value and operator.
  public static final Comparator<Matcher> ORDER =
      Comparator.comparing(Matcher::name, Labels.BYTE_ORDER)
          .thenComparing(Matcher::value, Labels.BYTE_ORDER)
          .thenComparing(Matcher::type);

  private MatcherText() {}

  /// A list of matchers between braces: `{team="a",severity=~"x|y"}`.
  public static String of(List<Matcher> matchers) {
    var text = new StringBuilder("{");
    for (Matcher matcher : matchers) {
      text.append(text.length() > 1 ? "," : "").append(of(matcher));
    }
    return text.append('}').toString();
  }

  /// Formats one matcher. If the name needs quotes, the value uses all of Go's escapes; otherwise
  /// only the three classic ones.
  public static String of(Matcher matcher) {
    String operator = matcher.type().operator();
    if (matcher.name().codePoints().anyMatch(MatcherText::isReserved)) {
      return Quoting.quote(matcher.name()) + operator + Quoting.quote(matcher.value());
    }
    String value = matcher.value().replace("\\", "\\\\").replace("\n", "\\n").replace("\"", "\\\"");
    return matcher.name() + operator + '"' + value + '"';
  }

  private static boolean isReserved(int c) {
    return "{}!=~,\\\"'`".indexOf(c) >= 0
        || Character.isWhitespace(c)
        || Character.isSpaceChar(c)
        || c == 0x85;
  }
}
