package tocsin.config;

import java.util.List;
import java.util.Locale;
import tocsin.timeinterval.Range;

/// Parses calendar ranges such as `monday:friday`, `-3:-1` and `january:march`.
public final class CalendarRanges {
  private static final List<String> DAYS =
      List.of("sunday", "monday", "tuesday", "wednesday", "thursday", "friday", "saturday");
  public static final List<String> MONTHS =
      List.of(
          "january",
          "february",
          "march",
          "april",
          "may",
          "june",
          "july",
          "august",
          "september",
          "october",
          "november",
          "december");

  /// Negative days are validated against the shortest month.
  private static final int SHORTEST = 28;

  private CalendarRanges() {}

  private interface Element {
    int value(String text);
  }

  private static Range range(String text, Element element) {
    String[] parts = text.split(":", -1);
    return switch (parts.length) {
      case 1 -> Range.of(element.value(parts[0]));
      case 2 -> new Range(element.value(parts[0]), element.value(parts[1]));
      default ->
          throw new IllegalArgumentException("couldn't parse range " + text + ", invalid format");
    };
  }

  public static List<Range> weekdays(String text) {
    Range range = range(text.toLowerCase(Locale.ROOT), CalendarRanges::weekday);
    return unwrapped(range, 0, DAYS.size() - 1);
  }

  /// A range across the end of the week or year gives two, which members of every release
  /// understand.
  private static List<Range> unwrapped(Range range, int first, int last) {
    return range.begin() <= range.end()
        ? List.of(range)
        : List.of(new Range(range.begin(), last), new Range(first, range.end()));
  }

  private static int weekday(String text) {
    int day = DAYS.indexOf(text);
    check(day >= 0, text + " is not a valid weekday");
    return day;
  }

  public static List<Range> months(String text) {
    Range range = range(text.toLowerCase(Locale.ROOT), CalendarRanges::month);
    check(
        range.begin() <= range.end() || (range.begin() <= MONTHS.size() && range.end() >= 1),
        text + " is not a valid range of months: a month is from 1 to 12");
    return unwrapped(range, 1, MONTHS.size());
  }

  private static int month(String text) {
    int month = MONTHS.indexOf(text) + 1;
    return month > 0 ? month : number(text, text + " is not a valid month");
  }

  public static Range years(String text) {
    Range range = range(text, part -> number(part, part + " is not a valid year"));
    check(
        range.begin() <= range.end(),
        "end year " + range.end() + " is before start year " + range.begin());
    return range;
  }

  public static Range daysOfMonth(String text) {
    Range range = range(text, part -> number(part, part + " is not a valid day of the month"));
    for (int day : new int[] {range.begin(), range.end()}) {
      check(
          day != 0 && day >= -31 && day <= 31,
          day + " is not a valid day of the month: out of range");
    }
    check(
        range.begin() > 0 || range.end() < 0, "end day must be negative if start day is negative");
    int begin = range.begin() < 0 ? SHORTEST + range.begin() : range.begin();
    int end = range.end() < 0 ? SHORTEST + range.end() : range.end();
    check(begin <= end, "end day " + range.end() + " is always before start day " + range.begin());
    return range;
  }

  public static Range times(String start, String end) {
    var range = new Range(minute(start), minute(end));
    check(
        range.begin() < range.end(),
        "start time cannot be equal or greater than end time" + advice(start, end));
    return range;
  }

  /// How to write a range that reaches midnight.
  private static String advice(String start, String end) {
    if (start.equals("24:00")) {
      return "; a day starts at 00:00";
    }
    if (end.equals("00:00")) {
      return "; a day ends at 24:00";
    }
    return "; to cross midnight, write two ranges: [{start_time: '%s', end_time: '24:00'}, {start_time: '00:00', end_time: '%s'}]"
        .formatted(start, end);
  }

  private static int minute(String text) {
    check(
        text.matches("((([01][0-9])|(2[0-3])):[0-5][0-9])|(24:00)"),
        "couldn't parse timestamp " + text + ", invalid format");
    return 60 * Integer.parseInt(text.substring(0, 2)) + Integer.parseInt(text.substring(3));
  }

  private static int number(String text, String otherwise) {
    try {
      return Integer.parseInt(text);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(otherwise, e);
    }
  }

  private static void check(boolean holds, String otherwise) {
    if (!holds) {
      throw new IllegalArgumentException(otherwise);
    }
  }
}
