package tocsin.msteams;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import tocsin.integration.JsonObject;
import tocsin.layout.Block;
import tocsin.layout.Link;
import tocsin.layout.Message;

/// Draws the built-in layout as the elements of an adaptive card. Alerts' text is only ever a
/// `TextRun`, in which Teams sees no Markdown.
final class CardElements {
  /// Teams shows no more buttons in one row.
  private static final int MAX_BUTTONS = 6;

  private CardElements() {}

  /// @param isMarkdown whether the title is the user's own, which may have markup
  static Object heading(String title, Message.Tone tone, boolean isMarkdown) {
    String color =
        switch (tone) {
          case CRITICAL -> "Attention";
          case WARNING -> "Warning";
          case INFO -> "Accent";
          case RESOLVED -> "Good";
        };
    JsonObject text = isMarkdown ? markdown(title) : run(title);
    text.with("weight", "Bolder").with("size", "Medium").with("color", color);
    return isMarkdown ? text.map() : line(text, "None");
  }

  /// The blocks of a message, and its links as buttons.
  static List<Object> of(Message message) {
    var elements = new ArrayList<Object>();
    message.blocks().forEach(block -> add(block, elements));
    message.links().stream()
        .map(link -> action(link.title(), link.url()))
        .gather(Gatherers.windowFixed(MAX_BUTTONS))
        .forEach(row ->
            elements.add(new JsonObject().with("type", "ActionSet").with("actions", row).map()));
    return elements;
  }

  /// Not every client breaks lines within a run, so each line is an element.
  private static void add(Block block, List<Object> elements) {
    String text = block.textAndTime() + block.trend().map(trend -> " " + trend.line()).orElse("");
    for (String line : text.strip().lines().filter(each -> !each.isEmpty()).toList()) {
      JsonObject run = run(line);
      elements.add(
          switch (block.style()) {
            case SECTION -> line(run.with("weight", "Bolder"), "Medium");
            case TITLE -> line(run.with("weight", "Bolder"), "Default");
            case TEXT -> line(run, "None");
            case SMALL -> line(run.with("size", "Small").with("isSubtle", true), "None");
          });
    }
    if (!block.links().isEmpty()) {
      String links = block.links().stream().map(Link::markdown).collect(Collectors.joining(" · "));
      elements.add(markdown(links).with("size", "Small").with("spacing", "None").map());
    }
  }

  static JsonObject markdown(String text) {
    return new JsonObject().with("type", "TextBlock").with("text", text).with("wrap", true);
  }

  static Object action(String title, String url) {
    return new JsonObject()
        .with("type", "Action.OpenUrl")
        .with("title", title)
        .with("url", url)
        .map();
  }

  private static JsonObject run(String text) {
    return new JsonObject().with("type", "TextRun").with("text", text);
  }

  private static Object line(JsonObject run, String spacing) {
    return new JsonObject()
        .with("type", "RichTextBlock")
        .with("spacing", spacing)
        .with("inlines", List.of(run.map()))
        .map();
  }
}
