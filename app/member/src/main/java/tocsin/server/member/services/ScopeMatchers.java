package tocsin.server.member.services;

import java.util.List;
import java.util.Optional;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;

/// Relates the matchers of a silence or route to a scope.
public final class ScopeMatchers {
  private ScopeMatchers() {}

  /// Whether the matchers belong to the scope. Contradictory ones, such as `namespace="shop"` with
  /// `namespace="cart"`, match nothing outside either team's scope, but belong to neither.
  public static boolean areOwn(Scope scope, List<Matcher> matchers) {
    return scope.confines(matchers) && !teams(scope, matchers).isEmpty();
  }

  /// The teams of a scope whose alerts the matchers can match.
  static List<String> teams(Scope scope, List<Matcher> matchers) {
    return scope.values().stream()
        .filter(team ->
            matchers.stream()
                .allMatch(each -> !each.name().equals(scope.label()) || each.matches(team)))
        .toList();
  }

  /// Why a caller with a scope cannot silence with these matchers, if so. The scope's matcher must
  /// not turn a list that is invalid without it into a silence of the whole team.
  static Optional<String> problem(Scope scope, List<Matcher> matchers) {
    if (matchers.stream().allMatch(ScopeMatchers::matchesEmpty)) {
      return Optional.of("at least one matcher must not match the empty string");
    }
    return teams(scope, matchers).isEmpty()
        ? Optional.of("the matchers select nothing in the scope " + scope)
        : Optional.empty();
  }

  private static boolean matchesEmpty(Matcher matcher) {
    return (matcher.type() == MatchType.EQUAL || matcher.type() == MatchType.MATCHES)
        && matcher.matches("");
  }
}
