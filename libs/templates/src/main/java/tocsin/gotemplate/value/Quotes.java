package tocsin.gotemplate.value;

import java.io.ByteArrayOutputStream;
import java.util.Optional;
import tocsin.text.GoQuoter;

/// Go's quoted strings and characters: writing them, and reading those of templates.
public final class Quotes {
  private static final int MAX_RUNE = 0x10ffff;

  private Quotes() {}

  /// The string between double quotes, with what cannot be printed escaped.
  public static String quote(String text) {
    return quote(text, '"', false);
  }

  /// A string between quotes, all of it ASCII if asked.
  static String quote(String text, char quote, boolean ascii) {
    return GoQuoter.quote(text, quote, ascii, Bytes::isEscape);
  }

  /// A character between single quotes.
  static String quoteRune(int rune, boolean ascii) {
    return quote(Character.toString(isRune(rune) ? rune : 0xfffd), '\'', ascii);
  }

  /// Whether a number is a character.
  static boolean isRune(long rune) {
    return rune >= 0 && rune <= MAX_RUNE && !(rune >= 0xd800 && rune < 0xe000);
  }

  /// Whether Go would print a character as itself.
  public static boolean isPrint(int c) {
    return GoQuoter.isPrint(c);
  }

  /// Whether the string can stand between backquotes.
  static boolean canBackquote(String text) {
    return text.codePoints()
        .noneMatch(c ->
            Bytes.isEscape(c) || c == 0xfeff || (c < ' ' && c != '\t') || c == '`' || c == 0x7f);
  }

  /// Decodes a string literal; empty if malformed.
  public static Optional<String> unquote(String quoted) {
    int last = quoted.length() - 1;
    if (last < 1 || quoted.charAt(0) != quoted.charAt(last)) {
      return Optional.empty();
    }
    String body = quoted.substring(1, last);
    if (quoted.charAt(0) == '`') {
      return Optional.of(body.replace("\r", ""));
    }
    return body.indexOf('\\') < 0 ? Optional.of(body) : unescape(body);
  }

  private static Optional<String> unescape(String body) {
    var bytes = new ByteArrayOutputStream(body.length());
    for (int i = 0; i < body.length(); ) {
      Optional<Escape> escape = character(body, i, '"');
      if (escape.isEmpty()) {
        return Optional.empty();
      }
      Escape read = escape.get();
      if (read.isByte()) {
        bytes.write(read.code());
      } else {
        bytes.writeBytes(Bytes.encode(Character.toString(read.code())));
      }
      i = read.end();
    }
    return Optional.of(Bytes.decode(bytes.toByteArray()));
  }

  /// A character read from a literal.
  ///
  /// @param isByte whether it was written as a byte
  /// @param end where the next begins
  public record Escape(int code, boolean isByte, int end) {}

  /// The character at `at` of the inside of a literal with these quotes; empty when malformed.
  public static Optional<Escape> character(String body, int at, char quote) {
    int c = body.codePointAt(at);
    if (c == quote) {
      return Optional.empty();
    }
    if (c != '\\') {
      return Optional.of(new Escape(c, false, at + Character.charCount(c)));
    }
    if (at + 1 >= body.length()) {
      return Optional.empty();
    }
    char kind = body.charAt(at + 1);
    int named = GoQuoter.ESCAPE_LETTERS.indexOf(kind);
    if (named >= 0) {
      return Optional.of(new Escape(GoQuoter.ESCAPED_CONTROLS.charAt(named), false, at + 2));
    }
    return switch (kind) {
      case 'x' -> digits(body, at + 2, 2, 16);
      case 'u' -> digits(body, at + 2, 4, 16);
      case 'U' -> digits(body, at + 2, 8, 16);
      case '0', '1', '2', '3', '4', '5', '6', '7' -> digits(body, at + 1, 3, 8);
      case '\\' -> Optional.of(new Escape('\\', false, at + 2));
      case '\'', '"' ->
          kind == quote ? Optional.of(new Escape(kind, false, at + 2)) : Optional.empty();
      default -> Optional.empty();
    };
  }

  private static Optional<Escape> digits(String body, int from, int count, int base) {
    if (from + count > body.length()) {
      return Optional.empty();
    }
    long value = 0;
    for (int i = from; i < from + count; i++) {
      int digit = Character.digit(body.charAt(i), base);
      if (digit < 0) {
        return Optional.empty();
      }
      value = value * base + digit;
    }
    boolean isByte = count < 4;
    boolean bad = isByte ? value > 0xff : !isRune(value);
    return bad ? Optional.empty() : Optional.of(new Escape((int) value, isByte, from + count));
  }
}
