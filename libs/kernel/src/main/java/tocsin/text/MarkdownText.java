package tocsin.text;

/// Puts untrusted text into Markdown.
public final class MarkdownText {
  private MarkdownText() {}

  /// One line that renders as itself, also in a table's cell.
  public static String escape(String text) {
    return text.replaceAll("[\\\\`*_\\[\\]<>#&|~]", "\\\\$0").replaceAll("\\R", " ");
  }
}
