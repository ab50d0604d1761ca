package tocsin.server.cli.command;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import tocsin.duration.DurationText;
import tocsin.labels.Quoting;

/// Reads a time as people type it.
public final class TimeArgument {
  private TimeArgument() {}

  /// Parses a time or a duration.
  ///
  /// @param origin from which a duration counts
  /// @param zone that of a time without an offset
  public static Instant parse(String text, Instant origin, ZoneId zone) {
    String time = text.strip().replaceFirst(" +", "T").replaceFirst("T(\\d:)", "T0$1");
    try {
      if (!time.contains(":")) {
        return origin.plus(DurationText.parse(time));
      }
      return time.matches(".*T[\\d:.]+")
          ? LocalDateTime.parse(time).atZone(zone).toInstant()
          : OffsetDateTime.parse(time).toInstant();
    } catch (DateTimeException | IllegalArgumentException _) {
      throw new CommandException(
          "not a time: "
              + Quoting.quote(text)
              + "; expected one such as 2027-03-22T09:00:00Z or '2027-03-22 09:00',"
              + " or a duration such as 8h");
    }
  }
}
