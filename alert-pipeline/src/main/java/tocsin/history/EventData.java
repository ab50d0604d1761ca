package tocsin.history;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tocsin.labels.Matcher;

/// The structured part of an event. Events written by 0.1.0 have none.
public sealed interface EventData {
  /// Data without fields.
  enum Marker implements EventData {
    /// No data.
    NONE,
    /// A member left a notification to the peer whose turn it was.
    STANDBY
  }

  /// The times of an alert that was received, resolved or expired.
  ///
  /// @param expiredAt when the stored version of the alert expired, if it did
  /// @param fromRule whether Tocsin raised it, as opposed to a client of the API
  record Lifetime(Instant startsAt, Optional<Instant> expiredAt, boolean fromRule)
      implements EventData {}

  /// A delivery.
  ///
  /// @param firing the number of firing alerts, which the event lists first
  record Sent(int firing) implements EventData {}

  /// A failed attempt.
  ///
  /// @param reason the value of the metric label `reason`
  /// @param cause the provider's reply or the network error
  record Failure(String reason, String cause) implements EventData {}

  /// An acknowledgement and its expiry.
  record Acknowledged(Instant until) implements EventData {}

  /// A version of a silence.
  record SilenceCopy(
      String id, List<Matcher> matchers, Instant startsAt, Instant endsAt, Instant updatedAt)
      implements EventData {}
}
