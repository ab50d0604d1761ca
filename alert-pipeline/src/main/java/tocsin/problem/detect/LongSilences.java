package tocsin.problem.detect;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tocsin.alert.Severity;
import tocsin.labels.Labels;
import tocsin.labels.MatcherText;
import tocsin.pipeline.AlertPipeline;
import tocsin.problem.AlarmLabels;
import tocsin.problem.Detector;
import tocsin.problem.Problem;
import tocsin.problem.ProblemKind;
import tocsin.silence.Silence;

/// Finds the silences of over a month that mute critical alerts, and name neither an alert nor an
/// instance.
final class LongSilences implements Detector {
  private static final Duration MONTH = Duration.ofDays(31);

  private final AlertPipeline pipeline;

  /// The IDs of those that have muted one. They stay listed while alerts come and go.
  private final Set<String> muting = new HashSet<>();

  LongSilences(AlertPipeline pipeline) {
    this.pipeline = pipeline;
  }

  @Override
  public Duration pause() {
    return Duration.ofMinutes(1);
  }

  @Override
  public List<Problem> find(Instant now) {
    Map<String, Silence> broad =
        pipeline.silences().all().stream()
            .filter(each ->
                each.state(now) == Silence.State.ACTIVE
                    && each.startsAt().plus(MONTH).isBefore(each.endsAt()))
            .filter(each ->
                !AlarmLabels.names(each.matchers(), Labels.ALERT_NAME)
                    && !AlarmLabels.names(each.matchers(), "instance"))
            .collect(Collectors.toMap(Silence::id, each -> each));
    if (!muting.containsAll(broad.keySet())) {
      pipeline.views().firing().stream()
          .filter(alert ->
              Severity.of(alert.labels()) == Severity.CRITICAL
                  && !AlarmLabels.isAlarm(alert.labels()))
          .forEach(alert -> muting.addAll(pipeline.silences().muting(alert.labels(), now)));
    }
    muting.retainAll(broad.keySet());
    return broad.values().stream()
        .filter(each -> muting.contains(each.id()))
        .map(each ->
            new Problem(
                ProblemKind.LONG_SILENCE,
                Labels.of("silence_id", each.id()),
                Problem.State.FIRING,
                "The silence %s mutes critical alerts until %s"
                    .formatted(
                        Problem.excerpt(MatcherText.of(each.matchers())),
                        each.endsAt().truncatedTo(ChronoUnit.SECONDS)),
                "Expire it, shorten it, or add a matcher on alertname or" + " instance."))
        .toList();
  }
}
