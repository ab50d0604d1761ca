package tocsin.server.shadow;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.util.concurrent.RateLimiter;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

  /// Higher keeps Alertmanager's webhook waiting; lower reports more rows of a storm as missing.
  private static final Duration MAX_WAIT_FOR_COPY = Duration.ofSeconds(4);

  private final AlertmanagerClient client;

  /// Alertmanager refuses all its readers beyond a few requests at once.
  private final Semaphore requests = new Semaphore(2);

  private final RateLimiter limiter = RateLimiter.create(REQUESTS_PER_SECOND);

  RemoteDiagnosis(AlertmanagerClient client) {
    this.client = client;
  }

  /// Whether there are alerts, and Alertmanager is known to have all of them firing.
  boolean areAllFiring(Set<Labels> wanted) {
    Optional<Labels> shared = wanted.stream().reduce(Labels::sharedWith);
    try {
      return shared.isPresent()
          && alerts(shared.get(), MAX_WAIT_FOR_COPY).orElse(Map.of()).keySet().containsAll(wanted);
    } catch (IOException | IllegalArgumentException _) {
      return false;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /// Returns the empty string if no cause is found.
  String find(GroupNotification sent, Labels groupLabels) throws InterruptedException {
    try {
      return alerts(groupLabels, MAX_WAIT).map(alerts -> find(sent, alerts)).orElse("");
    } catch (IOException | IllegalArgumentException e) {
      return "Reading Alertmanager's alerts failed: " + e.getMessage();
    }
  }

  /// The firing alerts that have these labels. Empty if the limits allow no request in time.
  private Optional<Map<Labels, JsonNode>> alerts(Labels labels, Duration wait)
      throws IOException, InterruptedException {
    if (!limiter.tryAcquire(wait) || !requests.tryAcquire(wait.toMillis(), TimeUnit.MILLISECONDS)) {
      return Optional.empty();
    }
    try {
      var alerts = new HashMap<Labels, JsonNode>();
      client.alerts(labels).forEach(alert -> alerts.put(AlertmanagerJson.labels(alert), alert));
      return Optional.of(alerts);
    } finally {
      requests.release();
    }
  }

  private static String find(GroupNotification sent, Map<Labels, JsonNode> alerts) {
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
