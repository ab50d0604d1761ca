package tocsin.problem;

import java.util.List;
import tocsin.alert.DirectAlerts;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;

/// The exceptions that silences and inhibition rules make for alarms. Users wrote both without
/// alarms in mind. They do not apply at all to [DirectAlerts].
public final class AlarmMutes {
  private AlarmMutes() {}

  /// Whether an alert is exempt from a silence whose matchers match it.
  ///
  /// The severity of a last resort's alarm says nothing about what was lost, and the alarm about a
  /// long silence would be muted by that very silence.
  public static boolean bypassesSilence(Labels alert, List<Matcher> silence) {
    if (!AlarmLabels.isLastResort(alert)) {
      return DirectAlerts.isDirect(alert);
    }
    if (alert.get(Labels.ALERT_NAME).equals(ProblemKind.LONG_SILENCE.alarmName())) {
      return !AlarmLabels.names(silence, Labels.ALERT_NAME);
    }
    return areOnSeverity(silence);
  }

  /// Whether [#inhibits] can tell a target from others that a rule matches.
  public static boolean hasExceptions(Labels target) {
    return AlarmLabels.isAlarm(target) || DirectAlerts.isDirect(target);
  }

  /// Whether an inhibition rule that matches two alerts applies to them.
  ///
  /// An alarm inhibits only through a rule that names it. The usual rule "critical inhibits
  /// warning" mutes no alarm, because its source may be the very page that was lost.
  public static boolean inhibits(
      Labels from, List<Matcher> source, Labels to, List<Matcher> target) {
    if (DirectAlerts.isDirect(from) || DirectAlerts.isDirect(to)) {
      return false;
    }
    if (AlarmLabels.isAlarm(from) && !namesAsSource(source, from)) {
      return false;
    }
    if (!AlarmLabels.isAlarm(to)) {
      return true;
    }
    if (from.get(Labels.ALERT_NAME).equals(to.get(Labels.ALERT_NAME))) {
      return false;
    }
    if (AlarmLabels.isLastResort(to)) {
      return target.stream().anyMatch(each -> !isOnSeverity(each) && AlarmLabels.selects(each));
    }
    boolean ranksSeverities =
        areOnSeverity(target)
            && source.stream().anyMatch(AlarmMutes::isOnSeverity)
            && !AlarmLabels.names(source, Labels.ALERT_NAME);
    return !ranksSeverities;
  }

  /// The last resort's alarm lacks its team's label, so `equal` would extend it to other alerts.
  private static boolean namesAsSource(List<Matcher> source, Labels alarm) {
    return AlarmLabels.names(source, AlarmLabels.COPY)
        || (AlarmLabels.names(source, Labels.ALERT_NAME) && !AlarmLabels.isLastResort(alarm));
  }

  private static boolean areOnSeverity(List<Matcher> matchers) {
    return !matchers.isEmpty() && matchers.stream().allMatch(AlarmMutes::isOnSeverity);
  }

  private static boolean isOnSeverity(Matcher matcher) {
    return matcher.name().equals(AlarmLabels.SEVERITY);
  }
}
