package tocsin.slack;

import java.util.List;
import java.util.Map;
import tocsin.integration.Json;

/// Builds and reads Block Kit objects.
final class Blocks {
  private Blocks() {}

  static Map<String, Object> plainText(String text) {
    return Map.of("type", "plain_text", "text", text);
  }

  /// A line of small text.
  static Map<String, Object> note(String mrkdwn) {
    return Map.of("type", "context", "elements", List.of(Map.of("type", "mrkdwn", "text", mrkdwn)));
  }

  /// The objects in a list field; none if it is absent.
  static List<Map<String, Object>> list(Map<String, Object> owner, String key) {
    return owner.get(key) instanceof List<?> items
        ? items.stream().map(item -> Json.object((Object) item)).toList()
        : List.of();
  }
}
