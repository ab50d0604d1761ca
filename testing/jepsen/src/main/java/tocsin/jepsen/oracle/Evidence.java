package tocsin.jepsen.oracle;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;

/// What a run observed. The oracle's times are those of the original samples.
///
/// @param end the last time that the oracle has evaluated; the cluster has run for longer
/// @param incidents the oracle's, in order of their start
/// @param notifications the cluster's, in order of arrival
/// @param settle the highest `settle` of any member, at each reading
/// @param timers each `activeAt` that a member reported for an alert that is always pending
/// @param rewinds how many the members have run, if none has restarted
/// @param expected the oracle's series
/// @param stored the series of each member
/// @param errors the reasons why the oracle's results cannot be relied on
record Evidence(
    Timing timing,
    Instant end,
    List<Incident> incidents,
    List<Notification> notifications,
    List<Disturbance> disturbances,
    NavigableMap<Instant, Duration> settle,
    Map<Alert, List<String>> timers,
    long rewinds,
    Series expected,
    SortedMap<String, Series> stored,
    List<String> errors) {
  record Alert(String name, String instance) {
    @Override
    public String toString() {
      return instance.isEmpty() ? name : name + "/" + instance;
    }
  }

  /// @param start the evaluation at which the alert fired
  /// @param end the first evaluation at which it no longer did
  record Incident(Alert alert, Instant start, Optional<Instant> end) {
    boolean endsAfter(Instant time) {
      return end.map(time::isBefore).orElse(true);
    }

    @Override
    public String toString() {
      return alert + " from " + start + end.map(time -> " to " + time).orElse(" on");
    }
  }

  record Notification(Alert alert, Instant at, boolean firing, Instant startsAt) {
    @Override
    public String toString() {
      return "%s %s at %s (startsAt %s)"
          .formatted(alert, firing ? "firing" : "resolved", at, startsAt);
    }
  }

  /// An injected fault, or a lag that was measured.
  record Disturbance(SampleFault fault, String victim, Instant from, Instant to) {}

  /// The values of series, by their labels and time.
  record Series(SortedMap<String, SortedMap<Instant, Double>> values) {}
}
