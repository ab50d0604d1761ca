package tocsin.oncall;

import java.time.Instant;

/// A period in which one person is on call without a break, for one reason.
public record Shift(String person, Instant startsAt, Instant endsAt, Source source) {
  /// Why a person is on call.
  public enum Source {
    ROTATION,
    CALENDAR,
    OVERRIDE
  }
}
