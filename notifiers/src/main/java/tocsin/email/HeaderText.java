package tocsin.email;

import jakarta.mail.internet.MimeUtility;
import java.nio.charset.StandardCharsets;

/// Encodes and folds header values. Anything but printable ASCII becomes RFC 2047 encoded words, so
/// a line feed in a label cannot start a new header.
final class HeaderText {
  private static final String BEGIN = "=?utf-8?q?";
  private static final String END = "?=";
  private static final int MAX_ENCODED_LINE = 76;

  /// Leaves room for the header name within the line limit of 998 bytes.
  private static final int MAX_UNBROKEN = 900;

  private static final int ROOM = MAX_ENCODED_LINE - 1 - BEGIN.length() - END.length();

  private HeaderText() {}

  /// Encodes and folds the value of an unstructured header.
  static String encode(String name, String value) {
    if (value.chars().allMatch(HeaderText::stays)) {
      String folded = fold(name, value);
      if (folded.lines().allMatch(line -> line.length() <= MAX_UNBROKEN)) {
        return folded;
      }
    }
    return words(value, name.length() + 1, false);
  }

  /// Folds a value at its spaces.
  static String fold(String name, String value) {
    return MimeUtility.fold(name.length() + 2, value);
  }

  /// Quotes or encodes a display name, without folding it.
  static String phrase(String name) {
    if (name.length() > MAX_UNBROKEN / 2 || !name.chars().allMatch(HeaderText::stays)) {
      return words(name, "Reply-To:".length(), true).replace("\r\n", "");
    }
    return MimeUtility.quote(name, "()<>@,;:\\\".[]");
  }

  private static boolean stays(int c) {
    return c == '\t' || (c >= ' ' && c <= '~');
  }

  private static String words(String value, int indent, boolean phrase) {
    var text = new StringBuilder(BEGIN);
    int room = ROOM - indent;
    for (int i = 0; i < value.length(); i += Character.charCount(value.codePointAt(i))) {
      String encoded = encoded(value.codePointAt(i), phrase);
      if (i > 0 && encoded.length() > room) {
        text.append(END).append("\r\n ").append(BEGIN);
        room = ROOM;
      }
      text.append(encoded);
      room -= encoded.length();
    }
    return text.append(END).toString();
  }

  private static String encoded(int c, boolean phrase) {
    if (c == ' ') {
      return "_";
    }
    if (c > ' ' && c <= '~' && (phrase ? Character.isLetterOrDigit(c) : "=?_".indexOf(c) < 0)) {
      return Character.toString(c);
    }
    var text = new StringBuilder();
    for (byte b : Character.toString(c).getBytes(StandardCharsets.UTF_8)) {
      text.append(String.format("=%02X", b & 0xff));
    }
    return text.toString();
  }
}
