package tocsin.server.api.events;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tocsin.metering.RequestMemory;
import tocsin.server.responses.ApiJson;

/// A part of an event. Its errors are [IllegalArgumentException]s that name the field, and quote no
/// value, because that could be the key.
///
/// @param prefix such as `payload.`
record EventJson(JsonNode node, String prefix) {
  static EventJson parse(byte[] bytes, int maxBytes) {
    if (bytes.length > maxBytes) {
      throw new IllegalArgumentException("the body has more than " + maxBytes + " bytes");
    }
    RequestMemory.charge(16L * bytes.length);
    try {
      JsonNode top = ApiJson.MAPPER.readTree(bytes);
      if (top.isObject()) {
        return new EventJson(top, "");
      }
    } catch (IOException _) {
      // Reported below.
    }
    throw new IllegalArgumentException("the body is not a JSON object");
  }

  IllegalArgumentException invalid(String field, String problem) {
    return new IllegalArgumentException("'" + prefix + field + "' " + problem);
  }

  /// Empty if the field is missing. A number counts as its text.
  String text(String field) {
    JsonNode value = node.path(field);
    if (value.isContainerNode()) {
      throw invalid(field, "must be a string");
    }
    return wellFormed(value.asText(""));
  }

  String textOr(String field, String ifBlank) {
    return text(field).isBlank() ? ifBlank : text(field);
  }

  /// Empty unless the field has a time. Senders write the year 1 for none.
  Optional<Instant> time(String field) {
    try {
      return Optional.of(Instant.parse(node.path(field).asText("")))
          .filter(Instant.EPOCH::isBefore);
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }

  String required(String field) {
    String text = text(field);
    if (text.isBlank()) {
      throw invalid(field, "is missing or blank");
    }
    return text;
  }

  String oneOf(String field, String... words) {
    String word = required(field).toLowerCase(Locale.ROOT);
    if (!List.of(words).contains(word)) {
      throw invalid(field, "must be one of " + String.join(", ", words));
    }
    return word;
  }

  EventJson object(String field) {
    if (node.hasNonNull(field) && !node.get(field).isObject()) {
      throw invalid(field, "must be an object");
    }
    return new EventJson(node.path(field), prefix + field + ".");
  }

  List<EventJson> list(String field) {
    JsonNode items = node.path(field);
    if (node.hasNonNull(field) && !items.isArray()) {
      throw invalid(field, "must be a list");
    }
    return IntStream.range(0, items.size())
        .mapToObj(i -> new EventJson(items.get(i), prefix + field + "[" + i + "]."))
        .toList();
  }

  /// The fields of this object, whose names must pass a test.
  Map<String, String> texts(Predicate<String> isName) {
    var texts = new HashMap<String, String>();
    for (Map.Entry<String, JsonNode> each : node.properties()) {
      if (!isName.test(each.getKey())) {
        throw new IllegalArgumentException(
            "'" + prefix.replaceFirst("\\.$", "") + "' has an invalid name");
      }
      texts.put(each.getKey(), text(each.getKey()));
    }
    return texts;
  }

  /// Any value as lines of text.
  String printed(String field) {
    JsonNode value = node.path(field);
    return value.isObject()
        ? value
            .propertyStream()
            .map(each -> wellFormed(each.getKey()) + ": " + printed(each.getValue()))
            .collect(Collectors.joining("\n"))
        : printed(value);
  }

  private static String printed(JsonNode value) {
    return wellFormed(value.isContainerNode() ? value.toString() : value.asText(""));
  }

  /// JSON can spell half of a surrogate pair, which no stored text can hold.
  private static String wellFormed(String text) {
    return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
  }
}
