package tocsin.server.ui.silences;

import java.time.DateTimeException;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.config.CalendarRanges;
import tocsin.server.ui.page.Choice;
import tocsin.server.ui.page.Fields;
import tocsin.silence.SilenceWindows;
import tocsin.template.TimeZones;
import tocsin.timeinterval.Range;
import tocsin.timeinterval.TimeInterval;

/// The fields for a recurring silence with one window a day, as typed.
///
/// @param days the weekdays on which a window starts, such as `Mon`
/// @param to on the next day, unless it is after `from`
/// @param daysOfMonth ranges, separated by commas; empty for all
/// @param timeZone empty for UTC
record WindowFields(
    List<String> days, String from, String to, String daysOfMonth, String timeZone) {
  private static final List<String> WEEK = List.of("Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun");
  private static final int DAY_MINUTES = 24 * 60;

  static final WindowFields DEFAULT =
      new WindowFields(WEEK.subList(0, 5), "02:00", "04:00", "", "");

  static WindowFields of(Fields fields) {
    return new WindowFields(
        WEEK.stream().filter(fields.all("day")::contains).toList(),
        fields.get("from"),
        fields.get("to"),
        fields.get("daysOfMonth"),
        fields.get("timeZone"));
  }

  /// The fields that give a schedule; empty if only YAML can express it.
  static Optional<WindowFields> of(SilenceWindows schedule) {
    List<TimeInterval> intervals =
        schedule.intervals().stream().map(WindowFields::explicit).toList();
    List<Range> times =
        intervals.stream().flatMap(each -> each.times().orElseThrow().stream()).toList();
    if (times.isEmpty()) {
      return Optional.empty();
    }
    TimeInterval first = intervals.getFirst();
    var fields =
        new WindowFields(
            days(first),
            time(times.getFirst().begin()),
            time(times.getLast().end()),
            first.daysOfMonth().orElse(List.of()).stream()
                .map(each -> each.begin() + (each.begin() == each.end() ? "" : ":" + each.end()))
                .collect(Collectors.joining(", ")),
            first.location().equals(ZoneOffset.UTC) ? "UTC" : first.location().getId());
    try {
      return Optional.of(fields).filter(each -> each.schedule().intervals().equals(intervals));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /// @throws IllegalArgumentException if a field is invalid
  SilenceWindows schedule() {
    if (days.isEmpty()) {
      throw new IllegalArgumentException("Choose at least one weekday.");
    }
    int start = minute(from);
    int end = minute(to) == 0 ? DAY_MINUTES : minute(to);
    if (start < end) {
      return new SilenceWindows(List.of(interval(0, new Range(start, end))));
    }
    if (!daysOfMonth.isEmpty()) {
      throw new IllegalArgumentException(
          "With days of the month, a window must end by midnight. Add a second recurring"
              + " silence for the rest.");
    }
    return new SilenceWindows(
        List.of(interval(0, new Range(start, DAY_MINUTES)), interval(1, new Range(0, end))));
  }

  List<Choice> weekdays() {
    return WEEK.stream().map(day -> new Choice(day, days.contains(day))).toList();
  }

  /// Such as `Sat, Sun from 22:00 to 06:00 on the next day (UTC)`.
  String summary() {
    return "%s from %s to %s%s (%s)%s"
        .formatted(
            days.equals(WEEK) ? "Every day" : String.join(", ", days),
            from,
            to,
            minute(to) > minute(from) ? "" : " on the next day",
            timeZone,
            daysOfMonth.isEmpty() ? "" : ", only on these days of the month: " + daysOfMonth);
  }

  private TimeInterval interval(int daysLater, Range times) {
    return new TimeInterval(
        Optional.of(List.of(times)),
        Optional.of(ranges(days, daysLater)),
        monthDays(),
        Optional.empty(),
        Optional.empty(),
        zone());
  }

  private Optional<List<Range>> monthDays() {
    return daysOfMonth.isEmpty()
        ? Optional.empty()
        : Optional.of(Stream.of(daysOfMonth.split(",", -1)).map(WindowFields::monthDays).toList());
  }

  private static Range monthDays(String range) {
    try {
      return CalendarRanges.daysOfMonth(range.strip());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "Invalid days of the month \"%s\". Use a day such as 15, or a range such as 1:7."
              .formatted(range.strip()),
          e);
    }
  }

  private ZoneId zone() {
    try {
      return timeZone.isEmpty() ? ZoneOffset.UTC : canonical(TimeZones.of(timeZone));
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(
          "Unknown time zone \"%s\". Use a name such as Europe/Berlin.".formatted(timeZone), e);
    }
  }

  /// The same interval in the form that [#schedule] gives.
  private static TimeInterval explicit(TimeInterval interval) {
    return new TimeInterval(
        Optional.of(interval.times().orElse(List.of(new Range(0, DAY_MINUTES)))),
        Optional.of(ranges(days(interval), 0)),
        interval.daysOfMonth(),
        interval.months(),
        interval.years(),
        canonical(interval.location()));
  }

  private static ZoneId canonical(ZoneId zone) {
    return zone.getId().equals("UTC") ? ZoneOffset.UTC : zone;
  }

  private static List<String> days(TimeInterval interval) {
    List<Range> ranges = interval.weekdays().orElse(List.of(new Range(0, 6)));
    return WEEK.stream()
        .filter(day ->
            ranges.stream()
                .anyMatch(each -> each.begin() <= number(day, 0) && number(day, 0) <= each.end()))
        .toList();
  }

  private static List<Range> ranges(List<String> days, int daysLater) {
    var ranges = new ArrayList<Range>();
    for (int day : days.stream().map(name -> number(name, daysLater)).sorted().toList()) {
      boolean adjacent = !ranges.isEmpty() && ranges.getLast().end() == day - 1;
      ranges.add(new Range(adjacent ? ranges.removeLast().begin() : day, day));
    }
    return ranges;
  }

  /// Sunday is 0.
  private static int number(String day, int daysLater) {
    return (WEEK.indexOf(day) + 1 + daysLater) % WEEK.size();
  }

  private static int minute(String time) {
    try {
      return LocalTime.parse(time).toSecondOfDay() / 60;
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(
          "Invalid time \"%s\". Use the form 22:00.".formatted(time), e);
    }
  }

  private static String time(int minute) {
    return LocalTime.MIDNIGHT.plusMinutes(minute).toString();
  }
}
