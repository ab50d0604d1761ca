package tocsin.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import tocsin.alert.Alert;
import tocsin.notify.Notification;
import tocsin.notify.SendResult;
import tocsin.testkit.SimLoop;

/// A receiver that records notifications by the true clock.
final class SimReceiver {
  private final SimLoop time;
  private final List<Page> pages = new ArrayList<>();
  private Instant awayUntil = Instant.MIN;
  private Duration maxLatency = Duration.ofMillis(60);
  private Duration latency = Duration.ZERO;

  /// A received notification.
  ///
  /// @param alerts its alerts with their start times; `+` is firing and `-` resolved
  /// @param key the idempotency key
  record Page(Instant at, String from, String group, List<String> alerts, String key) {
    boolean contains(String state) {
      return alerts.contains(state);
    }
  }

  SimReceiver(SimLoop time) {
    this.time = time;
  }

  /// Responds with 503 for a while.
  void away(Duration span) {
    awayUntil = time.now().plus(span);
  }

  SendResult receive(String from, Notification notification) {
    if (time.now().isBefore(awayUntil)) {
      return new SendResult.Retryable(Duration.ZERO, SendResult.FailureReason.SERVER_ERROR, "503");
    }
    var alerts = new TreeSet<String>();
    notification
        .alerts()
        .forEach(alert -> alerts.add(state(alert, alert.isResolved(notification.now()))));
    pages.add(
        new Page(
            time.now(),
            from,
            notification.groupKey(),
            List.copyOf(alerts),
            notification.idempotencyKey()));
    return new SendResult.Delivered(java.util.Map.of(), "ok");
  }

  private static String state(Alert alert, boolean ended) {
    return (ended ? "-" : "+") + alert.labels().get("instance") + "@" + alert.startsAt();
  }

  List<Page> pages() {
    return pages;
  }

  Duration maxLatency() {
    return maxLatency;
  }

  void maxLatency(Duration max) {
    maxLatency = max;
  }

  /// Runs a request that has been in flight for `took`.
  void serve(Duration took, Runnable request) {
    latency = took;
    request.run();
  }

  /// When the request that is being served left its sender.
  Instant requestStart() {
    return time.now().minus(latency);
  }
}
