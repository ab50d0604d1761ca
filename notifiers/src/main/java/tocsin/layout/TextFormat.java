package tocsin.layout;

import java.time.Instant;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/// Draws a [Message] as one text in a provider's markup. The defaults give plain text.
public interface TextFormat {
  /// Text without markup, in which each link has its own line.
  TextFormat PLAIN =
      new TextFormat() {
        @Override
        public String escape(String text) {
          return text;
        }

        @Override
        public String link(Link link) {
          return link.title() + ": " + link.url();
        }

        @Override
        public String separator() {
          return "\n";
        }
      };

  /// Makes users' text appear as it was written.
  String escape(String text);

  String link(Link link);

  /// What stands before a link that does not begin a paragraph.
  default String separator() {
    return " · ";
  }

  default String bold(String escaped) {
    return escaped;
  }

  default String small(String escaped) {
    return escaped;
  }

  default String time(Instant time) {
    return escape(Block.format(time));
  }

  /// Everything after the headline.
  default String body(Message message) {
    return (blocks(message) + "\n\n" + links(message.links())).strip();
  }

  /// The blocks, with an empty line before each section and alert.
  default String blocks(Message message) {
    var text = new StringJoiner("\n");
    boolean afterSection = false;
    for (Block block : message.blocks()) {
      boolean isSection = block.style() == Block.Style.SECTION;
      if (isSection || (block.style() == Block.Style.TITLE && !afterSection)) {
        text.add("");
      }
      text.add(block(block));
      afterSection = isSection;
    }
    return text.toString().strip();
  }

  default String block(Block block) {
    String text = escape(block.text()) + block.time().map(at -> " " + time(at)).orElse("");
    String styled =
        switch (block.style()) {
          case SECTION, TITLE -> bold(text);
          case TEXT -> text;
          case SMALL -> text.isEmpty() ? "" : small(text);
        };
    String trend = block.trend().map(found -> escape(found.line())).orElse("");
    String links = block.links().isEmpty() ? "" : separator() + links(block.links());
    return styled + (styled.isEmpty() || trend.isEmpty() ? "" : " ") + trend + links;
  }

  default String links(List<Link> links) {
    return links.stream().map(this::link).collect(Collectors.joining(separator()));
  }
}
