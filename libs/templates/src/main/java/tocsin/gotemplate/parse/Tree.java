package tocsin.gotemplate.parse;

import tocsin.gotemplate.value.Bytes;

/// A parsed template.
///
/// @param source the file name for error messages
/// @param text the whole file, to which positions refer
public record Tree(String name, String source, String text, Node.Block root) {
  /// Whether it has only white space. Such a template does not replace another.
  public boolean isEmpty() {
    return root.statements().stream()
        .allMatch(each -> each instanceof Node.Text(_, String text) && text.isBlank());
  }

  /// Locates a node as `name:line:column`. Columns count bytes from 0.
  public String place(Node node) {
    String before = text.substring(0, node.position());
    int line = 1 + (int) before.chars().filter(c -> c == '\n').count();
    String column = before.substring(before.lastIndexOf('\n') + 1);
    return source + ":" + line + ":" + Bytes.length(column);
  }
}
