package tocsin.text;

import java.util.function.IntPredicate;

/// Quotes text with the escapes of Go's `strconv`.
public final class GoQuoter {
  /// The letters that follow a backslash to name a control character.
  public static final String ESCAPE_LETTERS = "abfnrtv";

  /// The characters that those letters name, in the same order.
  public static final String ESCAPED_CONTROLS = "\u0007\b\f\n\r\t\u000b";

  private GoQuoter() {}

  /// The text between two `quote` characters.
  ///
  /// @param ascii whether to escape all that is not ASCII
  /// @param isByte tests whether a code point stands for an invalid UTF-8 byte, its lowest
  public static String quote(String text, char quote, boolean ascii, IntPredicate isByte) {
    var quoted = new StringBuilder(text.length() + 2).append(quote);
    for (int i = 0; i < text.length(); ) {
      int c = text.codePointAt(i);
      i += Character.charCount(c);
      if (isByte.test(c)) {
        quoted.append(String.format("\\x%02x", c & 0xff));
      } else {
        append(quoted, c, quote, ascii);
      }
    }
    return quoted.append(quote).toString();
  }

  private static void append(StringBuilder to, int c, char quote, boolean ascii) {
    int named = c < 0x80 ? ESCAPED_CONTROLS.indexOf(c) : -1;
    if (c == quote || c == '\\') {
      to.append('\\').append((char) c);
    } else if (ascii ? c >= 0x20 && c < 0x7f : isPrint(c)) {
      to.appendCodePoint(c);
    } else if (named >= 0) {
      to.append('\\').append(ESCAPE_LETTERS.charAt(named));
    } else if (c < ' ' || c == 0x7f) {
      to.append(String.format("\\x%02x", c));
    } else if (c < 0x10000) {
      to.append(String.format("\\u%04x", c));
    } else {
      to.append(String.format("\\U%08x", c));
    }
  }

  /// Go's `unicode.IsPrint`: letters, marks, numbers, punctuation, symbols and the ASCII space.
  public static boolean isPrint(int c) {
    return switch (Character.getType(c)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.SURROGATE,
          Character.PRIVATE_USE,
          Character.UNASSIGNED,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR ->
          false;
      case Character.SPACE_SEPARATOR -> c == ' ';
      default -> true;
    };
  }
}
