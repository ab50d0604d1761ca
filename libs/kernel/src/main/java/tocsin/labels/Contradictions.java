package tocsin.labels;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Finds matchers of one label that no value satisfies together. It misses those that only an
/// analysis of regular expressions would find, and those that are expensive to check.
public final class Contradictions {
  private static final int MAX_MATCHERS_OF_A_LABEL = 20;
  private static final long MAX_STEPS_OF_A_LABEL = 100_000;

  private Contradictions() {}

  /// The warning for a silence with these matchers, if they contradict each other.
  public static Optional<String> warning(List<Matcher> matchers) {
    return find(matchers)
        .map(same ->
            "The silence will mute nothing, because no alert can match "
                + join(same)
                + ". To match either of two values, use one matcher with"
                + " =~\"a|b\".");
  }

  /// The matchers as a phrase: `a="1" and a="2"`.
  public static String join(List<Matcher> matchers) {
    return matchers.stream().map(Matcher::toString).collect(Collectors.joining(" and "));
  }

  /// The matchers of the first label that no value satisfies.
  public static Optional<List<Matcher>> find(List<Matcher> matchers) {
    return matchers.stream()
        .collect(Collectors.groupingBy(Matcher::name, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .filter(same -> same.size() > 1 && same.size() <= MAX_MATCHERS_OF_A_LABEL)
        .filter(same -> same.stream().anyMatch(one -> isExcluded(one, same)))
        .findFirst();
  }

  private static boolean isExcluded(Matcher one, List<Matcher> all) {
    Set<String> values = one.onlyValues();
    if (values.isEmpty()) {
      return one.type() == MatchType.MATCHES
          && all.stream().anyMatch(other -> excludesAllOf(other, one));
    }
    double steps =
        values.stream()
            .flatMapToDouble(
                value -> all.stream().mapToDouble(each -> (double) each.maxSteps(value)))
            .sum();
    return steps <= MAX_STEPS_OF_A_LABEL
        && values.stream().noneMatch(value -> all.stream().allMatch(each -> each.matches(value)));
  }

  private static boolean excludesAllOf(Matcher other, Matcher regex) {
    if (other.type() != MatchType.NOT_MATCHES) {
      return false;
    }
    RegexShape excluded = other.shape();
    return other.value().equals(regex.value())
        || (excluded.rest() == RegexShape.Rest.ANYTHING
            && regex.shape().prefix().startsWith(excluded.prefix()));
  }
}
