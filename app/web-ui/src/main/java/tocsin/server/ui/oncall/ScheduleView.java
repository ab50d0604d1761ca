package tocsin.server.ui.oncall;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.oncall.Person;
import tocsin.oncall.Roster;
import tocsin.oncall.Schedule;
import tocsin.oncall.ScheduleProblem;
import tocsin.oncall.Shift;
import tocsin.pipeline.Handoffs;
import tocsin.server.ui.page.Ago;
import tocsin.server.ui.page.Link;

/// A schedule as its page shows it.
///
/// @param until empty if nothing changes within a year
/// @param covers for each person who is on call tonight
record ScheduleView(
    String name,
    String link,
    String location,
    String fallback,
    String onCall,
    Optional<Ago> until,
    String next,
    Night night,
    List<Cover> covers,
    List<ScheduleProblem> problems,
    List<Open> open,
    ShiftTimeline timeline) {
  private static final LocalTime EVENING = LocalTime.of(18, 0);
  private static final LocalTime MORNING = LocalTime.of(9, 0);

  /// Before this, "tonight" is the night that has begun.
  private static final LocalTime DAWN = LocalTime.of(6, 0);

  private static final int MAX_OPEN = 100;

  /// A group that the next person would take over.
  record Open(Handoffs.OpenGroup group, String href) {
    static Open of(Handoffs.OpenGroup group) {
      return new Open(group, Link.to("").with("filter", group.labels().toString()).toString());
    }
  }

  record Night(Ago from, Ago to) {}

  /// The colleagues who can replace a person.
  record Cover(String person, boolean mine, List<String> colleagues) {}

  /// Describes a schedule.
  ///
  /// @param user the name of the login, which may be a person's name or alias
  static ScheduleView of(
      Roster roster,
      List<ScheduleProblem> problems,
      List<Handoffs.OpenGroup> open,
      String user,
      Instant now,
      int weeks) {
    Schedule schedule = roster.schedule();
    ZoneId zone = schedule.location();
    LocalDateTime wall = LocalDateTime.ofInstant(now, zone);
    LocalDate day = wall.toLocalDate().minusDays(wall.toLocalTime().isBefore(DAWN) ? 1 : 0);
    LocalDateTime evening = day.atTime(EVENING);
    LocalDateTime morning = day.plusDays(1).atTime(MORNING);
    Instant from = Collections.max(List.of(now, evening.atZone(zone).toInstant()));
    Instant to = morning.atZone(zone).toInstant();
    Optional<String> me = schedule.find(user).map(Person::name);
    List<Cover> covers =
        roster.shifts(from, to).stream()
            .map(Shift::person)
            .distinct()
            .filter(person -> roster.person(person).isPresent())
            .map(person ->
                new Cover(
                    person,
                    me.equals(Optional.of(person)),
                    Stream.concat(roster.participants().stream(), me.stream())
                        .distinct()
                        .filter(other -> !other.equals(person))
                        .sorted()
                        .toList()))
            .filter(cover -> !cover.colleagues().isEmpty())
            .toList();
    return new ScheduleView(
        schedule.name(),
        link(schedule.name()),
        zone.getId().equals("Z") ? "UTC" : zone.getId(),
        schedule.fallback(),
        String.join(", ", roster.at(now).keySet()),
        roster.until(now).map(at -> Ago.of(at, now)),
        String.join(", ", roster.next(now)),
        new Night(Ago.of(from, now), Ago.of(to, now)),
        covers,
        problems,
        open.stream().limit(MAX_OPEN).map(Open::of).toList(),
        ShiftTimeline.of(roster, now, weeks));
  }

  /// The path of a schedule's page.
  static String link(String name) {
    return "on-call?schedule=" + URLEncoder.encode(name, StandardCharsets.UTF_8);
  }
}
