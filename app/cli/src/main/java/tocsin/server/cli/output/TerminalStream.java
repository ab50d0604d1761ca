package tocsin.server.cli.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.PrintStream;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/// Escapes control characters in printed text, so that labels and comments cannot drive the
/// terminal. The escapes are valid inside JSON strings. Bytes are written unchanged.
public final class TerminalStream extends PrintStream {
  public TerminalStream(PrintStream target) {
    super(target, false, UTF_8);
  }

  /// A text for one line or table cell: line feeds and tabs are escaped too.
  public static String oneLine(String text) {
    return escape(text).replace("\n", "\\n").replace("\t", "\\t");
  }

  @Override
  public void print(@Nullable String text) {
    super.print(escape(String.valueOf(text)));
  }

  @Override
  public void print(@Nullable Object value) {
    print(String.valueOf(value));
  }

  private static String escape(String text) {
    var escaped = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (isUnsafe(c)) {
        escaped.append(c == '\r' ? "\\r" : "\\u" + HexFormat.of().toHexDigits(c));
      } else {
        escaped.append(c);
      }
    }
    return escaped.toString();
  }

  /// Control characters, Unicode's line separators and its overrides of the writing direction.
  private static boolean isUnsafe(char c) {
    return (Character.isISOControl(c) && c != '\n' && c != '\t')
        || (c >= 0x2028 && c <= 0x202e)
        || (c >= 0x2066 && c <= 0x2069);
  }
}
