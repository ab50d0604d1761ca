package tocsin.oncall;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.labels.Quoting;

/// Something that will keep a page from reaching the intended person.
public record ScheduleProblem(Kind kind, String summary) {
  static final Duration LOOKAHEAD = Duration.ofDays(7);

  /// The values of the label `problem`.
  public enum Kind {
    GAP,
    UNKNOWN_PERSON,
    BAD_EVENT,
    CALENDAR_FAILING;

    /// As in the label.
    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /// The problems of the next seven days, at most one of each kind.
  public static List<ScheduleProblem> of(Roster roster, Instant now) {
    var problems = new ArrayList<ScheduleProblem>();
    roster
        .first(now, LOOKAHEAD, Set::isEmpty)
        .ifPresent(at ->
            problems.add(
                new ScheduleProblem(
                    Kind.GAP,
                    "Nobody is on call for %s %s; %s will be notified instead"
                        .formatted(
                            roster.schedule().name(),
                            at.equals(now) ? "now" : "from " + BuiltInAlerts.text(at),
                            roster.schedule().fallback()))));
    Instant until = now.plus(LOOKAHEAD);
    Stream<String> inCalendar =
        roster.unknownEvents().stream()
            .filter(each -> each.endsAt().isAfter(now) && each.startsAt().isBefore(until))
            .map(CalendarEvent::title);
    Stream<String> inOverrides =
        roster.overrides().stream()
            .filter(each -> each.isCurrent(now) && each.startsAt().isBefore(until))
            .flatMap(each -> each.add().stream())
            .filter(name -> roster.person(name).isEmpty());
    String unknown =
        Stream.concat(inOverrides, inCalendar)
            .distinct()
            .limit(5)
            .map(Quoting::quote)
            .collect(Collectors.joining(", "));
    if (!unknown.isEmpty()) {
      problems.add(
          new ScheduleProblem(
              Kind.UNKNOWN_PERSON,
              "Shifts of %s name nobody in on_call.people: %s"
                  .formatted(roster.schedule().name(), unknown)));
    }
    return problems;
  }
}
