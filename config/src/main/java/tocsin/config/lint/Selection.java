package tocsin.config.lint;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tocsin.labels.Contradictions;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;

/// The alerts that satisfy a list of matchers, in a form that can be compared with another list.
///
/// @param matchers equivalent to the written ones, without anchors and those that match anything
/// @param values by label, the only values that it can have, where a matcher lists them
record Selection(List<Matcher> matchers, Map<String, Set<String>> values) {
  /// Every alert. Prometheus sends none without a name.
  static final Selection ALERTS =
      of(List.of(Matcher.of(MatchType.NOT_EQUAL, Labels.ALERT_NAME, "")));

  static Selection of(List<Matcher> written) {
    List<Matcher> matchers =
        written.stream()
            .map(Selection::simplified)
            .filter(
                matcher -> !(matcher.type() == MatchType.MATCHES && matcher.value().equals(".*")))
            .toList();
    return ofSimplified(matchers);
  }

  private static Selection ofSimplified(List<Matcher> matchers) {
    var values = new HashMap<String, Set<String>>();
    for (Matcher matcher : matchers) {
      if (!matcher.onlyValues().isEmpty()) {
        values.putIfAbsent(matcher.name(), matcher.onlyValues());
      }
    }
    return new Selection(matchers, values);
  }

  private static Matcher simplified(Matcher matcher) {
    if (matcher.type() == MatchType.EQUAL || matcher.type() == MatchType.NOT_EQUAL) {
      return matcher;
    }
    // `match_re` adds anchors, and the user may have written a second pair.
    String expression = withoutAnchors(withoutAnchors(matcher.value()));
    if (expression.equals(".+")) {
      return Matcher.of(
          matcher.type() == MatchType.MATCHES ? MatchType.NOT_EQUAL : MatchType.EQUAL,
          matcher.name(),
          "");
    }
    try {
      return expression.equals(matcher.value())
          ? matcher
          : Matcher.of(matcher.type(), matcher.name(), expression);
    } catch (IllegalArgumentException _) {
      return matcher; // The anchor was repeated, as in `^*`.
    }
  }

  /// Matchers are anchored anyway. A `^` or `$` that is not at the very end keeps its meaning.
  private static String withoutAnchors(String expression) {
    if (!expression.startsWith("^") || !expression.endsWith("$") || expression.endsWith("\\$")) {
      return expression;
    }
    String inner = expression.substring(1, expression.length() - 1);
    boolean isOneGroup =
        inner.startsWith("(?:")
            && inner.endsWith(")")
            && isBalanced(inner.substring(3, inner.length() - 1));
    return isOneGroup ? inner.substring(3, inner.length() - 1) : inner;
  }

  private static boolean isBalanced(String text) {
    int depth = 0;
    for (int i = 0; i < text.length() && depth >= 0; i++) {
      switch (text.charAt(i)) {
        case '(' -> depth++;
        case ')' -> depth--;
        case '\\', '[' -> {
          return text.indexOf('(') < 0 && text.indexOf(')') < 0;
        }
        default -> {}
      }
    }
    return depth == 0;
  }

  /// The alerts that are in both selections.
  Selection and(Selection other) {
    return ofSimplified(Stream.concat(matchers.stream(), other.matchers.stream()).toList());
  }

  /// The alerts of this selection that fail a matcher of another.
  Selection without(Matcher matcher) {
    MatchType opposite =
        switch (matcher.type()) {
          case EQUAL -> MatchType.NOT_EQUAL;
          case NOT_EQUAL -> MatchType.EQUAL;
          case MATCHES -> MatchType.NOT_MATCHES;
          case NOT_MATCHES -> MatchType.MATCHES;
        };
    return and(ofSimplified(List.of(Matcher.of(opposite, matcher.name(), matcher.value()))));
  }

  /// The matchers that contradict each other, if any are known to.
  Optional<List<Matcher>> contradiction() {
    return Contradictions.find(matchers);
  }

  /// Whether no alert is selected. It is false where that is hard to tell.
  boolean isEmpty() {
    return contradiction().isPresent();
  }
}
