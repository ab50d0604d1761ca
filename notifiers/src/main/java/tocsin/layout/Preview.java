package tocsin.layout;

import java.util.ArrayList;
import java.util.List;

/// A message as its reader would see it.
///
/// @param subject the subject of a mail, the title of an incident, or the text of a push
///   notification
/// @param html a whole document, which may come from a user's template; empty if there is none
public record Preview(String subject, List<Paragraph> paragraphs, String html) {
  private static final TextFormat TITLES =
      new TextFormat() {
        @Override
        public String escape(String text) {
          return text;
        }

        @Override
        public String link(Link link) {
          return link.title();
        }
      };

  /// Text without markup.
  public record Paragraph(Style style, String text) {}

  /// How a paragraph is set.
  public enum Style {
    HEADING,
    NORMAL,
    SMALL
  }

  /// This message below a text of its own, which can be empty.
  public Preview after(String text) {
    var all = new ArrayList<>(of(subject, text).paragraphs());
    all.addAll(paragraphs);
    return new Preview(subject, all, html);
  }

  /// That of a subject and a text, which can be empty.
  public static Preview of(String subject, String text) {
    return new Preview(
        subject, text.isBlank() ? List.of() : List.of(new Paragraph(Style.NORMAL, text)), "");
  }

  /// That of the built-in layout. A link becomes its title.
  ///
  /// @param ownText the user's text in the place of the blocks; can be empty
  public static Preview of(String subject, String ownText, Message message) {
    var paragraphs = new ArrayList<>(of(subject, ownText).paragraphs());
    for (Block block : message.blocks()) {
      Style style =
          switch (block.style()) {
            case SECTION, TITLE -> Style.HEADING;
            case TEXT -> Style.NORMAL;
            case SMALL -> Style.SMALL;
          };
      paragraphs.add(new Paragraph(style, TITLES.block(block)));
    }
    paragraphs.add(new Paragraph(Style.NORMAL, TITLES.links(message.links())));
    return new Preview(subject, paragraphs, "");
  }
}
