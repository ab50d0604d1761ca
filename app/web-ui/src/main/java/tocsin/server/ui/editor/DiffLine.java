package tocsin.server.ui.editor;

import java.util.List;
import java.util.Optional;
import tocsin.server.configs.Content;
import tocsin.server.configs.Differences;

/// A line of a difference.
///
/// @param kind its style: `added`, `removed`, `position` or `same`
record DiffLine(String kind, String text) {
  /// The first file names say nothing on a page about one document, unless they are a template's.
  private static final int HEADER_LINES = 2;

  static List<DiffLine> between(Optional<Content> before, Optional<Content> after) {
    List<String> lines = Differences.of("", before, after);
    boolean sameText = textLines(before).equals(textLines(after));
    return lines.stream().skip(sameText ? 0 : HEADER_LINES).map(DiffLine::of).toList();
  }

  private static List<String> textLines(Optional<Content> content) {
    return content.map(Content::text).orElse("").lines().toList();
  }

  private static DiffLine of(String line) {
    String kind =
        switch (line.charAt(0)) {
          case '+' -> "added";
          case '-' -> "removed";
          case '@' -> "position";
          default -> "same";
        };
    return new DiffLine(kind, line);
  }
}
