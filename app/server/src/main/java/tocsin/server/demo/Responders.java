package tocsin.server.demo;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Plays the on-call engineers of the demo: silences one alert, takes two groups, adds a note, and
/// pages another team.
final class Responders {
  private final DemoClient client;
  private final Set<String> toAcknowledge = new HashSet<>(Set.of("ReplicationLagHigh", "NodeDown"));
  private boolean silenced;

  Responders(DemoClient client) {
    this.client = client;
  }

  void respond() throws IOException, InterruptedException {
    if (!silenced) {
      silence();
      silenced = true;
    }
    if (toAcknowledge.isEmpty()) {
      return;
    }
    for (JsonNode alert : client.get("/api/v2/alerts")) {
      if (toAcknowledge.remove(alert.at("/labels/alertname").asText())) {
        take(alert);
      }
    }
  }

  private void take(JsonNode alert) throws IOException, InterruptedException {
    String id = alert.path("fingerprint").asText();
    String by = alert.at("/labels/team").asText() + "-oncall";
    client.post(
        "/api/tocsin/v1/acks",
        Map.of("fingerprint", id, "group", true, "createdBy", by, "comment", "Investigating"));
    client.post(
        "/api/tocsin/v1/notes",
        Map.of(
            "fingerprint",
            id,
            "group",
            true,
            "createdBy",
            by,
            "text",
            "Nothing was deployed today."));
    if (toAcknowledge.isEmpty()) {
      String receiver = alert.at("/receivers/0/name").asText();
      client.post(
          "/api/tocsin/v1/pages",
          Map.of(
              "fingerprint",
              id,
              "receiver",
              receiver,
              "createdBy",
              by,
              "note",
              "Can somebody check the network?"));
    }
  }

  private void silence() throws IOException, InterruptedException {
    Instant now = Instant.now();
    client.post(
        "/api/v2/silences",
        Map.of(
            "matchers",
            List.of(Map.of("name", "alertname", "value", "BackupTooOld", "isRegex", false)),
            "startsAt",
            now.toString(),
            "endsAt",
            now.plus(Duration.ofHours(4)).toString(),
            "createdBy",
            "data-oncall",
            "comment",
            "Backups are paused while the bucket is migrated."));
  }
}
