package tocsin.config;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import tocsin.silence.SilenceWindows;
import tocsin.template.TimeZones;
import tocsin.timeinterval.Range;
import tocsin.timeinterval.TimeInterval;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;

/// Reads `time_intervals` and the older `mute_time_intervals`.
public final class TimeIntervalReader {
  private TimeIntervalReader() {}

  public static Map<String, List<TimeInterval>> read(Fields top) {
    var all = new LinkedHashMap<String, List<TimeInterval>>();
    read(top, "mute_time_intervals", "mute time interval", all);
    read(top, "time_intervals", "time interval", all);
    return all;
  }

  private static void read(
      Fields top, String key, String what, Map<String, List<TimeInterval>> all) {
    for (YamlNode item : top.items(key)) {
      Fields fields = Fields.of(item, top.problems());
      String name = fields.text("name", "");
      if (name.isEmpty()) {
        top.problems().add(item, "missing name in " + what);
      }
      var intervals = new ArrayList<TimeInterval>();
      List<YamlNode> periods = fields.items("time_intervals");
      for (YamlNode period : periods) {
        Fields ofPeriod = Fields.of(period, top.problems());
        intervals.add(interval(ofPeriod));
        if (periods.size() > 1 && ofPeriod.keys().equals(Set.of("location"))) {
          top.problems()
              .advise(
                  period,
                  new Diagnostic(
                      "this dash starts a period without limits, so the interval always applies",
                      "remove the dash"));
        }
      }
      if (all.put(name, intervals) != null) {
        fields.problem("name", what + " \"" + name + "\" is not unique");
      }
      fields.done(what);
    }
  }

  public static TimeInterval interval(Fields fields) {
    return interval(fields, ZoneOffset.UTC);
  }

  /// Reads one period of an interval.
  ///
  /// @param location applies unless the interval has its own
  public static TimeInterval interval(Fields fields, ZoneId location) {
    var interval =
        new TimeInterval(
            times(fields),
            ranges(fields, "weekdays", CalendarRanges::weekdays)
                .map(days -> days.stream().flatMap(List::stream).toList()),
            ranges(fields, "days_of_month", CalendarRanges::daysOfMonth),
            ranges(fields, "months", CalendarRanges::months)
                .map(months -> months.stream().flatMap(List::stream).toList()),
            ranges(fields, "years", CalendarRanges::years),
            fields.parsed("location", TimeIntervalReader::zone).orElse(location));
    fields.done("time interval");
    return interval;
  }

  public static ZoneId zone(String name) {

    try {
      return TimeZones.of(name);
    } catch (DateTimeException e) {
      throw new IllegalArgumentException("unknown time zone " + name, e);
    }
  }

  private static <T> Optional<List<T>> ranges(
      Fields fields, String key, Function<String, T> parse) {
    if (fields.node(key).isEmpty()) {
      return Optional.empty();
    }
    var ranges = new ArrayList<T>();
    for (String text : fields.texts(key)) {
      try {
        ranges.add(parse.apply(text));
      } catch (IllegalArgumentException e) {
        fields.problem(key, String.valueOf(e.getMessage()));
      }
    }
    return Optional.of(ranges);
  }

  private static Optional<List<Range>> times(Fields fields) {
    if (fields.node("times").isEmpty()) {
      return Optional.empty();
    }
    var ranges = new ArrayList<Range>();
    for (YamlNode item : fields.items("times")) {
      Fields range = Fields.of(item, fields.problems());
      Optional<String> start = range.text("start_time");
      Optional<String> end = range.text("end_time");
      range.done("time range");
      if (start.isEmpty() || end.isEmpty()) {
        fields.problems().add(item, "both start and end times must be provided");
        continue;
      }
      try {
        ranges.add(CalendarRanges.times(start.get(), end.get()));
      } catch (IllegalArgumentException e) {
        fields.problems().add(item, String.valueOf(e.getMessage()));
      }
    }
    return Optional.of(ranges);
  }

  /// Reads the intervals of a recurring silence.
  public static SilenceWindows schedule(List<YamlNode> items, Problems problems) {
    return new SilenceWindows(
        items.stream().map(item -> interval(Fields.of(item, problems))).toList());
  }
}
