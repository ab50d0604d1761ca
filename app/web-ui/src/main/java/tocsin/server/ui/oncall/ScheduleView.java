package tocsin.server.ui.oncall;

import tocsin.oncall.internal.Person;
import tocsin.oncall.internal.Roster;
import tocsin.oncall.internal.Schedule;
import tocsin.oncall.internal.Shift;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// A schedule as its page shows it. Times are those of its location.
///
/// @param until empty if nothing changes within a year
/// @param covers for each person who is on call tonight
record ScheduleView(
        String name,
        String link,
        String location,
        String fallback,
        String onCall,
        String until,
        String next,
        Night night,
        List<Cover> covers) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("EEE d MMM HH:mm", Locale.ENGLISH);
    private static final LocalTime EVENING = LocalTime.of(18, 0);
    private static final LocalTime MORNING = LocalTime.of(9, 0);

    /// Before this, "tonight" is the night that has begun.
    private static final LocalTime DAWN = LocalTime.of(6, 0);

    record Night(LocalDateTime startsAt, LocalDateTime endsAt, String text) {}

    /// The colleagues who can replace a person.
    record Cover(String person, boolean mine, List<String> colleagues) {}

    /// Describes a schedule.
    ///
    /// @param user the name of the login, which may be a person's name or alias
    static ScheduleView of(Roster roster, String user, Instant now) {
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
                roster.until(now).map(at -> text(at, roster)).orElse(""),
                String.join(", ", roster.next(now)),
                new Night(evening, morning, text(from, roster) + " to " + text(to, roster)),
                covers);
    }

    /// The path of a schedule's page.
    static String link(String name) {
        return "on-call?schedule=" + URLEncoder.encode(name, StandardCharsets.UTF_8);
    }

    static String text(Instant at, Roster roster) {
        return TIME.format(at.atZone(roster.schedule().location()));
    }
}
