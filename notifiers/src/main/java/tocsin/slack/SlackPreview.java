package tocsin.slack;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tocsin.integration.HtmlMarkup;
import tocsin.integration.Json;
import tocsin.layout.Preview;
import tocsin.layout.Preview.Paragraph;
import tocsin.layout.Preview.Style;

/// Reads the text that Slack would show for the body of a request. A link becomes its title.
final class SlackPreview {
  private static final Pattern LINK = Pattern.compile("<(?:[^<>|]*+\\|)?([^<>]*+)>");

  private final List<Paragraph> paragraphs = new ArrayList<>();

  private SlackPreview() {}

  static Preview of(Map<String, Object> body) {
    var preview = new SlackPreview();
    String push = Json.text(body, "text");
    if (!body.containsKey("blocks")) {
      preview.add(Style.NORMAL, visible(push));
    }
    preview.addBlocks(body);
    for (Map<String, Object> attachment : Blocks.list(body, "attachments")) {
      push = push.isEmpty() ? Json.text(attachment, "fallback") : push;
      preview.add(Style.NORMAL, visible(Json.text(attachment, "pretext")));
      preview.add(Style.HEADING, visible(Json.text(attachment, "title")));
      preview.add(Style.NORMAL, visible(Json.text(attachment, "text")));
      Blocks.list(attachment, "fields")
          .forEach(field ->
              preview.add(
                  Style.NORMAL,
                  visible(Json.text(field, "title") + ": " + Json.text(field, "value"))));
      preview.addBlocks(attachment);
      preview.add(Style.NORMAL, text(attachment.get("actions")));
      preview.add(Style.SMALL, visible(Json.text(attachment, "footer")));
    }
    return new Preview(visible(push), preview.paragraphs, "");
  }

  private void addBlocks(Map<String, Object> owner) {
    for (Map<String, Object> block : Blocks.list(owner, "blocks")) {
      String text = text(block);
      if (text.matches("\\*[^*]+\\*")) {
        add(Style.HEADING, text.substring(1, text.length() - 1));
      } else {
        add(
            switch (Json.text(block, "type")) {
              case "header" -> Style.HEADING;
              case "context" -> Style.SMALL;
              default -> Style.NORMAL;
            },
            text);
      }
    }
  }

  private void add(Style style, String text) {
    if (!text.isBlank()) {
      paragraphs.add(new Paragraph(style, text));
    }
  }

  private static String text(@Nullable Object node) {
    return switch (node) {
      case Map<?, ?> map when map.get("text") instanceof String text ->
          "plain_text".equals(map.get("type")) ? text : visible(text);
      case Map<?, ?> map ->
          text(
              Stream.of("text", "fields", "elements", "accessory")
                  .filter(map::containsKey)
                  .map(map::get)
                  .toList());
      case List<?> list ->
          list.stream()
              .map(SlackPreview::text)
              .filter(each -> !each.isEmpty())
              .collect(Collectors.joining(" · "));
      case null, default -> "";
    };
  }

  private static String visible(String markup) {
    return HtmlMarkup.toText(LINK.matcher(markup).replaceAll("$1"));
  }
}
