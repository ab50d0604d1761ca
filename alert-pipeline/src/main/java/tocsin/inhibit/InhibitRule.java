package tocsin.inhibit;

import java.util.List;
import java.util.Optional;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.problem.AlarmLabels;
import tocsin.problem.AlarmMutes;

/// Mutes target alerts while a source alert fires that has the same values for the `equal` labels.
/// A label that is missing from both counts as equal.
///
/// An alert that matches both sides is inhibited only by a source that is not also a target, so it
/// cannot inhibit itself.
///
/// @param name for display; may be empty, and need not be unique
/// @param source an empty list matches every alert
/// @param target an empty list matches every alert
/// @param ownTeamOnly matches the sources that inhibit only alerts with the same value of its label
public record InhibitRule(
    String name,
    List<Matcher> source,
    List<Matcher> target,
    List<String> equal,
    Optional<Matcher> ownTeamOnly) {
  private static final List<String> CAUSES = List.of(Labels.ALERT_NAME, "severity");

  /// Copies the lists.
  public InhibitRule {
    source = List.copyOf(source);
    target = List.copyOf(target);
    equal = equal.stream().distinct().toList();
  }

  /// A rule that does not tell teams apart.
  public InhibitRule(String name, List<Matcher> source, List<Matcher> target, List<String> equal) {
    this(name, source, target, equal, Optional.empty());
  }

  /// This rule, with the sources that a matcher selects kept to their own team.
  public InhibitRule withOwnTeamOnly(Matcher teams) {
    return new InhibitRule(name, source, target, equal, Optional.of(teams));
  }

  /// Whether a source may inhibit a target, given their teams. Tocsin's own alarms are exempt from
  /// some rules.
  public boolean reaches(Labels from, Labels to) {
    if (!AlarmMutes.inhibits(from, source, to, target)) {
      return false;
    }
    if (ownTeamOnly.isEmpty()) {
      return true;
    }
    Matcher teams = ownTeamOnly.get();
    return from.get(teams.name()).equals(to.get(teams.name())) || !teams.matches(from);
  }

  /// Whether this rule lets one alert inhibit another.
  public boolean inhibits(Labels from, Labels to) {
    return isSource(from)
        && isTarget(to)
        && !(isTarget(from) && isSource(to))
        && common(from).equals(common(to))
        && reaches(from, to);
  }

  /// Whether the rule names no cause, and so only hides its targets, as kube-prometheus does with
  /// `InfoInhibitor`. Its targets are markers, which no [Cycle] includes. A matcher on both sides
  /// only confines it, as to a namespace.
  public boolean hides() {
    return equal.isEmpty()
        && target.containsAll(source)
        && source.stream().map(Matcher::name).noneMatch(CAUSES::contains);
  }

  /// Returns a value that is equal for targets that have the same sources under this rule.
  public Object kindOf(Labels target) {
    if (AlarmLabels.isAlarm(target)) {
      return target;
    }
    String team = ownTeamOnly.map(teams -> target.get(teams.name())).orElse("");
    return List.of(isSource(target), common(target), team);
  }

  /// Whether the labels satisfy the source matchers.
  public boolean isSource(Labels labels) {
    return Matcher.all(source, labels);
  }

  /// Whether the labels satisfy the target matchers.
  public boolean isTarget(Labels labels) {
    return Matcher.all(target, labels);
  }

  /// The values of the `equal` labels, in the rule's order.
  public List<String> common(Labels labels) {
    return switch (equal.size()) {
      case 0 -> List.of();
      case 1 -> List.of(labels.get(equal.getFirst()));
      case 2 -> List.of(labels.get(equal.get(0)), labels.get(equal.get(1)));
      default -> equal.stream().map(labels::get).toList();
    };
  }
}
