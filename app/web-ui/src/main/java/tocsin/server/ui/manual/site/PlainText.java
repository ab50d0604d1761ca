package tocsin.server.ui.manual.site;

import org.commonmark.ext.gfm.tables.TableCell;
import org.commonmark.node.Block;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Node;
import org.commonmark.node.SoftLineBreak;
import org.commonmark.node.Text;

/// The words that a reader sees, on one line. The library's text renderer adds quotes and URLs.
final class PlainText {
  private PlainText() {}

  static String of(Node node) {
    var text = new StringBuilder();
    append(node, text);
    return text.toString().replaceAll("\\s+", " ").strip();
  }

  private static void append(Node node, StringBuilder text) {
    text.append(
        switch (node) {
          case Text words -> words.getLiteral();
          case Code code -> code.getLiteral();
          case FencedCodeBlock code -> " " + code.getLiteral();
          case Block _, TableCell _, SoftLineBreak _ -> " ";
          default -> "";
        });
    for (Node child = node.getFirstChild(); child != null; child = child.getNext()) {
      append(child, text);
    }
  }
}
