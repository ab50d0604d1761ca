package tocsin.slack;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tocsin.integration.Json;
import tocsin.integration.JsonObject;

/// Rebuilds a message with a note above its buttons. The buttons stay, because an acknowledgement
/// or silence can end while the message is still the latest.
record ClickedMessage(SlackClick click, String note) {
  private static final String NOTES = SlackButtons.PREFIX + "notes";
  private static final int MAX_NOTES = 3;

  /// Slack adds these to the images that it returns, but they are not valid input.
  private static final Set<String> IMAGE_METADATA =
      Set.of("image_width", "image_height", "image_bytes", "is_animated", "fallback");

  JsonObject replacement() {
    Map<String, Object> message = annotate(click.message());
    return new JsonObject()
        .with("replace_original", true)
        .some("text", message.get("text"))
        .some("blocks", message.get("blocks"))
        .some(
            "attachments",
            Blocks.list(message, "attachments").stream().map(this::annotate).toList());
  }

  /// @param owner the message or one of its attachments
  private Map<String, Object> annotate(Map<String, Object> owner) {
    var blocks = new ArrayList<Object>();
    var notes = new ArrayList<Map<String, Object>>();
    for (Map<String, Object> block : Blocks.list(owner, "blocks")) {
      String id = Json.text(block, "block_id");
      if (id.equals(NOTES)) {
        notes.addAll(Blocks.list(block, "elements"));
        continue;
      }
      if (id.equals(click.blockId())) {
        notes.add(Map.of("type", "mrkdwn", "text", note));
        blocks.add(
            Map.of(
                "type",
                "context",
                "block_id",
                NOTES,
                "elements",
                notes.stream().skip(Math.max(0, notes.size() - MAX_NOTES)).toList()));
      }
      blocks.add(withoutImageMetadata(block));
    }
    var copy = new LinkedHashMap<>(owner);
    copy.remove("id");
    copy.replace("blocks", blocks);
    return copy;
  }

  private static Object withoutImageMetadata(Object value) {
    if (value instanceof List<?> list) {
      return list.stream().map(ClickedMessage::withoutImageMetadata).toList();
    }
    if (!(value instanceof Map<?, ?>)) {
      return value;
    }
    var copy = new LinkedHashMap<>(Json.object(value));
    if (Json.text(copy, "type").equals("image")) {
      copy.keySet().removeAll(IMAGE_METADATA);
    }
    copy.replaceAll((_, field) -> withoutImageMetadata(field));
    return copy;
  }
}
