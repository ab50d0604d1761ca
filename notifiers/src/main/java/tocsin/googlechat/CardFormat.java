package tocsin.googlechat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tocsin.integration.HtmlMarkup;
import tocsin.integration.JsonObject;
import tocsin.layout.Link;
import tocsin.layout.Message;
import tocsin.layout.TextFormat;

/// Draws the built-in layout as the widgets of a card, whose text is a subset of HTML.
final class CardFormat implements TextFormat {
  /// @param ownHtml the user's text in the place of the blocks; can be empty
  static List<Object> widgets(String ownHtml, Message message) {
    var widgets = new ArrayList<Object>();
    String html = (ownHtml + new CardFormat().blocks(message)).strip().replace("\n", "<br>");
    if (!html.isEmpty()) {
      widgets.add(Map.of("textParagraph", Map.of("text", html)));
    }
    if (!message.links().isEmpty()) {
      List<Object> buttons = message.links().stream().map(CardFormat::button).toList();
      widgets.add(Map.of("buttonList", Map.of("buttons", buttons)));
    }
    return widgets;
  }

  private static Object button(Link link) {
    return new JsonObject()
        .with("text", link.title())
        .with("onClick", Map.of("openLink", Map.of("url", link.url())))
        .map();
  }

  @Override
  public String escape(String text) {
    return HtmlMarkup.INSTANCE.escape(text);
  }

  @Override
  public String link(Link link) {
    return link.html();
  }

  @Override
  public String bold(String escaped) {
    return "<b>" + escaped + "</b>";
  }

  @Override
  public String small(String escaped) {
    return "<font color=\"#80868b\">" + escaped + "</font>";
  }
}
