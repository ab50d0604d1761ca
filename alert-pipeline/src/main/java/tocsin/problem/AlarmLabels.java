package tocsin.problem;

import java.util.List;
import java.util.Optional;
import tocsin.alert.Severity;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;

/// The labels of alarms, which are the built-in alerts about problems.
public final class AlarmLabels {
  public static final String SEVERITY = "severity";

  /// Marks an alarm whose severity is not the usual one, or which is for the last resort.
  public static final String COPY = "tocsin_copy";

  public static final Matcher WATCHDOG = Matcher.equal(Labels.ALERT_NAME, "Watchdog");
  public static final Matcher LAST_RESORT = Matcher.equal(COPY, "last_resort");

  /// Replaces a team's label in the alarm for the last resort, which belongs to the server.
  public static final String TEAM = "tocsin_team";

  private AlarmLabels() {}

  /// The usual labels of the alarm of a kind that has one.
  public static Labels of(ProblemKind kind, Labels subject) {
    return subject.with(Labels.ALERT_NAME, kind.alarmName()).with(SEVERITY, usualSeverity(kind));
  }

  private static String usualSeverity(ProblemKind kind) {
    return kind.alarm().orElseThrow().isReleased() ? kind.level() : "warning";
  }

  public static Labels subject(Labels alert) {
    return alert.without(List.of(Labels.ALERT_NAME, SEVERITY, COPY));
  }

  /// What the replicas of an HA pair have in common.
  public static Labels withoutReplica(Labels labels) {
    return labels.filter(name -> !name.endsWith("replica") && !name.equals("__replica__"));
  }

  /// Whether what is said of one sender may apply to another, because none of their labels differ.
  /// What is said of a team's sender applies to no other team's, nor to the server's.
  public static boolean mayStandFor(Labels known, Labels sender, Optional<String> teamLabel) {
    if (teamLabel.isPresent() && known.has(teamLabel.get()) && !sender.has(teamLabel.get())) {
      return false;
    }
    return known.filter(sender::has).equals(sender.filter(known::has));
  }

  /// An alarm with a severity. The usual one keeps the value that relabeling has given it.
  public static Labels withSeverity(ProblemKind kind, Labels alarm, String severity) {
    return severity.equals(usualSeverity(kind))
        ? alarm
        : alarm.with(SEVERITY, severity).with(COPY, SEVERITY);
  }

  public static Labels lastResort(Labels alarm, Optional<String> teamLabel) {
    return teamLabel
        .filter(alarm::has)
        .map(label -> alarm.without(List.of(label)).with(TEAM, alarm.get(label)))
        .orElse(alarm)
        .with(COPY, LAST_RESORT.value());
  }

  public static boolean isAlarm(Labels alert) {
    return ProblemKind.ofAlarm(alert.get(Labels.ALERT_NAME)).isPresent();
  }

  public static boolean isLastResort(Labels alert) {
    return LAST_RESORT.matches(alert) && isAlarm(alert);
  }

  /// Whether the loss of an alert may be urgent, whatever the routes say. A dead man's switch
  /// reports a lost `Watchdog` itself.
  public static boolean isUrgent(Labels alert) {
    return Severity.of(alert).isUrgent() && !WATCHDOG.matches(alert);
  }

  /// Whether one of the matchers [#selects] by a label.
  public static boolean names(List<Matcher> matchers, String label) {
    return matchers.stream().anyMatch(each -> each.name().equals(label) && selects(each));
  }

  /// Whether a matcher names the values that it wants. `alertname=~"Tocsin.*"` does, unlike
  /// `alertname=~".+"` and `alertname!="Watchdog"`.
  public static boolean selects(Matcher matcher) {
    return !matcher.matches("AnyOtherValue");
  }
}
