package tocsin.gotemplate.html;

import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/// Escapes single characters for HTML and JavaScript.
final class Characters {
  private Characters() {}

  static boolean isSpace(int c) {
    return " \t\n\f\r".indexOf(c) >= 0;
  }

  /// The character with this code, or U+FFFD if there is none.
  static String of(int code) {
    boolean valid =
        Character.isValidCodePoint(code) && Character.getType(code) != Character.SURROGATE;
    return Character.toString(valid ? code : 0xfffd);
  }

  /// Escapes text for an element or a quoted attribute.
  ///
  /// @param markup whether the text is HTML already, so that its character references are kept
  static String html(String text, boolean markup) {
    return replace(text, c -> reference(c, markup));
  }

  static String unquoted(String text, boolean markup) {
    return replace(
        text,
        c -> {
          if (c == 0 || (c >= 0xfdd0 && c <= 0xfdef) || c >= 0xfff0) {
            return "&#x" + Integer.toHexString(c == 0 ? 0xfffd : c) + ";";
          }
          return isSpace(c) || c == 0x0b || c == '=' || c == '`'
              ? "&#" + c + ";"
              : reference(c, markup);
        });
  }

  private static @Nullable String reference(int c, boolean markup) {
    return switch (c) {
      case 0 -> "\ufffd";
      case '&' -> markup ? null : "&amp;";
      case '<' -> "&lt;";
      case '>' -> "&gt;";
      case '"', '\'', '+' -> "&#" + c + ";";
      default -> null;
    };
  }

  /// Escapes text for a JavaScript literal.
  ///
  /// @param numeric further characters to write by their code
  /// @param prefixed further characters to write after a backslash
  static String script(String text, String numeric, String prefixed) {
    return replace(
        text,
        c -> {
          int named = "\t\n\f\r/\\".indexOf(c);
          if (named >= 0) {
            return "\\" + "tnfr/\\".charAt(named);
          }
          if (c < ' ' || "\"&'+<>\u2028\u2029".indexOf(c) >= 0 || numeric.indexOf(c) >= 0) {
            return "\\u" + HexFormat.of().toHexDigits((char) c);
          }
          return prefixed.indexOf(c) >= 0 ? "\\" + (char) c : null;
        });
  }

  private interface Replacement {
    @Nullable String of(int c);
  }

  private static String replace(String text, Replacement replacement) {
    var out = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      String escape = replacement.of(text.charAt(i));
      if (escape == null) {
        out.append(text.charAt(i));
      } else {
        out.append(escape);
      }
    }
    return out.toString();
  }
}
