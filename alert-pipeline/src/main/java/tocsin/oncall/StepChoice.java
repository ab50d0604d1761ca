package tocsin.oncall;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.alert.Severity;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;

/// Applies the [StepFilter] of steps to one alert.
///
/// An urgent alert never waits for a time interval: a step that is closed when it is due does not
/// apply. Any other alert waits until the step opens, and later steps count from its first page.
///
/// @param alert empty if every step applies, as to a page by hand
record StepChoice(ReceiverGraph reach, Optional<Labels> alert) {
  boolean isUrgent() {
    return alert.map(labels -> Severity.of(labels).isUrgent()).orElse(true);
  }

  /// When a step that is due at a time is taken; empty if it does not apply.
  Optional<Instant> taken(StepFilter filter, Instant due) {
    if (alert.isEmpty()) {
      return Optional.of(due);
    }
    if (!Matcher.all(filter.matchers(), alert.get())) {
      return Optional.empty();
    }
    if (isUrgent()) {
      return isOpen(filter, due) ? Optional.of(due) : Optional.empty();
    }
    return filter.opens(reach.intervals(), due);
  }

  boolean isOpen(StepFilter filter, Instant at) {
    return alert.isEmpty() || filter.isOpen(reach.intervals(), at);
  }

  /// Whether any contact of a person applies, if a step reaches them at a time.
  boolean reaches(Person person, Instant at) {
    return person.contacts().stream()
        .anyMatch(contact -> taken(contact.filter(), at.plus(contact.after())).isPresent());
  }

  /// The time from which the steps of a receiver count, so that the first is due when it opens.
  Instant start(List<Step> steps, Instant planned, int depth) {
    return isUrgent() ? planned : firstStart(steps, planned, depth).orElse(planned);
  }

  /// The same for the contacts of a person.
  Instant start(Person person, Instant reached) {
    return start(person.steps(), reached, Paging.MAX_DEPTH);
  }

  /// Empty if no step applies.
  ///
  /// @param depth how many receivers have led to these steps
  private Optional<Instant> firstStart(List<Step> steps, Instant planned, int depth) {
    return steps.stream()
        .map(Step::after)
        .distinct()
        .sorted()
        .flatMap(after ->
            earliest(
                steps.stream()
                    .filter(step -> step.after().equals(after))
                    .map(step -> opening(step, planned.plus(after), depth)))
                .map(at -> at.minus(after))
                .stream())
        .findFirst();
  }

  private Optional<Instant> opening(Step step, Instant due, int depth) {
    return taken(step.filter(), due)
        .flatMap(at ->
            switch (step.target()) {
              case Step.ToReceiver(var name) ->
                  reach.delegates(name) && depth < Paging.MAX_DEPTH
                      ? firstStart(reach.steps(name), at, depth + 1)
                      : Optional.of(at);
              case Step.ToPerson(var person) -> opening(person, at);
              case Step.ToSchedule(var name, boolean next) ->
                  reach.roster(name).flatMap(roster -> opening(roster, next, at));
            });
  }

  private Optional<Instant> opening(Person person, Instant reached) {
    return firstStart(person.steps(), reached, Paging.MAX_DEPTH);
  }

  /// A handoff during the wait passes the alert on to the next person.
  private Optional<Instant> opening(Roster roster, boolean next, Instant due) {
    Instant at = due;
    while (true) {
      Instant from = at;
      List<String> people = next ? roster.backup(at) : List.copyOf(roster.at(at).keySet());
      if (people.isEmpty()) {
        return Optional.of(at);
      }
      Optional<Instant> opens =
          earliest(
              people.stream()
                  .map(name ->
                      roster
                          .person(name)
                          .map(person -> opening(person, from))
                          .orElse(Optional.of(from))));
      Optional<Instant> handoff = roster.nextBoundary(at).filter(due.plus(Roster.HORIZON)::isAfter);
      if (next || opens.isEmpty() || handoff.isEmpty() || opens.get().isBefore(handoff.get())) {
        return opens;
      }
      at = handoff.get();
    }
  }

  private static Optional<Instant> earliest(Stream<Optional<Instant>> times) {
    return times.flatMap(Optional::stream).min(Comparator.naturalOrder());
  }
}
