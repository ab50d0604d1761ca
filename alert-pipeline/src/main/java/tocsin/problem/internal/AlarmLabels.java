package tocsin.problem.internal;

import tocsin.labels.Labels;
import tocsin.labels.Matcher;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The labels of the alerts about problems, and of the copies that are raised when those reach
/// nobody.
public final class AlarmLabels {
    public static final Matcher CRITICAL = Matcher.equal("severity", "critical");
    public static final Matcher WATCHDOG = Matcher.equal(Labels.ALERT_NAME, "Watchdog");
    public static final Matcher LAST_RESORT = Matcher.equal("tocsin_copy", "last_resort");

    /// Replaces a team's label in the copy for the last resort, which belongs to the server.
    public static final String TEAM = "tocsin_team";

    private static final String SEVERITY = CRITICAL.name();
    private static final String COPY = LAST_RESORT.name();
    private static final Map<String, ProblemKind.Alarm> BY_NAME =
            ProblemKind.alarms().collect(Collectors.toMap(ProblemKind.Alarm::name, alarm -> alarm));

    private AlarmLabels() {}

    /// Those of the alert of a kind that has one.
    public static Labels of(ProblemKind kind, Labels subject) {
        ProblemKind.Alarm alarm = kind.alarm().orElseThrow();
        return subject.with(Labels.ALERT_NAME, alarm.name())
                .with(SEVERITY, alarm.isReleased() ? kind.level() : "warning");
    }

    public static Labels subject(Labels alert) {
        return alert.without(List.of(Labels.ALERT_NAME, SEVERITY, COPY));
    }

    /// What the replicas of an HA pair have in common.
    public static Labels withoutReplica(Labels labels) {
        return labels.filter(name -> !name.endsWith("replica") && !name.equals("__replica__"));
    }

    public static Labels otherSeverity(Labels alert) {
        return alert.with(SEVERITY, CRITICAL.matches(alert) ? "warning" : "critical")
                .with(COPY, SEVERITY);
    }

    public static Labels lastResort(Labels alert, Optional<String> teamLabel) {
        return teamLabel
                .filter(alert::has)
                .map(label -> alert.without(List.of(label)).with(TEAM, alert.get(label)))
                .orElse(alert)
                .with(COPY, LAST_RESORT.value());
    }

    /// Empty unless the alert is about a problem.
    public static Optional<ProblemKind.Alarm> alarm(Labels alert) {
        return Optional.ofNullable(BY_NAME.get(alert.get(Labels.ALERT_NAME)));
    }

    public static boolean isCopy(Labels alert) {
        return alert.has(COPY) && alarm(alert).isPresent();
    }

    /// Whether matchers select by a label. `alertname=~"Tocsin.*"` does, unlike `alertname=~".+"`
    /// and `alertname!="Watchdog"`.
    public static boolean names(List<Matcher> matchers, String label) {
        return matchers.stream()
                .anyMatch(each -> each.name().equals(label) && !each.matches("AnyOtherValue"));
    }

    /// Whether an alert is exempt from a silence or inhibition whose matchers match it.
    public static boolean bypasses(Labels alert, List<Matcher> matchers) {
        return isCopy(alert) && LAST_RESORT.matches(alert) && !names(matchers, Labels.ALERT_NAME);
    }

    /// Whether a rule that matches two alerts applies to them. The usual rule "critical inhibits
    /// warning" must neither mute a copy by its original, nor mute real alerts by a copy.
    public static boolean inhibits(
            Labels from, List<Matcher> source, Labels to, List<Matcher> target) {
        if (isCopy(from) && !names(source, COPY)) {
            return false;
        }
        return !isCopy(to)
                || !(bypasses(to, target)
                        || from.get(Labels.ALERT_NAME).equals(to.get(Labels.ALERT_NAME)));
    }
}
