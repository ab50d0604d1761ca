package tocsin.server.explain.path;

import static java.util.stream.Collectors.joining;
import static tocsin.pipeline.DeliveryStatus.time;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tocsin.oncall.Roster;
import tocsin.oncall.Rotation;
import tocsin.oncall.ShiftOverride;

/// Says who was on call for an alert, and who nearly was.
record OnCallTrace(RunningConfig config, TracedAlert alert) {
  /// How far a shift or an override may be from the alert to be mentioned.
  private static final Duration NEAR = Duration.ofHours(14);

  private Stream<Roster> rosters(String receiver, Instant at) {
    return config.reach().of(receiver, alert.labels(), at).schedules().stream()
        .sorted()
        .flatMap(name -> config.roster(name).stream());
  }

  Stream<PathLine> findings(RoutePath path) {
    Instant at = alert.decidedAt();
    return rosters(path.route().receiver(), at)
        .flatMap(roster ->
            Stream.concat(
                Stream.of(decision(roster, at)),
                NearMiss.closest(
                    Stage.ON_CALL,
                    Stream.concat(
                        overrides(roster, at),
                        roster.schedule().rotations().stream()
                            .flatMap(each -> rotation(roster, each, at))))
                    .stream()));
  }

  private static PathLine decision(Roster roster, Instant at) {
    String people =
        roster.at(at).entrySet().stream()
            .map(each ->
                each.getKey() + " (" + each.getValue().name().toLowerCase(Locale.ROOT) + ")")
            .collect(joining(" and "));
    return Stage.ON_CALL.decided(
        "The schedule %s (location %s) had %s on call%s%s"
            .formatted(
                roster.schedule().name(),
                roster.schedule().location().getId().replaceFirst("^Z$", "UTC"),
                people.isEmpty() ? "nobody" : people,
                lastChange(roster, at.minus(NEAR), at)
                    .map(change ->
                        ", after " + names(roster, change.minusNanos(1)) + " until " + time(change))
                    .orElse(""),
                roster
                    .until(at)
                    .map(end -> "; " + names(roster, end) + " follows at " + time(end))
                    .orElse("")));
  }

  private static String names(Roster roster, Instant at) {
    Set<String> people = roster.at(at).keySet();
    return people.isEmpty() ? "nobody" : String.join(" and ", people);
  }

  private static Optional<Instant> lastChange(Roster roster, Instant from, Instant until) {
    return Stream.iterate(
            roster.until(from),
            change -> change.filter(at -> !at.isAfter(until)).isPresent(),
            change -> change.flatMap(roster::until))
        .flatMap(Optional::stream)
        .reduce((_, later) -> later);
  }

  /// The handoff in a period that brought a receiver's person on call.
  Optional<String> handoff(String primary, String receiver, Instant from, Instant until) {
    return rosters(primary, until)
        .flatMap(roster ->
            lastChange(roster, from, until)
                .filter(change ->
                    reaches(roster, change, receiver)
                        && !reaches(roster, change.minusNanos(1), receiver))
                .map(change ->
                    "the alert was still open at the handoff from %s to %s at %s"
                        .formatted(
                            names(roster, change.minusNanos(1)),
                            names(roster, change),
                            time(change)))
                .stream())
        .findFirst();
  }

  private static boolean reaches(Roster roster, Instant at, String receiver) {
    return roster.at(at).keySet().stream()
        .flatMap(name -> roster.person(name).stream())
        .flatMap(person -> person.contacts().stream())
        .anyMatch(contact -> contact.receiver().equals(receiver));
  }

  private static Stream<NearMiss> overrides(Roster roster, Instant at) {
    return roster.overrides().reversed().stream()
        .filter(each ->
            each.startsAt().minus(NEAR).isBefore(at) && each.endsAt().plus(NEAR).isAfter(at))
        .flatMap(each ->
            whyNot(roster, each, at)
                .map(reason ->
                    new NearMiss("The " + name(each), List.of(new Unmet(reason, false)), 2))
                .stream());
  }

  private static String name(ShiftOverride override) {
    return Stream.concat(
            override.add().map(name -> "adds " + name).stream(),
            override.remove().map(name -> "removes " + name).stream())
        .collect(
            joining(
                " and ",
                override.createdBy().isBlank()
                    ? "override that "
                    : "override by " + ShortForms.cut(override.createdBy()) + " that ",
                ""));
  }

  private static Optional<String> whyNot(Roster roster, ShiftOverride override, Instant at) {
    if (override.deletedAt().filter(deleted -> !deleted.isAfter(at)).isPresent()) {
      return Optional.of("it was deleted at " + time(override.deletedAt().get()));
    }
    if (!override.appliesAt(at)) {
      return Optional.of(
          "it lasts from %s until %s"
              .formatted(time(override.startsAt()), time(override.endsAt())));
    }
    var before =
        new Roster(
            roster.schedule(), roster.overrides().subList(0, roster.overrides().indexOf(override)));
    return override
        .remove()
        .filter(name -> !before.at(at).containsKey(name))
        .map(name -> name + " was not on call");
  }

  /// The person whose turn it is in a rotation, if that person is not on call.
  private static Stream<NearMiss> rotation(Roster roster, Rotation rotation, Instant at) {
    var unlimited =
        new Rotation(
            rotation.people(),
            rotation.zone(),
            rotation.start(),
            rotation.length(),
            Optional.empty(),
            rotation.level(),
            List.of());
    String person = unlimited.personAt(at).orElse(rotation.people().getFirst());
    return roster.at(at).containsKey(person)
        ? Stream.empty()
        : Stream.of(
            new NearMiss(
                "The shift of " + person + " in " + roster.schedule().name(),
                List.of(new Unmet(whyNot(roster, rotation, person, at), false)),
                1));
  }

  private static String whyNot(Roster roster, Rotation rotation, String person, Instant at) {
    if (rotation.personAt(at).isPresent()) {
      return roster.overrides().stream()
          .filter(each -> each.appliesAt(at) && each.remove().equals(Optional.of(person)))
          .findFirst()
          .map(each -> "of the " + name(each) + " until " + time(each.endsAt()))
          .orElse("a level above its own (" + rotation.level() + ") has a shift");
    }
    Instant start = rotation.start().atZone(rotation.zone()).toInstant();
    return start.isAfter(at)
        ? "its rotation starts at " + time(start)
        : rotation
            .end()
            .map(end -> end.atZone(rotation.zone()).toInstant())
            .filter(end -> !end.isAfter(at))
            .map(end -> "its rotation ended at " + time(end))
            .orElseGet(() ->
                IntervalText.whyOutside(rotation.intervals(), at)
                    + " ("
                    + IntervalText.of(rotation.intervals())
                    + ")");
  }
}
