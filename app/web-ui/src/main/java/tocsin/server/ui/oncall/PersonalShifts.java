package tocsin.server.ui.oncall;

import com.google.common.collect.Sets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tocsin.oncall.Person;
import tocsin.oncall.Roster;
import tocsin.oncall.Schedule;
import tocsin.server.ui.oncall.ShiftTimeline.Span;
import tocsin.server.ui.page.Choice;

/// One person's next shifts in all schedules.
///
/// @param person empty if neither the login nor the request names a known one
/// @param other whether the login is another person's
/// @param more whether later shifts are left out
record PersonalShifts(
    String person, boolean other, List<Choice> choices, List<Row> shifts, boolean more) {
  private static final Duration PERIOD = Duration.ofDays(91);
  private static final int MAX_SHIFTS = 6;

  record Row(String schedule, String link, Span span) {}

  /// Finds the shifts.
  ///
  /// @param chosen a name or alias; empty for that of the login
  /// @param rosters those that the user may see
  /// @param hidden the others, of which only the login's own shifts are shown
  static PersonalShifts of(
      List<Roster> rosters, List<Roster> hidden, String chosen, String login, Instant now) {
    String wanted = chosen.isEmpty() ? login : chosen;
    var rows = new ArrayList<Row>();
    for (Roster roster : rosters) {
      participant(roster, wanted).ifPresent(name -> rows.addAll(shifts(roster, name, now)));
    }
    for (Roster roster : chosen.isEmpty() ? hidden : List.<Roster>of()) {
      participant(roster, login)
          .ifPresent(name ->
              shifts(roster, name, now)
                  .forEach(row -> rows.add(new Row(row.schedule(), "on-call", row.span()))));
    }
    rows.sort(Comparator.comparing(row -> row.span().from().iso()));
    // The schedules of one file share its people, so one of them stands for all.
    Set<Map<String, Person>> files = Sets.newIdentityHashSet();
    List<Schedule> distinct =
        rosters.stream().map(Roster::schedule).filter(each -> files.add(each.people())).toList();
    var names = new TreeSet<String>();
    distinct.forEach(each -> names.addAll(each.people().keySet()));
    String person = nameIn(distinct, wanted).orElse("");
    return new PersonalShifts(
        person,
        !person.isEmpty()
            && !login.isEmpty()
            && !nameIn(distinct, login).equals(Optional.of(person)),
        names.stream().map(name -> new Choice(name, name.equals(person))).toList(),
        rows.stream().limit(MAX_SHIFTS).toList(),
        rows.size() > MAX_SHIFTS);
  }

  private static Optional<String> participant(Roster roster, String alias) {
    return roster.participants().stream()
        .map(roster.schedule().people()::get)
        .filter(each -> each != null && each.isCalled(alias))
        .map(Person::name)
        .findFirst();
  }

  private static Optional<String> nameIn(List<Schedule> schedules, String alias) {
    return schedules.stream()
        .flatMap(each -> each.find(alias).stream())
        .map(Person::name)
        .findFirst();
  }

  private static List<Row> shifts(Roster roster, String person, Instant now) {
    String schedule = roster.schedule().name();
    Instant horizon = now.plus(PERIOD);
    var rows = new ArrayList<Row>();
    for (Instant at = now; rows.size() <= MAX_SHIFTS; ) {
      Optional<Instant> start =
          roster.first(at, Duration.between(at, horizon), people -> people.contains(person));
      if (start.isEmpty()) {
        break;
      }
      at =
          roster
              .first(
                  start.get(),
                  Duration.between(start.get(), horizon),
                  people -> !people.contains(person))
              .orElse(horizon);
      rows.add(
          new Row(schedule, ScheduleView.link(schedule), Span.of(start.get(), at, now, horizon)));
    }
    return rows;
  }
}
