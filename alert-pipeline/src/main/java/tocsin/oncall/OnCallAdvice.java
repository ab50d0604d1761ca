package tocsin.oncall;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tocsin.duration.Instants;
import tocsin.labels.Labels;
import tocsin.labels.Quoting;

/// What a check of the files can tell about pages that will go astray some day.
public final class OnCallAdvice {
  private static final Labels CRITICAL = Labels.of("severity", "critical");

  private OnCallAdvice() {}

  /// One sentence for each finding.
  public static List<String> of(OnCallConfig onCall, ReceiverGraph reach, Instant now) {
    var advice = new ArrayList<String>();
    for (Schedule schedule : reach.schedules()) {
      reach
          .roster(schedule.name())
          .flatMap(roster -> laterGap(roster, now))
          .ifPresent(at ->
              advice.add(
                  "nobody is on call for schedule %s from %s, so %s will be notified"
                      .formatted(
                          Quoting.quote(schedule.name()),
                          BuiltInAlerts.text(at),
                          schedule.fallback())));
    }
    var choice = new StepChoice(reach, Optional.of(CRITICAL));
    onCall
        .people()
        .distinct()
        .flatMap(person ->
            unreachable(person, choice, now)
                .map(at ->
                    "no step of %s applies to an alert with severity=critical%s, so it passes them by"
                        .formatted(
                            Quoting.quote(person.name()),
                            choice.reaches(person, now)
                                ? " from " + BuiltInAlerts.text(at)
                                : " now"))
                .stream())
        .sorted()
        .forEach(advice::add);
    return advice;
  }

  /// A schedule with a gap in its first week has gaps by design, or has not begun. The events of a
  /// calendar are not among the files.
  private static Optional<Instant> laterGap(Roster roster, Instant now) {
    return roster.schedule().calendar().isPresent() || !roster.schedule().reporting().problems()
        ? Optional.empty()
        : roster
            .first(now, Roster.HORIZON, Set::isEmpty)
            .filter(now.plus(ScheduleProblem.LOOKAHEAD)::isBefore);
  }

  /// The first time within a week at which none of a person's steps applies.
  private static Optional<Instant> unreachable(Person person, StepChoice choice, Instant now) {
    Instant until = now.plus(ScheduleProblem.LOOKAHEAD);
    Instant at = now;
    while (at.isBefore(until) && choice.reaches(person, at)) {
      Instant from = at;
      at =
          person.contacts().stream()
              .flatMap(each ->
                  each
                      .filter()
                      .nextBoundary(choice.reach().intervals(), from.plus(each.after()))
                      .map(edge -> edge.minus(each.after()))
                      .stream())
              .reduce(until, Instants::earlier);
    }
    return Optional.of(at).filter(until::isAfter);
  }
}
