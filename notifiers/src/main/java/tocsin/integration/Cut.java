package tocsin.integration;

import java.nio.charset.StandardCharsets;

/// Shortens and cleans up short fields. For message bodies, use [Renderer#fit].
public final class Cut {
  private static final String ELLIPSIS = "…";
  private static final int ELLIPSIS_BYTES = 3;

  private Cut() {}

  /// Truncates to `limit` code points, with an ellipsis if there is room.
  public static String toRunes(String text, int limit) {
    int count = text.codePointCount(0, text.length());
    if (count <= limit) {
      return text;
    }
    if (limit <= ELLIPSIS_BYTES) {
      return text.substring(0, text.offsetByCodePoints(0, limit));
    }
    return text.substring(0, text.offsetByCodePoints(0, limit - 1)) + ELLIPSIS;
  }

  /// Truncates to `limit` UTF-8 bytes at a character boundary, with an ellipsis.
  public static String toBytes(String text, int limit) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    if (bytes.length <= limit) {
      return text;
    }
    if (limit < ELLIPSIS_BYTES) {
      return ".".repeat(limit);
    }
    return prefix(bytes, limit - ELLIPSIS_BYTES) + ELLIPSIS;
  }

  /// Truncates to `limit` UTF-8 bytes, without an ellipsis.
  public static String hard(String text, int limit) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return bytes.length <= limit ? text : prefix(bytes, limit);
  }

  /// Replaces line breaks and other control characters with spaces.
  public static String toOneLine(String text) {
    return text.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]+", " ");
  }

  private static String prefix(byte[] bytes, int limit) {
    int end = limit;
    while (end > 0 && (bytes[end] & 0xc0) == 0x80) {
      end--;
    }
    return new String(bytes, 0, end, StandardCharsets.UTF_8);
  }
}
