package tocsin.server.shadow;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Map;
import java.util.stream.Collectors;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.silence.Silence;

/// Reads Alertmanager's JSON. Methods throw IllegalArgumentException for anything malformed.
final class AlertmanagerJson {
  private static final ObjectMapper JSON = new ObjectMapper();

  private AlertmanagerJson() {}

  static JsonNode parse(String text) {
    try {
      return JSON.readTree(text);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("invalid JSON", e);
    }
  }

  static GroupNotification webhook(JsonNode payload) {
    var firing = new ArrayList<Labels>();
    var resolved = new ArrayList<Labels>();
    for (JsonNode alert : nonEmpty(payload, "alerts")) {
      switch (text(alert, "status")) {
        case "firing" -> firing.add(labels(alert));
        case "resolved" -> resolved.add(labels(alert));
        default -> throw new IllegalArgumentException("status must be firing or resolved");
      }
    }
    // Alertmanager escapes the name as if for a regular expression.
    String receiver = text(payload, "receiver").replaceAll("\\\\(\\p{Punct})", "$1");
    return new GroupNotification(
        receiver,
        text(payload, "groupKey"),
        firing,
        resolved,
        Math.max(0, payload.path("truncatedAlerts").asInt()));
  }

  static Labels labels(JsonNode alert) {
    return Labels.of(texts(nonEmpty(alert, "labels")));
  }

  static Silence silence(JsonNode silence) {
    Instant endsAt = time(silence, "endsAt");
    Instant updatedAt = time(silence, "updatedAt");
    return new Silence(
        text(silence, "id"),
        nonEmpty(silence, "matchers").valueStream().map(AlertmanagerJson::matcher).toList(),
        time(silence, "startsAt"),
        endsAt,
        updatedAt,
        silence.path("createdBy").asText(""),
        silence.path("comment").asText(""),
        texts(silence.path("annotations")),
        !endsAt.isAfter(updatedAt));
  }

  private static Matcher matcher(JsonNode matcher) {
    boolean equal = matcher.path("isEqual").asBoolean(true);
    MatchType type =
        matcher.path("isRegex").asBoolean()
            ? (equal ? MatchType.MATCHES : MatchType.NOT_MATCHES)
            : (equal ? MatchType.EQUAL : MatchType.NOT_EQUAL);
    return Matcher.of(type, text(matcher, "name"), text(matcher, "value"));
  }

  private static Map<String, String> texts(JsonNode object) {
    return object
        .propertyStream()
        .collect(Collectors.toMap(Map.Entry::getKey, pair -> pair.getValue().asText()));
  }

  private static JsonNode nonEmpty(JsonNode object, String field) {
    if (object.path(field).isEmpty()) {
      throw new IllegalArgumentException(field + " is missing or empty");
    }
    return object.path(field);
  }

  private static String text(JsonNode object, String field) {
    if (!object.path(field).isTextual()) {
      throw new IllegalArgumentException(field + " must be a string");
    }
    return object.path(field).asText();
  }

  private static Instant time(JsonNode object, String field) {
    try {
      return Instant.parse(text(object, field));
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(field + " must be an RFC 3339 time", e);
    }
  }
}
