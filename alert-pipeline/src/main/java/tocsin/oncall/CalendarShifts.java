package tocsin.oncall;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Who is on call according to the events of a schedule's calendar. Immutable.
final class CalendarShifts {
  private static final Pattern LEVEL = Pattern.compile("(?i)\\[L(\\d{1,3})]\\s*(.*)");
  private static final Pattern PAGERDUTY = Pattern.compile("On Call - (.+?)(?: - .*)?");
  private static final Pattern OPSGENIE =
      Pattern.compile("(.+?) \\(user\\) is on call for schedule: .*");

  private final Map<String, String> byAlias = new HashMap<>();

  /// Each entry holds until the next.
  private final NavigableMap<Instant, Level> timeline = new TreeMap<>();

  private final List<CalendarEvent> unknown = new ArrayList<>();
  private final Set<String> everybody = new TreeSet<>();

  /// The highest level that has anybody.
  record Level(int level, List<String> people) {
    static final Level NOBODY = new Level(Integer.MIN_VALUE, List.of());
  }

  /// A person comes (+1) or goes (-1).
  private record Change(int level, String person, int by) {}

  CalendarShifts(Schedule schedule) {
    List<CalendarEvent> events =
        schedule.calendar().map(Schedule.Calendar::events).orElse(List.of());
    if (events.isEmpty()) {
      return;
    }
    for (Person person : schedule.people().values()) {
      byAlias.put(Person.key(person.name()), person.name());
      person.aliases().forEach(alias -> byAlias.put(Person.key(alias), person.name()));
    }
    var changes = new TreeMap<Instant, List<Change>>();
    for (CalendarEvent event : events) {
      Matcher prefix = LEVEL.matcher(event.title());
      int level = prefix.matches() ? Integer.parseInt(prefix.group(1)) : 0;
      List<String> people =
          people(prefix.matches() ? prefix.group(2) : event.title(), event.attendees());
      if (people.isEmpty()) {
        unknown.add(event);
      }
      everybody.addAll(people);
      for (String person : people) {
        changes
            .computeIfAbsent(event.startsAt(), _ -> new ArrayList<>())
            .add(new Change(level, person, 1));
        changes
            .computeIfAbsent(event.endsAt(), _ -> new ArrayList<>())
            .add(new Change(level, person, -1));
      }
    }
    var running = new TreeMap<Integer, Map<String, Integer>>();
    changes.forEach((at, all) -> {
      for (Change change : all) {
        running
            .computeIfAbsent(change.level(), _ -> new TreeMap<>())
            .merge(change.person(), change.by(), (a, b) -> a + b == 0 ? null : a + b);
      }
      running.values().removeIf(Map::isEmpty);
      var highest = running.lastEntry();
      timeline.put(
          at,
          highest == null
              ? Level.NOBODY
              : new Level(highest.getKey(), List.copyOf(highest.getValue().keySet())));
    });
  }

  private List<String> people(String title, List<String> attendees) {
    Stream<String> inTitle =
        Stream.of(PAGERDUTY.matcher(title), OPSGENIE.matcher(title))
            .filter(Matcher::matches)
            .map(found -> found.group(1));
    List<String> named = known(Stream.concat(Stream.of(title), inTitle)).limit(1).toList();
    return named.isEmpty() ? known(attendees.stream()).distinct().toList() : named;
  }

  private Stream<String> known(Stream<String> texts) {
    return texts.flatMap(text -> Stream.ofNullable(byAlias.get(Person.key(text))));
  }

  Level at(Instant at) {
    var entry = timeline.floorEntry(at);
    return entry == null ? Level.NOBODY : entry.getValue();
  }

  Optional<Instant> nextBoundary(Instant at) {
    return Optional.ofNullable(timeline.higherKey(at));
  }

  /// Everybody who has a shift.
  Set<String> everybody() {
    return everybody;
  }

  /// The events that name no configured person, and so put nobody on call.
  List<CalendarEvent> unknown() {
    return unknown;
  }
}
