package tocsin.storage.match;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.labels.RegexShape;

/// A matcher prepared for testing many values. It runs its regular expression only if literals and
/// prefixes do not decide.
public final class ValueTest {
  /// The cost of testing one value, in samples read.
  public static final long WORK = 50;

  private final Matcher matcher;
  private final boolean negative;
  private final boolean regex;
  private final RegexShape shape;
  private final boolean matchesAbsent;

  /// Prepares a matcher.
  public ValueTest(Matcher matcher) {
    this.matcher = matcher;
    negative = matcher.type() == MatchType.NOT_EQUAL || matcher.type() == MatchType.NOT_MATCHES;
    regex = matcher.type() == MatchType.MATCHES || matcher.type() == MatchType.NOT_MATCHES;
    shape = matcher.shape();
    matchesAbsent = matcher.matches("");
  }

  /// Prepares several matchers.
  public static List<ValueTest> of(List<Matcher> matchers) {
    return matchers.stream().map(ValueTest::new).toList();
  }

  /// Whether a label set passes all tests.
  public static boolean pass(List<ValueTest> tests, Labels labels) {
    for (ValueTest test : tests) {
      if (!test.passes(labels.get(test.name()))) {
        return false;
      }
    }
    return true;
  }

  /// The label name.
  public String name() {
    return matcher.name();
  }

  /// Whether it is `!=` or `!~`.
  public boolean isNegative() {
    return negative;
  }

  /// Whether series without the label pass.
  public boolean matchesAbsent() {
    return matchesAbsent;
  }

  /// The literal values that match, ignoring negation; null if they cannot be listed.
  public @Nullable Set<String> words() {
    return shape.words();
  }

  /// Whether every non-empty value matches, ignoring negation.
  public boolean namesEverything() {
    return regex
        && shape.words() == null
        && shape.prefix().isEmpty()
        && shape.rest() != RegexShape.Rest.EXPRESSION;
  }

  /// Whether a value matches, ignoring negation.
  public boolean names(String value) {
    Set<String> words = shape.words();
    if (words != null) {
      return words.contains(value);
    }
    if (!value.startsWith(shape.prefix())) {
      return false;
    }
    return switch (shape.rest()) {
      case ANYTHING -> true;
      case SOMETHING -> value.length() > shape.prefix().length();
      case EXPRESSION -> matcher.matches(value) != negative;
    };
  }

  /// Whether a value matches. A missing label is the empty string.
  public boolean passes(String value) {
    return names(value) != negative;
  }

  @Override
  public String toString() {
    return matcher.toString();
  }
}
