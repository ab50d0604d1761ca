package tocsin.server.cli.kubernetes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Ascii;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import tocsin.server.cli.output.Json;
import tocsin.server.kubernetes.ObjectDirectory.Rejected;
import tocsin.server.kubernetes.ObjectRef;

/// Records a Warning event on each rejected object. The event's name follows from the object's
/// version and the reason, so all members together create it once.
final class Events {
  /// Kubernetes deletes an event after an hour, and then it is created again.
  private static final Duration RENEWAL = Duration.ofMinutes(10);

  private static final Duration RETRY = Duration.ofSeconds(30);
  private static final int MAX_MESSAGE_LENGTH = 1000;
  private static final int MAX_NAME_LENGTH = 200;

  private final KubernetesApi api;
  private final PrintStream log;
  private final Map<Rejected, Instant> nextAttempt = new HashMap<>();
  private Instant pausedUntil = Instant.MIN;

  Events(KubernetesApi api, PrintStream log) {
    this.api = api;
    this.log = log;
  }

  void record(List<Rejected> rejections, Instant now) {
    nextAttempt.keySet().retainAll(Set.copyOf(rejections));
    for (Rejected rejected : rejections) {
      if (!rejected.object().uid().isEmpty()
          && !now.isBefore(pausedUntil)
          && !now.isBefore(nextAttempt.getOrDefault(rejected, now))) {
        create(rejected, now);
      }
    }
  }

  private void create(Rejected rejected, Instant now) {
    ObjectRef object = rejected.object();
    String path = "/api/v1/namespaces/" + KubernetesApi.encode(object.namespace()) + "/events";
    try {
      if (api.create(path, event(rejected, now))) {
        log.println("Recorded an event for the invalid " + object.id());
      }
      nextAttempt.put(rejected, now.plus(RENEWAL));
    } catch (IOException e) {
      log.println("Recording an event for " + object.id() + " failed: " + e.getMessage());
      if (e instanceof KubernetesApi.RefusedException) {
        nextAttempt.put(rejected, now.plus(RENEWAL));
      } else {
        pausedUntil = now.plus(RETRY);
      }
    }
  }

  private static ObjectNode event(Rejected rejected, Instant now) {
    ObjectRef object = rejected.object();
    String identity = object.uid() + " " + object.generation() + " " + rejected.reason();
    String time = now.truncatedTo(ChronoUnit.SECONDS).toString();
    ObjectNode event =
        Json.MAPPER
            .createObjectNode()
            .put("apiVersion", "v1")
            .put("kind", "Event")
            .put("type", "Warning")
            .put("reason", "InvalidConfiguration")
            .put("message", message(rejected))
            .put("firstTimestamp", time)
            .put("lastTimestamp", time)
            .put("count", 1);
    event.putObject("source").put("component", "tocsin");
    event
        .putObject("metadata")
        .put("namespace", object.namespace())
        .put(
            "name",
            Ascii.truncate(object.name(), MAX_NAME_LENGTH, "0")
                + "."
                + UUID.nameUUIDFromBytes(identity.getBytes(StandardCharsets.UTF_8)));
    event
        .putObject("involvedObject")
        .put("apiVersion", object.apiVersion())
        .put("kind", object.kind())
        .put("namespace", object.namespace())
        .put("name", object.name())
        .put("uid", object.uid());
    return event;
  }

  private static String message(Rejected rejected) {
    return Ascii.truncate(
        (rejected.lastValidRuns()
                ? "Rejected; the last valid version stays in force: "
                : "Rejected: ")
            + rejected.reason(),
        MAX_MESSAGE_LENGTH,
        "...");
  }
}
