package tocsin.server.replay;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import tocsin.template.TimeZones;

/// The hours that reports count as night.
///
/// @param to may be on the next day
public record Night(LocalTime from, LocalTime to, ZoneId zone) {
  /// 22:00 to 06:00 UTC.
  public static final Night DEFAULT =
      new Night(LocalTime.of(22, 0), LocalTime.of(6, 0), ZoneOffset.UTC);

  /// Parses hours such as `22:00-06:00` in a zone such as `Europe/Berlin` or `+02:00`.
  ///
  /// @throws IllegalArgumentException if either is invalid
  public static Night parse(String hours, String zone) {
    String[] ends = hours.strip().split("\\s*-\\s*", -1);
    if (ends.length != 2) {
      throw new IllegalArgumentException(
          "night: expected hours such as 22:00-06:00, got \"" + hours + "\"");
    }
    try {
      return new Night(time(ends[0]), time(ends[1]), TimeZones.of(zone.strip()));
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(
          "night: expected hours such as 22:00-06:00 and a time zone such as"
              + " Europe/Berlin, got \""
              + hours
              + "\" and \""
              + zone
              + "\"",
          e);
    }
  }

  private static LocalTime time(String text) {
    return LocalTime.parse(text.length() == 4 ? "0" + text : text);
  }

  /// The hours as [#parse] accepts them.
  public String hours() {
    return from + "-" + to;
  }

  public String zoneName() {
    return zone.equals(ZoneOffset.UTC) ? "UTC" : zone.getId();
  }

  public boolean has(Instant at) {
    LocalTime time = LocalTime.ofInstant(at, zone);
    boolean started = !time.isBefore(from);
    boolean over = !time.isBefore(to);
    return from.isBefore(to) ? started && !over : started || !over;
  }

  @Override
  public String toString() {
    return from + " to " + to + " " + zoneName();
  }
}
