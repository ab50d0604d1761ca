package tocsin.server.cli.routingtest;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.labels.Labels;

/// The inputs and assertions of a test that need `tocsin_config`. Times count from its start.
///
/// @param calendars by schedule, a file in place of its calendar's URL
/// @param problemAlerts whether the test asks for the alerts about problems
public record Scenario(
    List<Ack> acks,
    List<Cover> overrides,
    List<Outage> failures,
    List<Pings> pings,
    Map<String, Path> calendars,
    List<PagingCheck> checks,
    boolean problemAlerts) {

  /// From one time to just before another.
  record Period(Duration from, Duration until) {
    boolean contains(Duration time) {
      return time.compareTo(from) >= 0 && time.compareTo(until) < 0;
    }
  }

  /// Acknowledges the firing alerts that have some labels.
  record Ack(Labels labels, Period period) {}

  /// An override of a schedule.
  record Cover(String schedule, Optional<String> add, Optional<String> remove, Period period) {}

  /// Lets every integration of a receiver fail.
  record Outage(String receiver, Kind kind, Period period) {
    /// How it fails.
    enum Kind {
      REJECTED,
      UNAVAILABLE,
      NOT_ANSWERED,
      NOT_DELIVERED
    }
  }

  /// Pings a heartbeat once, or repeatedly.
  record Pings(String heartbeat, Optional<Duration> every, Period period) {}

  /// Exactly the pages of a period for the alerts that have some labels.
  record PagingCheck(Period period, Labels labels, List<ExpectedPage> expected) {}

  /// Empty fields are not checked.
  record ExpectedPage(Optional<Duration> at, Optional<String> person, Optional<String> receiver) {}
}
