package tocsin.integration;

/// A provider's limit on the length of a text.
public record TextLimit(int max, Unit unit) {
  /// What the provider counts.
  public enum Unit {
    /// Unicode code points.
    CHARACTERS,
    /// UTF-16 code units: most emoji count twice.
    UTF16,
    /// UTF-8 bytes.
    BYTES,
    /// Bytes in a JSON string, including escapes.
    JSON_BYTES
  }

  /// The length of a text in this limit's unit.
  public int length(String text) {
    return text.codePoints().map(this::length).sum();
  }

  private int length(int c) {
    return switch (unit) {
      case CHARACTERS -> 1;
      case UTF16 -> Character.charCount(c);
      case BYTES -> utf8Length(c);
      case JSON_BYTES -> jsonLength(c);
    };
  }

  private static int utf8Length(int c) {
    return c < 0x80 ? 1 : c < 0x800 ? 2 : c < 0x10000 ? 3 : 4;
  }

  private static int jsonLength(int c) {
    return switch (c) {
      case '"', '\\', '\n', '\r', '\t' -> 2;
      case '<', '>', '&', 0x2028, 0x2029 -> 6;
      default -> c < ' ' || c > 0xffff ? 6 * Character.charCount(c) : utf8Length(c);
    };
  }

  /// Whether a text is within the limit.
  public boolean allows(String text) {
    return length(text) <= max;
  }

  /// The room that remains after a text.
  public TextLimit minus(String text) {
    return new TextLimit(Math.max(0, max - length(text)), unit);
  }

  /// The text, or its longest prefix that fits with an ellipsis.
  public String cut(String text) {
    if (allows(text)) {
      return text;
    }
    int room = max - length("…");
    int end = 0;
    while (room >= length(text.codePointAt(end))) {
      room -= length(text.codePointAt(end));
      end = text.offsetByCodePoints(end, 1);
    }
    return room < 0 ? "" : text.substring(0, end) + "…";
  }
}
