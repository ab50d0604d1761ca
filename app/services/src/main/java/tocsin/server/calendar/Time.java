package tocsin.server.calendar;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/// A date, or a time on the wall clock of a zone.
record Time(LocalDateTime wall, Zone zone, boolean isDate) {
  private static final DateTimeFormatter FORMAT =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss", Locale.ROOT);

  /// Turns wall times into instants.
  @FunctionalInterface
  interface Zone {
    Zone UTC = wall -> wall.toInstant(ZoneOffset.UTC);

    Instant instant(LocalDateTime wall);
  }

  /// Parses `20270322`, `20270322T090000` or `20270322T080000Z`.
  ///
  /// @param zone for the first two
  static Time parse(String text, Zone zone) {
    if (!text.matches("\\d{8}(T\\d{6}Z?)?")) {
      throw new IllegalArgumentException("it has an invalid date or time");
    }
    boolean isDate = !text.contains("T");
    return new Time(
        LocalDateTime.parse(isDate ? text + "T000000" : text.replace("Z", ""), FORMAT),
        text.endsWith("Z") ? Zone.UTC : zone,
        isDate);
  }

  Instant instant() {
    return zone.instant(wall);
  }

  Time at(LocalDateTime other) {
    return new Time(other, zone, isDate);
  }

  /// The day that this means for an all-day event. Outlook writes its midnight as a time, which in
  /// UTC can fall on the day before.
  LocalDate day(ZoneId location) {
    if (!zone.equals(Zone.UTC)) {
      return wall.toLocalDate();
    }
    LocalDate nearest = LocalDate.ofInstant(instant().plus(Duration.ofHours(12)), location);
    boolean endOfDay = wall.getMinute() == 59 || wall.getSecond() == 59;
    return endOfDay ? nearest.minusDays(1) : nearest;
  }
}
