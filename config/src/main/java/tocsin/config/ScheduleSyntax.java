package tocsin.config;

import java.time.DayOfWeek;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import tocsin.silence.SilenceWindows;
import tocsin.timeinterval.Range;
import tocsin.timeinterval.TimeInterval;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlReader;

/// Reads and prints the schedule of a recurring silence in Alertmanager's time interval syntax.
public final class ScheduleSyntax {
  private ScheduleSyntax() {}

  /// Parses one time interval or a list of them, in YAML or JSON.
  ///
  /// @throws IllegalArgumentException with a line for each error
  public static SilenceWindows parse(String text) {
    var problems = new Problems();
    List<YamlNode> items =
        YamlReader.read("time intervals", text, problems)
            .filter(node -> !node.isNull() && !text.isBlank())
            .map(node -> node instanceof YamlNode.Sequence list ? list.items() : List.of(node))
            .orElse(List.of());
    SilenceWindows schedule = TimeIntervalReader.schedule(items, problems);
    if (!problems.isEmpty()) {
      throw new IllegalArgumentException(problems.report().strip());
    }
    return schedule;
  }

  /// The schedule as lists, maps and strings, for a JSON writer.
  public static List<Map<String, Object>> tree(SilenceWindows schedule) {
    return schedule.intervals().stream().map(ScheduleSyntax::fields).toList();
  }

  /// The schedule as YAML.
  public static String print(SilenceWindows schedule) {
    return tree(schedule).stream()
        .map(interval -> "- " + entries(interval, "\n  "))
        .collect(Collectors.joining("\n"));
  }

  private static String entries(Map<?, ?> map, String separator) {
    return map.entrySet().stream()
        .map(entry -> entry.getKey() + ": " + flow(entry.getValue()))
        .collect(Collectors.joining(separator));
  }

  private static String flow(Object value) {
    return switch (value) {
      case Map<?, ?> map -> "{" + entries(map, ", ") + "}";
      case List<?> list ->
          list.stream().map(ScheduleSyntax::flow).collect(Collectors.joining(", ", "[", "]"));
      default -> "'" + value + "'";
    };
  }

  private static Map<String, Object> fields(TimeInterval interval) {
    var fields = new LinkedHashMap<String, Object>();
    interval
        .weekdays()
        .ifPresent(all -> fields.put("weekdays", ranges(all, ScheduleSyntax::weekday)));
    interval
        .daysOfMonth()
        .ifPresent(all -> fields.put("days_of_month", ranges(all, String::valueOf)));
    interval.months().ifPresent(all -> fields.put("months", ranges(all, String::valueOf)));
    interval.years().ifPresent(all -> fields.put("years", ranges(all, String::valueOf)));
    interval
        .times()
        .ifPresent(all -> fields.put("times", all.stream().map(ScheduleSyntax::times).toList()));
    fields.put(
        "location",
        interval.location().equals(ZoneOffset.UTC) ? "UTC" : interval.location().getId());
    return fields;
  }

  private static List<String> ranges(List<Range> ranges, IntFunction<String> name) {
    return ranges.stream()
        .map(range ->
            name.apply(range.begin())
                + (range.begin() == range.end() ? "" : ":" + name.apply(range.end())))
        .toList();
  }

  private static String weekday(int day) {
    return DayOfWeek.SUNDAY.plus(day).name().toLowerCase(Locale.ROOT);
  }

  private static Map<String, String> times(Range range) {
    var times = new LinkedHashMap<String, String>();
    times.put("start_time", time(range.begin()));
    times.put("end_time", time(range.end()));
    return times;
  }

  private static String time(int minute) {
    return String.format(Locale.ROOT, "%02d:%02d", minute / 60, minute % 60);
  }
}
