package tocsin.server.shadow;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The comparison of Tocsin's notifications with Alertmanager's.
///
/// @param warnings what makes the report incomplete
/// @param rows newest first
public record ShadowReport(List<String> warnings, List<Row> rows) {
  /// How a notification compares.
  public enum Result {
    /// Both sent it, and Tocsin was not later than the tolerance allows.
    MATCHING,
    /// Only Alertmanager sent it.
    MISSING,
    /// Only Tocsin would have sent it.
    EXTRA,
    /// Both sent it, but Tocsin later.
    LATE,
    /// One sent it, and the other is still within the tolerance.
    PENDING,
    /// It differs because Tocsin mutes differently on purpose.
    DELIBERATE;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// One notification.
  ///
  /// @param delay Tocsin's time minus Alertmanager's, if both sent it
  public record Row(
      Result result, Observation notification, Optional<Duration> delay, String reason) {}

  public int count(Result result) {
    return (int) rows.stream().filter(row -> row.result() == result).count();
  }
}
