package tocsin.server.shadow;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.util.concurrent.RateLimiter;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;

/// Asks Alertmanager what keeps it from sending a notification that Tocsin would send.
final class RemoteDiagnosis {
  /// During an alert storm, a trial must not add much load to the system that is paging.
  private static final double REQUESTS_PER_SECOND = 10;

  private static final Duration MAX_WAIT = Duration.ofMillis(500);

  private final AlertmanagerClient client;

  /// Alertmanager refuses all its readers beyond a few requests at once.
  private final Semaphore requests = new Semaphore(2);

  private final RateLimiter limiter = RateLimiter.create(REQUESTS_PER_SECOND);

  RemoteDiagnosis(AlertmanagerClient client) {
    this.client = client;
  }

  /// Returns the empty string if no cause is found.
  String find(GroupNotification sent, Labels groupLabels) throws InterruptedException {
    if (!limiter.tryAcquire(MAX_WAIT)
        || !requests.tryAcquire(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
      return "";
    }
    var alerts = new HashMap<Labels, JsonNode>();
    try {
      client
          .alerts(groupLabels)
          .forEach(alert -> alerts.put(AlertmanagerJson.labels(alert), alert));
    } catch (IOException | IllegalArgumentException e) {
      return "Reading Alertmanager's alerts failed: " + e.getMessage();
    } finally {
      requests.release();
    }
    return Stream.concat(
            sent.firing().stream()
                .flatMap(labels -> problem(labels, alerts.get(labels), sent.receiver()).stream()),
            sent.resolved().stream()
                .filter(alerts::containsKey)
                .map(labels -> labels + " was still firing in Alertmanager"))
        .findFirst()
        .orElse("");
  }

  private static Optional<String> problem(
      Labels labels, @Nullable JsonNode alert, String receiver) {
    if (alert == null) {
      return Optional.of("Alertmanager did not have " + labels);
    }
    for (String cause : List.of("silenced", "inhibited", "muted")) {
      JsonNode by = alert.path("status").path(cause + "By");
      if (!by.isEmpty()) {
        return Optional.of(
            "%s was %s by %s in Alertmanager".formatted(labels, cause, by.path(0).asText()));
      }
    }
    List<String> receivers = alert.path("receivers").findValuesAsText("name");
    return receivers.contains(receiver)
        ? Optional.empty()
        : Optional.of("Alertmanager routes the alert to " + String.join(", ", receivers));
  }
}
