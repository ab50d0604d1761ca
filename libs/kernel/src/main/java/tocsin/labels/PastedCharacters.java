package tocsin.labels;

import java.util.Optional;

/// Finds the characters that word processors and chat programs put into a matcher. Both grammars
/// take them as part of a name or value, so the matcher then matches nothing.
final class PastedCharacters {
  private static final String CURLY_QUOTES =
      "\u2018\u2019\u201a\u201c\u201d\u201e\u00ab\u00bb\uff02";
  private static final String BEFORE_TOKEN = "{,=~";

  private PastedCharacters() {}

  /// Describes the first such character outside straight quotes.
  ///
  /// @param inQuotesToo whether invisible characters also count between straight quotes
  static Optional<String> find(String text, boolean inQuotesToo) {
    int[] runes = text.codePoints().toArray();
    boolean quoted = false;
    boolean atTokenStart = true;
    for (int i = 0; i < runes.length; i++) {
      int c = runes[i];
      if (quoted && c == '\\') {
        i++;
      } else if (c == '"') {
        quoted = !quoted;
      } else if (!quoted && atTokenStart && CURLY_QUOTES.indexOf(c) >= 0) {
        return Optional.of(
            "the curly quote %c (U+%04X) counts as text; use straight quotes (\")".formatted(c, c));
      } else if ((!quoted || inQuotesToo) && isInvisible(c) && !joins(runes, i)) {
        return Optional.of(
            "the invisible character U+%04X (%s) at position %d counts as text; remove it%s"
                .formatted(
                    c,
                    Character.getName(c),
                    i + 1,
                    inQuotesToo ? "" : ", or put the value in straight quotes"));
      }
      atTokenStart = BEFORE_TOKEN.indexOf(c) >= 0 || (atTokenStart && Character.isWhitespace(c));
    }
    return Optional.empty();
  }

  private static boolean isInvisible(int c) {
    return switch (Character.getType(c)) {
      case Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> true;
      case Character.SPACE_SEPARATOR -> c != ' ';
      case Character.CONTROL -> c != '\t' && c != '\n' && c != '\r';
      default -> false;
    };
  }

  /// Emoji and several scripts need joiners and spaces of their own between their characters.
  private static boolean joins(int[] runes, int at) {
    return at > 0
        && at + 1 < runes.length
        && isForeignText(runes[at - 1])
        && isForeignText(runes[at + 1]);
  }

  private static boolean isForeignText(int c) {
    return c > 0x7f && !isInvisible(c);
  }
}
