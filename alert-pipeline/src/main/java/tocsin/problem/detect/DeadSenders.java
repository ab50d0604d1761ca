package tocsin.problem.detect;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.pipeline.Views;
import tocsin.problem.Absence;
import tocsin.problem.AlarmLabels;
import tocsin.problem.ProblemKind;

/// The stored alerts about dead senders. One dead Prometheus can cause four kinds of problem, and
/// only the first starts an alert.
public record DeadSenders(List<Alert> alerts, Optional<String> teamLabel) {
  /// Those of the other kinds. Call it on the pipeline's loop.
  public static DeadSenders besides(ProblemKind own, Views views, Optional<String> teamLabel) {
    return new DeadSenders(
        Stream.of(
                ProblemKind.SOURCE_SILENT,
                ProblemKind.SAMPLES_STOPPED,
                ProblemKind.ALERTS_REFUSED,
                ProblemKind.WATCHDOG_EXPIRED)
            .filter(kind -> kind != own)
            .map(kind -> Matcher.equal(Labels.ALERT_NAME, kind.alarmName()))
            .flatMap(name ->
                views.candidates(List.of(name)).stream()
                    .filter(alert ->
                        name.matches(alert.labels()) && !AlarmLabels.isLastResort(alert.labels())))
            .toList(),
        teamLabel);
  }

  /// The same without the lowered alarms that reach nobody, which try no urgent route.
  DeadSenders unlessUnheard(Predicate<Labels> isHeard) {
    return new DeadSenders(
        alerts.stream()
            .filter(alert -> !isLoweredSilence(alert) || isHeard.test(alert.labels()))
            .toList(),
        teamLabel);
  }

  private static boolean isLoweredSilence(Alert alert) {
    return alert.name().equals(ProblemKind.SOURCE_SILENT.alarmName())
        && alert.labels().has(AlarmLabels.COPY);
  }

  /// Whether one began soon after a sender's end, and has no label that contradicts the sender's. A
  /// team's stands for no other's.
  public boolean includes(Labels sender, Instant lastHeard) {
    return alerts.stream()
        .filter(alert ->
            alert.startsAt().isAfter(lastHeard)
                && alert.startsAt().isBefore(lastHeard.plus(Absence.DETECTION)))
        .anyMatch(alert -> AlarmLabels.mayStandFor(alert.labels(), sender, teamLabel));
  }
}
