package tocsin.slack;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tocsin.integration.Degradation.Cause;
import tocsin.integration.Json;
import tocsin.integration.LinkRule;
import tocsin.integration.Renderer;
import tocsin.integration.TextLimit;
import tocsin.integration.TextLimit.Unit;

/// Shortens the texts of a rendered block and removes its empty parts. Slack rejects the whole
/// message for one text that is too long or empty.
record BlockLimits(Renderer render) {
  static final int MAX_BLOCKS = 50;
  private static final LinkRule URL =
      LinkRule.of(
          "(?!.{3001})[a-zA-Z][\\w+.-]*:\\S+", "an absolute URL of at most 3000 characters");
  private static final int MAX_TEXT = 3_000;

  /// Lengths by field, or by the type of an object and its field.
  private static final Map<String, Integer> LENGTHS =
      Map.ofEntries(
          Map.entry("block_id", 255),
          Map.entry("action_id", 255),
          Map.entry("alt_text", 2_000),
          Map.entry("placeholder", 150),
          Map.entry("accessibility_label", 75),
          Map.entry("header.text", 150),
          Map.entry("section.fields", 2_000),
          Map.entry("markdown.text", 12_000),
          Map.entry("image.title", 2_000),
          Map.entry("button.text", 75),
          Map.entry("button.value", 2_000),
          Map.entry("options.text", 75),
          Map.entry("options.description", 75),
          Map.entry("options.value", 150),
          Map.entry("confirm.title", 100),
          Map.entry("confirm.text", 300),
          Map.entry("confirm.confirm", 30),
          Map.entry("confirm.deny", 30));

  /// The limit on the fields of a section, or the elements of a context or actions block.
  static int maxItems(String type) {
    return type.equals("actions") ? 25 : 10;
  }

  Optional<Map<String, Object>> apply(Map<String, Object> block) {
    return object(block, "", MAX_TEXT);
  }

  /// @param key the field that holds the object, which stands in for a missing type
  /// @param inherited the limit of that field, which applies if this is a text object
  private Optional<Map<String, Object>> object(
      Map<String, Object> source, String key, int inherited) {
    String type = String.valueOf(source.getOrDefault("type", key));
    int usual = type.equals("plain_text") || type.equals("mrkdwn") ? inherited : MAX_TEXT;
    var kept = new LinkedHashMap<String, Object>();
    source.forEach((field, value) -> {
      int max = LENGTHS.getOrDefault(type + "." + field, LENGTHS.getOrDefault(field, usual));
      value(value, field, max).ifPresent(found -> kept.put(field, found));
    });
    return isComplete(type, source, kept) ? Optional.of(kept) : Optional.empty();
  }

  private static boolean isComplete(
      String type, Map<String, Object> source, Map<String, Object> kept) {
    return switch (type) {
      case "plain_text", "mrkdwn", "markdown" -> !Json.text(kept, "text").isBlank();
      case "section" -> kept.containsKey("text") || kept.containsKey("fields");
      default ->
          Stream.of("text", "elements", "url", "image_url", "alt_text")
              .filter(source::containsKey)
              .allMatch(kept::containsKey);
    };
  }

  private Optional<?> value(@Nullable Object value, String key, int max) {
    return switch (value) {
      case null -> Optional.empty();
      case Double number when number.isInfinite() -> Optional.empty();
      case String text when text.isEmpty() -> Optional.empty();
      case String text ->
          key.endsWith("url") ? url(text, key) : Optional.of(shorten(text, key, max));
      case Map<?, ?> map -> object(Json.object(map), key, max);
      case List<?> list ->
          Optional.of(list.stream().flatMap(item -> value(item, key, max).stream()).toList())
              .filter(items -> !items.isEmpty());
      default -> Optional.of(value);
    };
  }

  private Optional<String> url(String text, String key) {
    return Optional.of(URL.apply("blocks: " + key, text, render)).filter(url -> !url.isEmpty());
  }

  private String shorten(String text, String key, int max) {
    var limit = new TextLimit(max, Unit.UTF16);
    if (!limit.allows(text)) {
      render.report(Cause.TRUNCATED, "blocks: " + key + " exceeds the limit of " + max);
    }
    return limit.cut(text);
  }
}
