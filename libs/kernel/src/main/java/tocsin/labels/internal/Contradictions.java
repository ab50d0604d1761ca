package tocsin.labels.internal;

import tocsin.labels.MatchType;
import tocsin.labels.Matcher;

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
        return matchers.stream()
                .collect(
                        Collectors.groupingBy(
                                Matcher::name, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .filter(same -> same.size() > 1 && same.size() <= MAX_MATCHERS_OF_A_LABEL)
                .filter(same -> same.stream().anyMatch(one -> isExcluded(one, same)))
                .findFirst()
                .map(same ->
                        "The silence will mute nothing, because no alert can match "
                                + same.stream()
                                        .map(Matcher::toString)
                                        .collect(Collectors.joining(" and "))
                                + ". To match either of two values, use one matcher with"
                                + " =~\"a|b\".");
    }

    private static boolean isExcluded(Matcher one, List<Matcher> all) {
        Set<String> values = one.onlyValues();
        if (values.isEmpty()) {
            return one.type() == MatchType.MATCHES
                    && all.stream()
                            .anyMatch(other ->
                                    other.type() == MatchType.NOT_MATCHES
                                            && other.value().equals(one.value()));
        }
        double steps =
                values.stream()
                        .flatMapToDouble(value ->
                                all.stream().mapToDouble(each -> (double) each.mostSteps(value)))
                        .sum();
        return steps <= MAX_STEPS_OF_A_LABEL
                && values.stream()
                        .noneMatch(value -> all.stream().allMatch(each -> each.matches(value)));
    }
}
