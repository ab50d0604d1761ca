package tocsin.labels;

import tocsin.text.GoQuoter;

/// Strings between double quotes, as Go's `strconv.Quote` writes them.

public final class Quoting {
  private Quoting() {}

  /// The text between quotes, with Go's escapes for quotes, backslashes and what cannot be printed.
  public static String quote(String text) {
    return GoQuoter.quote(text, '"', false, Quoting::isByte);
  }

  /// The PromQL lexer's representation of an invalid UTF-8 byte.
  private static boolean isByte(int c) {
    return c >= 0xdc80 && c <= 0xdcff;
  }
}
