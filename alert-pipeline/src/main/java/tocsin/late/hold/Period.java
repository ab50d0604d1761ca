package tocsin.late.hold;

import java.time.Instant;
import tocsin.alert.Alert;
import tocsin.alert.EndTimes;

/// A stretch of time. The end is exclusive.
public record Period(Instant start, Instant end) {
  public static Period of(Alert alert) {
    return new Period(alert.startsAt(), alert.endsAt());
  }

  public boolean overlaps(Period other) {
    return start.isBefore(other.end) && other.start.isBefore(end);
  }

  /// Whether it is what a rewind leaves of a page that never fired.
  public boolean isWithdrawn() {
    return EndTimes.isWithdrawn(start, end);
  }

  public boolean contains(Period other) {
    return !other.start.isBefore(start) && !other.end.isAfter(end);
  }
}
