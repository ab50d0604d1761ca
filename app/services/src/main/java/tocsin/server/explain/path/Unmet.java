package tocsin.server.explain.path;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;

/// A condition that did not hold.
///
/// @param isSlight whether it looks like an oversight, as opposed to a choice
record Unmet(String text, boolean isSlight) {
  private static final int MAX_ALTERNATIVES = 50;
  private static final Pattern SYNTAX = Pattern.compile("\\.[*+]|[*^$()\\\\\"']");

  /// A longer match is left untried, as it is for silences.
  private static final long MAX_STEPS = 1L << 25;

  /// The matchers that some labels do not satisfy.
  static List<Matcher> failing(List<Matcher> matchers, Labels labels) {
    return matchers.stream()
        .filter(each -> isTooCostly(each, labels) || !each.matches(labels))
        .toList();
  }

  /// Whether a matcher selects one alert name, so that other alerts are plainly not meant.
  static boolean namesOneAlert(Matcher matcher) {
    return matcher.name().equals(Labels.ALERT_NAME) && matcher.type() == MatchType.EQUAL;
  }

  /// Whether some matchers single out an alert, by its name or its instance.
  static boolean singleOut(List<Matcher> matchers, Labels alert) {
    return matchers.stream()
        .filter(each -> each.name().equals(Labels.ALERT_NAME) || each.name().equals("instance"))
        .anyMatch(each -> !isTooCostly(each, alert) && each.matches(alert) && !each.matches(""));
  }

  private static boolean isTooCostly(Matcher matcher, Labels labels) {
    return matcher.maxSteps(labels.get(matcher.name())) > MAX_STEPS;
  }

  /// Says how the explained alert fails a matcher.
  static Unmet of(Matcher failed, TracedAlert alert) {
    String name = failed.name();
    Unmet unmet = of(failed, alert.labels(), "the alert");
    return !alert.labels().has(name) && alert.annotations().has(name)
        ? new Unmet(unmet.text + " (only an annotation of that name)", true)
        : unmet;
  }

  /// Says how some labels fail a matcher.
  ///
  /// @param holder what has the labels
  static Unmet of(Matcher failed, Labels labels, String holder) {
    Optional<String> hint = hint(failed, labels);
    return new Unmet(
        "it needs %s and %s has %s%s"
            .formatted(
                ShortForms.cut(failed.toString()),
                holder,
                ShortForms.label(labels, failed.name()),
                hint.filter(text -> !text.isEmpty()).map(text -> " (" + text + ")").orElse("")),
        hint.isPresent());
  }

  /// Present for a slight difference, and blank if that is plain to see.
  private static Optional<String> hint(Matcher failed, Labels labels) {
    if (isTooCostly(failed, labels)) {
      return Optional.of("matching would take too long");
    }
    if (failed.type() == MatchType.NOT_EQUAL || failed.type() == MatchType.NOT_MATCHES) {
      return Optional.empty();
    }
    if (!labels.has(failed.name())) {
      return elsewhere(failed, labels);
    }
    String actual = labels.get(failed.name());
    if (failed.value().equals("'" + actual + "'")) {
      return Optional.of("single quotes are part of the value");
    }
    List<String> wanted =
        Stream.of(failed.value().split("[|,]", MAX_ALTERNATIVES))
            .map(each -> SYNTAX.matcher(each).replaceAll(""))
            .filter(each -> !each.isBlank())
            .toList();
    boolean isPart = wanted.stream().anyMatch(each -> actual.contains(each.strip()));
    if (!isPart && wanted.stream().anyMatch(actual::equalsIgnoreCase)) {
      return Optional.of("the case differs");
    }
    if (isPart && failed.type() == MatchType.MATCHES) {
      return Optional.of("a regular expression must match the whole value");
    }
    if (isPart && !wanted.equals(List.of(failed.value()))) {
      return Optional.of("= compares plain text; a regular expression needs =~");
    }
    return wanted.stream().anyMatch(each -> SimilarNames.areAlike(each, actual))
        ? Optional.of("")
        : elsewhere(failed, labels);
  }

  /// Finds the wanted value under another label.
  private static Optional<String> elsewhere(Matcher failed, Labels labels) {
    return labels.toMap().keySet().stream()
        .sorted()
        .filter(name ->
            failed.onlyValues().contains(labels.get(name))
                || (failed.onlyValues().isEmpty()
                    && !labels.has(failed.name())
                    && SimilarNames.areAlike(name, failed.name())))
        .filter(name -> !labels.has(failed.name()) || SimilarNames.areAlike(name, failed.name()))
        .findFirst()
        .map(name -> "but " + ShortForms.label(labels, name));
  }
}
