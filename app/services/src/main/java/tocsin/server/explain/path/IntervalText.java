package tocsin.server.explain.path;

import static java.util.stream.Collectors.joining;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import tocsin.timeinterval.Range;
import tocsin.timeinterval.TimeInterval;

/// Describes time intervals field by field.
final class IntervalText {
  private static final DateTimeFormatter LOCAL =
      DateTimeFormatter.ofPattern("EEEE d MMMM HH:mm", Locale.ENGLISH);

  private IntervalText() {}

  private enum Field {
    TIMES,
    WEEKDAYS,
    DAYS_OF_MONTH,
    MONTHS,
    YEARS;

    String key() {
      return name().toLowerCase(Locale.ROOT);
    }

    Optional<List<Range>> of(TimeInterval interval) {
      return switch (this) {
        case TIMES -> interval.times();
        case WEEKDAYS -> interval.weekdays();
        case DAYS_OF_MONTH -> interval.daysOfMonth();
        case MONTHS -> interval.months();
        case YEARS -> interval.years();
      };
    }

    boolean excludes(TimeInterval interval, Instant at) {
      Function<Field, Optional<List<Range>>> only =
          field -> field == this ? of(interval) : Optional.empty();
      return !new TimeInterval(
              only.apply(TIMES),
              only.apply(WEEKDAYS),
              only.apply(DAYS_OF_MONTH),
              only.apply(MONTHS),
              only.apply(YEARS),
              interval.location())
          .contains(at);
    }

    String text(Range range) {
      return text(range.begin()) + (range.begin() == range.end() ? "" : " to " + text(range.end()));
    }

    String text(int value) {
      return switch (this) {
        case TIMES -> String.format(Locale.ROOT, "%02d:%02d", value / 60, value % 60);
        case WEEKDAYS -> DayOfWeek.SUNDAY.plus(value).name().toLowerCase(Locale.ROOT);
        case DAYS_OF_MONTH, MONTHS, YEARS -> Integer.toString(value);
      };
    }
  }

  static String of(List<TimeInterval> parts) {
    return parts.isEmpty()
        ? "never"
        : ShortForms.cut(parts.stream().map(IntervalText::of).collect(joining("; or ")));
  }

  private static String of(TimeInterval interval) {
    String fields =
        Stream.of(Field.values())
            .flatMap(field ->
                field
                    .of(interval)
                    .map(ranges ->
                        field.key()
                            + " "
                            + (ranges.isEmpty()
                                ? "none"
                                : ranges.stream().map(field::text).collect(joining(" or "))))
                    .stream())
            .collect(joining(", "));
    return fields.isEmpty() ? "always" : fields + ", location " + zone(interval);
  }

  private static String zone(TimeInterval interval) {
    return interval.location().equals(ZoneOffset.UTC) ? "UTC" : interval.location().getId();
  }

  static String local(TimeInterval interval, Instant at) {
    return LOCAL.format(at.atZone(interval.location())) + " in " + zone(interval);
  }

  /// Names the fields that exclude a time from the nearest part.
  static String whyOutside(List<TimeInterval> parts, Instant at) {
    return parts.stream()
        .min(Comparator.comparingInt(each -> excluding(each, at).size()))
        .map(each ->
            local(each, at) + " is outside its " + String.join(" and ", excluding(each, at)))
        .orElse("it is empty");
  }

  private static List<String> excluding(TimeInterval interval, Instant at) {
    return Stream.of(Field.values())
        .filter(field -> field.excludes(interval, at))
        .map(Field::key)
        .toList();
  }
}
