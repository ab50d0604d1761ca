package tocsin.server.explain.path;

import static java.util.stream.Collectors.joining;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;

/// Short forms of labels, matchers and lists for a sentence.
public final class ShortForms {
  private static final int MAX_LISTED = 3;
  private static final int MAX_CHARS = 160;
  private static final Pattern QUERY_LINK =
      Pattern.compile("https?://(?:[^/?#]*@)?([^/?#@]+)/[^@?]*(?:graph|query|vmalert)");

  private ShortForms() {}

  /// Raises the first letter of a clause.
  public static String sentence(String clause) {
    return Character.toUpperCase(clause.charAt(0)) + clause.substring(1);
  }

  /// The first few items, and the number of the others.
  public static String some(Collection<String> items) {
    return items.stream().limit(MAX_LISTED).collect(joining(", "))
        + (items.size() > MAX_LISTED ? " and " + (items.size() - MAX_LISTED) + " more" : "");
  }

  /// The start of a long text.
  public static String cut(String text) {
    return text.codePointCount(0, text.length()) <= MAX_CHARS
        ? text
        : text.substring(0, text.offsetByCodePoints(0, MAX_CHARS)) + "…";
  }

  /// A label with its value, or that it is missing.
  public static String label(Labels labels, String name) {
    return labels.has(name)
        ? cut(Matcher.equal(name, labels.get(name)).toString())
        : "no label " + name;
  }

  /// The names of the labels whose values differ, sorted.
  public static List<String> differing(Labels one, Labels other) {
    return Stream.concat(one.toMap().keySet().stream(), other.toMap().keySet().stream())
        .filter(name -> !one.get(name).equals(other.get(name)))
        .distinct()
        .sorted()
        .toList();
  }

  static String matchers(List<Matcher> matchers) {
    return "{" + cut(matchers.stream().map(Matcher::toString).collect(joining(", "))) + "}";
  }

  /// An alert's name and its other labels.
  public static String alert(Labels alert) {
    Labels rest = alert.without(Set.of(Labels.ALERT_NAME));
    return cut(alert.get(Labels.ALERT_NAME) + (rest.isEmpty() ? "" : rest.toString()));
  }

  /// The host and port of the rule engine that an alert's generator URL names, without any login.
  public static Optional<String> generator(Alert alert) {
    var link = QUERY_LINK.matcher(cut(alert.generatorUrl()));
    return link.lookingAt() ? Optional.of(link.group(1)) : Optional.empty();
  }
}
