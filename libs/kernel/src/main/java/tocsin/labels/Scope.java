package tocsin.labels;

import com.google.re2j.Pattern;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The alerts and series of one or more teams: those whose label has one of these values.
///
/// @param values the teams' names, sorted
public record Scope(String label, List<String> values) {
  /// Sorts the values.
  ///
  /// @throws IllegalArgumentException if the label is invalid, or a value or all are missing
  public Scope {
    checkLabel(label);
    if (values.isEmpty() || values.contains("")) {
      throw new IllegalArgumentException("a scope needs values, and none may be empty");
    }
    values = values.stream().distinct().sorted().toList();
  }

  /// The scope of one team.
  public static Scope of(String label, String value) {
    return new Scope(label, List.of(value));
  }

  /// Returns a label that scopes can use. PromQL drops or rewrites the others.
  ///
  /// @throws IllegalArgumentException if they cannot
  public static String checkLabel(String label) {
    if (!LabelNames.isLegacy(label)
        || label.startsWith("__")
        || Set.of(Labels.ALERT_NAME, "alertstate", "le").contains(label)) {
      throw new IllegalArgumentException(Quoting.quote(label) + " cannot be the label of a scope");
    }
    return label;
  }

  /// Whether an alert or series is in this scope.
  public boolean contains(Labels labels) {
    return values.contains(labels.get(label));
  }

  /// Whether everything in another scope is in this one.
  public boolean includes(Scope other) {
    return label.equals(other.label) && values.containsAll(other.values);
  }

  /// The scope of the teams of both.
  ///
  /// @throws IllegalArgumentException if their labels differ
  public Scope union(Scope other) {
    if (!label.equals(other.label)) {
      throw new IllegalArgumentException("scopes with different labels cannot be combined");
    }
    return new Scope(label, Stream.concat(values.stream(), other.values.stream()).toList());
  }

  /// The team, if there is just one.
  public Optional<String> onlyValue() {
    return values.size() == 1 ? Optional.of(values.getFirst()) : Optional.empty();
  }

  /// The team, if there is just one and `teamLabel` is the label that names it.
  public Optional<String> team(String teamLabel) {
    return label.equals(teamLabel) ? onlyValue() : Optional.empty();
  }

  /// Matches exactly what is in this scope, in Alertmanager and in PromQL.
  public Matcher matcher() {
    return values.size() == 1
        ? Matcher.equal(label, values.getFirst())
        : Matcher.of(
            MatchType.MATCHES,
            label,
            values.stream().map(Pattern::quote).collect(Collectors.joining("|")));
  }

  /// Whether the matchers together can match nothing outside this scope.
  public boolean confines(Collection<Matcher> matchers) {
    Matcher own = matcher();
    return matchers.stream()
        .filter(each -> each.name().equals(label))
        .anyMatch(each ->
            each.equals(own)
                || (!each.onlyValues().isEmpty() && values.containsAll(each.onlyValues())));
  }

  /// The matchers, with [#matcher] added unless they are confined already.
  public List<Matcher> confine(List<Matcher> matchers) {
    return confines(matchers)
        ? matchers
        : Stream.concat(matchers.stream(), Stream.of(matcher())).toList();
  }

  /// The labels of a posted alert or series, with the scope's label set if it was missing.
  ///
  /// @throws IllegalArgumentException if they name another team, or none of several
  public Labels admit(Labels labels) {
    if (contains(labels)) {
      return labels;
    }
    if (labels.has(label)) {
      throw new IllegalArgumentException(
          "%s=%s is outside the scope %s".formatted(label, Quoting.quote(labels.get(label)), this));
    }
    return labels.with(
        label,
        onlyValue()
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "the label %s is required, because the scope %s has several values"
                        .formatted(label, this))));
  }

  /// As a matcher: `namespace="shop"`.
  @Override
  public String toString() {
    return matcher().toString();
  }
}
