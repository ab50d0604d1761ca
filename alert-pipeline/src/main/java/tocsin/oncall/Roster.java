package tocsin.oncall;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

/// A schedule with its overrides. [#at] is the one definition of who is on call; everything else
/// evaluates it at the instants at which it can change. Immutable and thread-safe.
public final class Roster {
  /// How far to look for a handoff.
  public static final Duration HORIZON = Duration.ofDays(366);

  /// Bounds each search. Only shifts of a few minutes reach it within the horizon.
  private static final int MAX_BOUNDARIES = 50_000;

  private static final int MAX_CACHED = 256;

  private final Schedule schedule;
  private final List<ShiftOverride> overrides;
  private final List<String> participants;
  private final Set<String> receivers;
  private final CalendarShifts calendar;

  /// The results of [#next] and [#backup], by the boundary up to which they hold.
  private final Map<Instant, List<String>> following = new ConcurrentHashMap<>();

  private final Map<Instant, List<String>> backups = new ConcurrentHashMap<>();

  public Roster(Schedule schedule, List<ShiftOverride> overrides) {
    this.schedule = schedule;
    this.overrides =
        overrides.stream()
            .sorted(Comparator.comparing(ShiftOverride::createdAt).thenComparing(ShiftOverride::id))
            .toList();
    this.calendar = new CalendarShifts(schedule);
    var names = new LinkedHashSet<>(calendar.everybody());
    schedule.rotations().forEach(rotation -> names.addAll(rotation.people()));
    this.overrides.forEach(each -> each.add().ifPresent(names::add));
    this.participants = names.stream().filter(schedule.people()::containsKey).toList();
    var reached = new LinkedHashSet<String>();
    for (String name : names) {
      person(name)
          .ifPresent(found -> found.contacts().forEach(contact -> reached.add(contact.receiver())));
    }
    reached.add(schedule.fallback());
    this.receivers = Collections.unmodifiableSet(reached);
  }

  public Schedule schedule() {
    return schedule;
  }

  /// Oldest first, including those that have ended or were deleted.
  public List<ShiftOverride> overrides() {
    return overrides;
  }

  /// Empty if an override names a person who is no longer configured.
  public Optional<Person> person(String name) {
    return Optional.ofNullable(schedule.people().get(name));
  }

  /// The events of the calendar that name no configured person.
  List<CalendarEvent> unknownEvents() {
    return calendar.unknown();
  }

  /// Every configured person who has a place in a rotation, the calendar or an override.
  public List<String> participants() {
    return participants;
  }

  /// Every receiver that the schedule can notify.
  public Set<String> receivers() {
    return receivers;
  }

  /// Who is on call, and why: the highest level that has anybody, and then the overrides.
  public Map<String, Shift.Source> at(Instant at) {
    Map<String, Shift.Source> people = planned(at);
    for (ShiftOverride each : overrides) {
      if (each.appliesAt(at)
          && (each.remove().isEmpty() || people.remove(each.remove().get()) != null)) {
        each.add().ifPresent(name -> people.putIfAbsent(name, Shift.Source.OVERRIDE));
      }
    }
    return people;
  }

  private Map<String, Shift.Source> planned(Instant at) {
    var people = new LinkedHashMap<String, Shift.Source>();
    int highest = Integer.MIN_VALUE;
    for (Rotation rotation : schedule.rotations()) {
      Optional<String> person =
          rotation.level() < highest ? Optional.empty() : rotation.personAt(at);
      if (person.isPresent()) {
        if (rotation.level() > highest) {
          highest = rotation.level();
          people.clear();
        }
        people.put(person.get(), Shift.Source.ROTATION);
      }
    }
    CalendarShifts.Level events = calendar.at(at);
    if (events.level() > highest) {
      people.clear();
    }
    if (events.level() >= highest) {
      events.people().forEach(name -> people.putIfAbsent(name, Shift.Source.CALENDAR));
    }

    return people;
  }

  /// The first instant after `at` at which [#at] can change.
  public Optional<Instant> nextBoundary(Instant at) {
    var candidates = new ArrayList<Instant>();
    calendar.nextBoundary(at).ifPresent(candidates::add);
    schedule.rotations().forEach(rotation -> rotation.nextBoundary(at).ifPresent(candidates::add));
    for (ShiftOverride each : overrides) {
      Instant edge = each.startsAt().isAfter(at) ? each.startsAt() : each.effectiveEnd();
      if (edge.isAfter(at)) {
        candidates.add(edge);
      }
    }
    return candidates.stream().min(Comparator.naturalOrder());
  }

  /// The first instant of a period at which the people on call pass a test.
  public Optional<Instant> first(Instant from, Duration within, Predicate<Set<String>> test) {
    return firstBoundary(from, within, at -> test.test(at(at).keySet()));
  }

  private Optional<Instant> firstBoundary(Instant from, Duration within, Predicate<Instant> test) {
    Instant until = from.plus(within);
    Instant at = from;
    for (int i = 0; i < MAX_BOUNDARIES && at.isBefore(until); i++) {
      if (test.test(at)) {
        return Optional.of(at);
      }
      at = nextBoundary(at).orElse(until);
    }
    return Optional.empty();
  }

  /// When other people will be on call than at `at`; empty if not within the horizon.
  public Optional<Instant> until(Instant at) {
    Set<String> current = at(at).keySet();
    return first(at, HORIZON, people -> !people.equals(current));
  }

  /// The first people to come on call who are not on call at `at`.
  public List<String> next(Instant at) {
    return firstOthers(at, at(at).keySet(), this::at, following);
  }

  /// Whom a step with `next` pages: the next people of the rotations and the calendar who are
  /// neither on call nor away at `at`. Later overrides do not count.
  public List<String> backup(Instant at) {
    var skipped = new HashSet<>(at(at).keySet());
    overrides.stream()
        .filter(each -> each.appliesAt(at))
        .forEach(each -> each.remove().ifPresent(skipped::add));
    return firstOthers(at, skipped, this::planned, backups);
  }

  private List<String> firstOthers(
      Instant at,
      Set<String> skipped,
      Function<Instant, Map<String, Shift.Source>> people,
      Map<Instant, List<String>> cache) {
    if (cache.size() > MAX_CACHED) {
      cache.clear();
    }
    Function<Instant, List<String>> others =
        time ->
            people.apply(time).keySet().stream().filter(name -> !skipped.contains(name)).toList();
    return nextBoundary(at)
        .map(boundary ->
            cache.computeIfAbsent(
                boundary,
                from ->
                    firstBoundary(from, HORIZON, time -> !others.apply(time).isEmpty())
                        .map(others)
                        .orElse(List.of())))
        .orElse(List.of());
  }

  /// Since when a test has held without a break, given that it holds at `now`. The result is not
  /// before `earliest`.
  Instant since(Instant earliest, Instant now, Predicate<Set<String>> test) {
    // Boundaries are known only forwards, so search windows that reach ever further back.
    Instant until = now;
    for (Duration back = Duration.ofHours(1);
        until.isAfter(earliest);
        back = back.multipliedBy(4)) {
      Instant from = Collections.max(List.of(earliest, until.minus(back)));
      Optional<Instant> lastBreakEnded = Optional.empty();
      for (Instant at = from; at.isBefore(until); ) {
        Instant end = nextBoundary(at).orElse(until);
        if (!test.test(at(at).keySet())) {
          lastBreakEnded = Optional.of(end);
        }
        at = end;
      }
      if (lastBreakEnded.isPresent()) {
        return lastBreakEnded.get();
      }
      until = from;
    }
    return earliest;
  }

  /// The shifts of a period, cut off at its ends, in the order in which they begin.
  ///
  /// @throws IllegalArgumentException if it has too many
  public List<Shift> shifts(Instant from, Instant until) {
    var shifts = new ArrayList<Shift>();
    var running = new HashMap<String, Integer>();
    int boundaries = 0;
    for (Instant at = from; at.isBefore(until); ) {
      if (++boundaries > MAX_BOUNDARIES) {
        throw new IllegalArgumentException("the period has too many shifts; ask for a shorter one");
      }
      Instant end = nextBoundary(at).filter(until::isAfter).orElse(until);
      Map<String, Shift.Source> people = at(at);
      running.keySet().retainAll(people.keySet());
      for (Map.Entry<String, Shift.Source> each : people.entrySet()) {
        Integer index = running.get(each.getKey());
        if (index != null && shifts.get(index).source() == each.getValue()) {
          shifts.set(
              index, new Shift(each.getKey(), shifts.get(index).startsAt(), end, each.getValue()));
        } else {
          running.put(each.getKey(), shifts.size());
          shifts.add(new Shift(each.getKey(), at, end, each.getValue()));
        }
      }
      at = end;
    }
    return shifts;
  }
}
