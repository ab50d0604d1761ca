package tocsin.server.calendar;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tocsin.labels.Quoting;
import tocsin.oncall.CalendarEvent;
import tocsin.oncall.CalendarSchema.Content;
import tocsin.server.calendar.Component.Property;
import tocsin.server.calendar.Rules.TooLargeException;

/// Expands an iCalendar file into the events that overlap a period.
public final class CalendarReader {
  private static final int MAX_EVENTS = 10_000;

  /// Of all titles and attendees, so that the result fits a replicated entry.
  private static final int MAX_TEXT = 1_000_000;

  private static final int MAX_TITLE = 200;
  private static final int MAX_WARNINGS = 5;
  private static final Pattern ABSENT = Pattern.compile("(?i)DECLINED|DELEGATED");
  private static final Pattern DURATION =
      Pattern.compile("\\+?P(?:(\\d{1,3})W)?(?:(\\d{1,4})D)?(T.+)?");

  private final ZoneId location;
  private final Time.Zone local;
  private final Instant from;
  private final Instant until;
  private final Rules rules;
  private final Zones zones;
  private final List<CalendarEvent> events = new ArrayList<>();
  private final Set<String> warnings = new LinkedHashSet<>();

  /// By `UID`, the occurrences that other events replace.
  private final Map<String, List<Time>> replaced = new HashMap<>();

  /// By `UID`, the events that also replace all later occurrences.
  private final Map<String, List<Component>> following = new HashMap<>();

  private int text;

  private CalendarReader(List<Component> file, ZoneId location, Instant from, Instant until) {
    this.location = location;
    this.local = Zones.of(location);
    this.from = from;
    this.until = until;
    this.rules = new Rules(location);
    this.zones = new Zones(file, rules, until);
  }

  /// Skips a bad event with a warning.
  ///
  /// @throws IOException if the file is broken, is too large or has no valid event
  public static Content read(byte[] bytes, ZoneId location, Instant from, Instant until)
      throws IOException {
    List<Component> file = Component.parse(bytes);
    try {
      return new CalendarReader(file, location, from, until)
          .read(file.stream().filter(each -> each.name().equals("VEVENT")).toList());
    } catch (TooLargeException e) {
      throw new IOException("the calendar is too large: " + e.getMessage(), e);
    }
  }

  private Content read(List<Component> all) throws IOException {
    var newest = new HashMap<String, Long>();
    all.forEach(event -> newest.merge(identity(event), sequence(event), Math::max));
    List<Component> changesFirst =
        all.stream()
            .filter(event ->
                event.text("UID").isEmpty()
                    || sequence(event) == newest.getOrDefault(identity(event), 0L))
            .sorted(Comparator.comparing(event -> event.find("RECURRENCE-ID").isEmpty()))
            .toList();
    int valid = 0;
    for (Component event : changesFirst) {
      try {
        add(event);
        valid++;
      } catch (TooLargeException e) {
        throw e;
      } catch (RuntimeException e) {
        // ical4j has no exception of its own for an invalid rule.
        warnings.add(
            "%s at %s was skipped: %s"
                .formatted(
                    Quoting.quote(shortened(event.text("SUMMARY"))),
                    shortened(event.text("DTSTART")),
                    shortened(String.valueOf(e.getMessage()))));
      }
    }
    if (valid == 0) {
      throw new IOException(
          all.isEmpty()
              ? "the calendar has no events"
              : "the calendar has no valid events: " + warnings.iterator().next());
    }
    events.sort(
        Comparator.comparing(CalendarEvent::startsAt)
            .thenComparing(CalendarEvent::endsAt)
            .thenComparing(CalendarEvent::title));
    return new Content(until, events, warnings.stream().limit(MAX_WARNINGS).toList());
  }

  /// Of two versions of an event, the one with the higher `SEQUENCE` counts.
  private static String identity(Component event) {
    return String.join(
        "\n",
        event.text("UID"),
        event.text("RECURRENCE-ID"),
        event.find("RRULE").isPresent() || event.find("RECURRENCE-ID").isPresent()
            ? ""
            : event.text("DTSTART"));
  }

  private static long sequence(Component event) {
    String number = event.text("SEQUENCE");
    return number.matches("\\d{1,18}") ? Long.parseLong(number) : 0;
  }

  private void add(Component event) {
    Property id = event.find("RECURRENCE-ID").orElse(null);
    String range = id == null ? "" : id.parameter("RANGE");
    if (event.find("EXRULE").isPresent() || !range.matches("(?i)|THISANDFUTURE")) {
      throw new IllegalArgumentException("EXRULE and RANGE=THISANDPRIOR are not supported");
    }
    if (id != null) {
      if (!isCancelled(event)) {
        addOccurrences(event, List.of(start(event)));
      }
      replaced.computeIfAbsent(event.text("UID"), _ -> new ArrayList<>()).addAll(times(id, local));
      if (!range.isEmpty()) {
        following.computeIfAbsent(event.text("UID"), _ -> new ArrayList<>()).add(event);
      }
    } else if (!isCancelled(event)) {
      addSeries(event);
    }
  }

  private static boolean isCancelled(Component event) {
    return event.text("STATUS").equalsIgnoreCase("CANCELLED");
  }

  /// Each change to the following occurrences takes the place of the series, until the next one.
  private void addSeries(Component series) {
    var parts = new TreeMap<Instant, Component>(Map.of(Instant.MIN, series));
    for (Component change : following.getOrDefault(series.text("UID"), List.of())) {
      parts.put(original(change, series).instant(), change);
    }
    parts.forEach((since, event) -> {
      if (!isCancelled(event)) {
        Instant before = Objects.requireNonNullElse(parts.higherKey(since), Instant.MAX);
        addOccurrences(event, starts(series, event, since, before));
      }
    });
  }

  /// The start that an event has in its series.
  private Time original(Component event, Component series) {
    Time first = start(series);
    Time id = event.find("RECURRENCE-ID").map(each -> times(each, local).getFirst()).orElse(first);
    return first.isDate() || id.isDate() ? first.at(first.wall().with(id.day(location))) : id;
  }

  /// The starts that a series has in a period, moved as far on the wall clock as an event is.
  private List<Time> starts(Component series, Component event, Instant since, Instant before) {
    Time first = start(series);
    Time start = start(event);
    Time original = original(event, series);
    Duration moved = Duration.between(original.instant(), start.instant());
    Instant earliest = from.minus(length(event)).minus(moved).minus(Duration.ofDays(1));
    Instant latest = until.minus(moved).plus(Duration.ofDays(1));
    var starts = new TreeMap<Instant, Time>(Map.of(first.instant(), first));
    for (Property rule : series.all("RRULE")) {
      rules.expand(rule.value(), first, earliest, latest).stream()
          .map(first::at)
          .forEach(each -> starts.put(each.instant(), each));
    }
    times(series, "RDATE", first).forEach(each -> starts.put(each.instant(), each));
    Time anchor = starts.getOrDefault(original.instant(), original);
    var days = new HashSet<LocalDate>();
    Stream.concat(
            times(series, "EXDATE", first),
            replaced.getOrDefault(series.text("UID"), List.of()).stream())
        .forEach(each -> {
          if (first.isDate() || each.isDate()) {
            days.add(each.day(location));
          } else {
            starts.remove(each.instant());
          }
        });
    Duration shift = Duration.between(anchor.wall(), start.wall());
    return starts.subMap(since, before).values().stream()
        .filter(each -> !days.contains(each.wall().toLocalDate()))
        .map(each -> event.equals(series) ? each : start.at(each.wall().plus(shift)))
        .toList();
  }

  private Time start(Component event) {
    Property start =
        event.find("DTSTART").orElseThrow(() -> new IllegalArgumentException("it has no start"));
    return times(start, local).getFirst();
  }

  private Duration length(Component event) {
    Time start = start(event);
    return Duration.between(start.instant(), end(event, start).apply(start));
  }

  private void addOccurrences(Component event, List<Time> starts) {
    if (length(event).isNegative()) {
      throw new IllegalArgumentException("it ends before it starts");
    }
    Function<Time, Instant> endOf = end(event, start(event));
    String title = shortened(event.text("SUMMARY"));
    List<String> attendees =
        event.all("ATTENDEE").stream()
            .filter(each -> !ABSENT.matcher(each.parameter("PARTSTAT")).matches())
            .flatMap(each ->
                Stream.of(each.value().replaceFirst("(?i)^mailto:", ""), each.parameter("CN")))
            .filter(each -> !each.isEmpty())
            .distinct()
            .toList();
    for (Time each : starts) {
      Instant at = each.instant();
      Instant end = endOf.apply(each);
      if (at.isBefore(until) && end.isAfter(from) && end.isAfter(at)) {
        events.add(new CalendarEvent(at, end, title, attendees));
        text += title.length() + attendees.stream().mapToInt(String::length).sum();
        if (events.size() > MAX_EVENTS || text > MAX_TEXT) {
          throw new TooLargeException(
              "it has more than %d occurrences, or %d characters of titles and attendees"
                  .formatted(MAX_EVENTS, MAX_TEXT));
        }
      }
    }
  }

  /// The end of each occurrence. It keeps its wall time, so that weekly shifts still meet when the
  /// clocks change.
  private Function<Time, Instant> end(Component event, Time start) {
    Optional<Time> written = event.find("DTEND").map(end -> times(end, start.zone()).getFirst());
    if (written.isPresent()) {
      Time end = written.get();
      // Some programs end an event of one day on that day.
      if (!start.isDate() || !end.wall().equals(start.wall())) {
        return each ->
            end.at(end.wall().plus(Duration.between(start.wall(), each.wall()))).instant();
      }
    }
    Matcher duration =
        DURATION.matcher(
            event.find("DURATION").map(Property::value).orElse(start.isDate() ? "P1D" : "P0D"));
    if (!duration.matches()) {
      throw new IllegalArgumentException("it has an invalid duration");
    }
    long days =
        7 * Long.parseLong(Objects.requireNonNullElse(duration.group(1), "0"))
            + Long.parseLong(Objects.requireNonNullElse(duration.group(2), "0"));
    Duration exact = Duration.parse("P" + Objects.requireNonNullElse(duration.group(3), "T0S"));
    return each -> each.at(each.wall().plusDays(days)).instant().plus(exact);
  }

  private Stream<Time> times(Component event, String key, Time start) {
    return event.all(key).stream()
        .filter(each -> !each.value().isEmpty())
        .flatMap(each -> times(each, start.zone()).stream());
  }

  private List<Time> times(Property property, Time.Zone floating) {
    String name = property.parameter("TZID");
    return Stream.of(property.value().split(",", -1))
        .map(value ->
            Time.parse(
                value,
                !value.contains("T")
                    ? local
                    : name.isEmpty() || value.endsWith("Z") ? floating : zone(name)))
        .toList();
  }

  private Time.Zone zone(String name) {
    return zones
        .find(name)
        .orElseGet(() -> {
          warnings.add(
              "the zone %s is not defined, so %s is used"
                  .formatted(Quoting.quote(shortened(name)), location));
          return local;
        });
  }

  private static String shortened(String text) {
    return text.codePoints()
        .limit(MAX_TITLE)
        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
        .toString();
  }
}
