package tocsin.oncall;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tocsin.duration.Instants;

/// What an override has changed, and what about that its author may not have meant.
public record OverrideEffect(List<Change> changes, List<String> warnings) {
  private static final int MAX_CHANGES = 100;

  /// Bounds the search in a schedule whose shifts are short.
  private static final int MAX_BOUNDARIES = 2_000;

  /// A period in which other people are on call.
  public record Change(Instant startsAt, Instant endsAt, Set<String> before, Set<String> after) {}

  /// Compares a schedule with and without one of its overrides, for up to a year.
  ///
  /// @param reach with the override in force
  public static OverrideEffect of(Roster roster, ShiftOverride made, ReceiverGraph reach) {
    var without =
        new Roster(
            roster.schedule(),
            roster.overrides().stream().filter(each -> !each.id().equals(made.id())).toList());
    Instant until = Instants.earlier(made.endsAt(), made.startsAt().plus(Roster.HORIZON));
    var changes = new ArrayList<Change>();
    Instant at = made.startsAt();
    for (int i = 0; i < MAX_BOUNDARIES && at.isBefore(until) && changes.size() < MAX_CHANGES; i++) {
      Instant end = roster.nextBoundary(at).filter(until::isAfter).orElse(until);
      Set<String> before = without.at(at).keySet();
      Set<String> after = roster.at(at).keySet();
      if (!before.equals(after)) {
        boolean continues =
            !changes.isEmpty()
                && changes
                    .getLast()
                    .equals(new Change(changes.getLast().startsAt(), at, before, after));
        changes.add(
            new Change(continues ? changes.removeLast().startsAt() : at, end, before, after));
      }
      at = end;
    }
    return new OverrideEffect(changes, warnings(roster.schedule(), made, changes, reach));
  }

  private static List<String> warnings(
      Schedule schedule, ShiftOverride made, List<Change> changes, ReceiverGraph reach) {
    if (changes.isEmpty()) {
      return List.of(
          "it changes no shift of %s, because %s in that time"
              .formatted(
                  schedule.name(),
                  made.remove()
                      .map(name -> name + " has none")
                      .orElse(made.add().orElse("") + " is on call anyway")));
    }
    var warnings = new ArrayList<String>();
    changes.stream()
        .filter(change -> change.after().isEmpty())
        .findFirst()
        .ifPresent(gap ->
            warnings.add(
                "nobody is on call for %s from %s, so %s is notified"
                    .formatted(
                        schedule.name(), BuiltInAlerts.text(gap.startsAt()), schedule.fallback())));
    made.add()
        .ifPresent(person ->
            reach.names().stream()
                .filter(receiver ->
                    reach.of(receiver, made.startsAt()).schedules().contains(schedule.name()))
                .sorted()
                .forEach(receiver ->
                    changes.stream()
                        .flatMap(change -> onTwoSteps(person, receiver, change, reach).stream())
                        .findFirst()
                        .ifPresent(at ->
                            warnings.add(
                                "%s is on two steps of %s from %s, and so has no backup there"
                                    .formatted(person, receiver, BuiltInAlerts.text(at))))));
    return warnings;
  }

  /// The first time in a period at which a receiver's chain has the person for two reasons.
  private static Optional<Instant> onTwoSteps(
      String person, String receiver, Change change, ReceiverGraph reach) {
    return Stream.iterate(
            change.startsAt(),
            change.endsAt()::isAfter,
            at -> reach.of(receiver, at).changesAt().orElse(change.endsAt()))
        .limit(MAX_CHANGES)
        .filter(at ->
            reach.of(receiver, at).pages().stream()
                    .filter(page -> page.person().equals(Optional.of(person)))
                    .map(Page::cause)
                    .distinct()
                    .count()
                > 1)
        .findFirst();
  }
}
