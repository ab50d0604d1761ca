package tocsin.slack;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tocsin.integration.Json;
import tocsin.integration.Markup;
import tocsin.integration.TextLimit;
import tocsin.layout.Block;
import tocsin.layout.Link;
import tocsin.layout.Message;
import tocsin.layout.TextFormat;

/// Draws the blocks and links of a [Message] in Block Kit. Alerts' text is only ever `plain_text`,
/// in which Slack sees no markup or mention. Links are no buttons, since Slack would report their
/// clicks.
final class MessageBlocks {
  static final TextLimit SECTION = new TextLimit(3_000, TextLimit.Unit.UTF16);

  /// Slack refuses blocks of about 13 KB. The rest is left for the heading and the buttons.
  private static final int MAX_BYTES = 11_500;

  /// Leaves places for the heading, the user's texts above it, and the buttons.
  private static final int MAX_BLOCKS = BlockLimits.MAX_BLOCKS - 3 - SlackButtons.RESERVED_BLOCKS;

  private final List<Map<String, Object>> blocks = new ArrayList<>();

  /// The section that is being filled. Slack leaves a wide gap between two blocks.
  private final List<String> lines = new ArrayList<>();

  /// The context block that is being filled.
  private final List<Map<String, Object>> elements = new ArrayList<>();

  private MessageBlocks() {}

  static List<Map<String, Object>> of(Message message) {
    var drawn = new MessageBlocks();
    message.blocks().forEach(drawn::add);
    drawn.endBlock();
    links(message.links()).forEach(line -> drawn.blocks.add(section(markup(line))));
    return drawn.blocks;
  }

  static boolean fit(Message message) {
    List<Map<String, Object>> blocks = of(message);
    return blocks.size() <= MAX_BLOCKS
        && Json.encode(blocks).length <= MAX_BYTES
        && message.blocks().stream()
            .allMatch(block -> SECTION.allows(Markup.CHAT.escape(block.text())));
  }

  private void add(Block block) {
    switch (block.style()) {
      case SECTION -> {
        endBlock();
        blocks.add(section(markup("*" + block.text() + "*")));
      }
      case TITLE -> {
        endBlock();
        lines.add(block.text());
      }
      case TEXT -> addText(block.text());
      case SMALL -> addElement(small(block));
    }
    links(block.links()).forEach(line -> addElement(markup(line)));
  }

  private void addText(String text) {
    String joined = Markup.CHAT.escape(String.join("\n", lines) + "\n" + text);
    if (!elements.isEmpty() || !SECTION.allows(joined)) {
      endBlock();
    }
    lines.add(text);
  }

  private void addElement(Map<String, Object> element) {
    if (elements.size() == BlockLimits.maxItems("context")) {
      endBlock();
    }
    elements.add(element);
  }

  private void endBlock() {
    if (!lines.isEmpty()) {
      blocks.add(section(plain(String.join("\n", lines))));
    }
    if (!elements.isEmpty()) {
      blocks.add(Map.of("type", "context", "elements", List.copyOf(elements)));
    }
    lines.clear();
    elements.clear();
  }

  /// Slack shows a time in the reader's zone. The text before a time is Tocsin's own.
  private static Map<String, Object> small(Block block) {
    if (block.time().isEmpty()) {
      return plain(TextFormat.PLAIN.block(block));
    }
    Instant time = block.time().get();
    return markup(
        "%s <!date^%d^{date_short_pretty} {time}|%s>"
            .formatted(block.text(), time.getEpochSecond(), Block.format(time)));
  }

  /// The links in as few texts as possible.
  static List<String> links(List<Link> links) {
    var texts = new ArrayList<String>();
    for (Link each : links) {
      String next = link(each);
      boolean fits = !texts.isEmpty() && SECTION.allows(texts.getLast() + " · " + next);
      texts.add(fits ? texts.removeLast() + " · " + next : next);
    }
    return texts;
  }

  static String link(Link link) {
    return "<" + link.url().replace("&", "&amp;") + "|" + link.title() + ">";
  }

  static Map<String, Object> section(Map<String, Object> text) {
    return Map.of("type", "section", "text", text);
  }

  /// Servers that imitate Slack may read mentions even here.
  static Map<String, Object> plain(String text) {
    return Map.of("type", "plain_text", "text", Markup.CHAT.escape(text), "emoji", false);
  }

  private static Map<String, Object> markup(String text) {
    return Map.of("type", "mrkdwn", "text", text, "verbatim", true);
  }
}
