package tocsin.labels;

import com.google.re2j.PatternSyntaxException;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A condition on a label's value. A missing label counts as empty. Regular expressions are
/// anchored, use RE2 syntax and run in linear time.
public final class Matcher {
  private final MatchType type;
  private final String name;
  private final String value;
  private final @Nullable Expression expression;

  private Matcher(MatchType type, String name, String value, @Nullable Expression expression) {
    this.type = type;
    this.name = name;
    this.value = value;
    this.expression = expression;
  }

  /// Creates an Alertmanager matcher, in which `.` does not match a line break.
  ///
  /// @throws IllegalArgumentException if the expression is invalid
  public static Matcher of(MatchType type, String name, String value) {
    return compile(type, name, value, "^(?:");
  }

  /// Creates a PromQL matcher, in which `.` matches a line break.
  ///
  /// @throws IllegalArgumentException if the expression is invalid
  public static Matcher promql(MatchType type, String name, String value) {
    return compile(type, name, value, "^(?s:");
  }

  /// The matcher `name="value"`.
  public static Matcher equal(String name, String value) {
    return of(MatchType.EQUAL, name, value);
  }

  private static Matcher compile(MatchType type, String name, String value, String opening) {
    boolean regex = type == MatchType.MATCHES || type == MatchType.NOT_MATCHES;
    try {
      return new Matcher(type, name, value, regex ? Expression.of(opening, value) : null);
    } catch (PatternSyntaxException e) {
      throw new IllegalArgumentException(
          "error parsing regexp: " + e.getDescription() + ": `" + e.getPattern() + "`", e);
    }
  }

  /// How the value is compared.
  public MatchType type() {
    return type;
  }

  /// The label name.
  public String name() {
    return name;
  }

  /// The literal value or the regular expression.
  public String value() {
    return value;
  }

  /// Whether a value matches. Pass the empty string for a missing label. An expression that
  /// overflows the stack matches nothing, even when negated, so that such a silence cannot suppress
  /// a page.
  public boolean matches(String actual) {
    return switch (type) {
      case EQUAL -> value.equals(actual);
      case NOT_EQUAL -> !value.equals(actual);
      case MATCHES, NOT_MATCHES -> {
        try {
          boolean found = Objects.requireNonNull(expression).matches(actual);
          yield found == (type == MatchType.MATCHES);
        } catch (StackOverflowError e) {
          yield false;
        }
      }
    };
  }

  /// Whether a label set matches.
  public boolean matches(Labels labels) {
    return matches(labels.get(name));
  }

  /// An upper bound on the work of [#matches(String)]: states times characters, or zero if no
  /// automaton runs.
  public long maxSteps(String actual) {
    return expression == null ? 0 : expression.maxSteps(actual);
  }

  /// The literals or prefix of the expression. A plain value is one literal.
  public RegexShape shape() {
    return expression == null
        ? new RegexShape(Set.of(value), "", RegexShape.Rest.EXPRESSION)
        : expression.shape();
  }

  /// The matching values if they are a known finite set; otherwise empty.
  public Set<String> onlyValues() {
    return switch (type) {
      case EQUAL -> Set.of(value);
      case MATCHES -> Objects.requireNonNull(expression).literals();
      case NOT_EQUAL, NOT_MATCHES -> Set.of();
    };
  }

  /// Whether all matchers match.
  public static boolean all(Iterable<Matcher> matchers, Labels labels) {
    for (Matcher matcher : matchers) {
      if (!matcher.matches(labels)) {
        return false;
      }
    }
    return true;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Matcher matcher
        && type == matcher.type
        && name.equals(matcher.name)
        && value.equals(matcher.value);
  }

  @Override
  public int hashCode() {
    return Objects.hash(type, name, value);
  }

  /// As written in a matcher list: `job=~"node|api"`.
  @Override
  public String toString() {
    String left = LabelNames.isLegacy(name) ? name : Quoting.quote(name);
    return left + type.operator() + Quoting.quote(value);
  }
}
