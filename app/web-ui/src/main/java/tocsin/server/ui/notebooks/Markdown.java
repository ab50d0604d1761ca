package tocsin.server.ui.notebooks;

import java.util.List;
import org.commonmark.ext.autolink.AutolinkExtension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.DefaultUrlSanitizer;
import org.commonmark.renderer.html.HtmlRenderer;
import tocsin.server.notebooks.NotebookStore;

/// Renders untrusted Markdown. HTML is escaped, links have safe schemes, and images become links so
/// that viewing loads nothing.
final class Markdown {
  private static final Parser PARSER =
      Parser.builder()
          .extensions(List.of(AutolinkExtension.create(), TablesExtension.create()))
          .build();
  private static final HtmlRenderer RENDERER =
      HtmlRenderer.builder()
          .extensions(List.of(TablesExtension.create()))
          .escapeHtml(true)
          .sanitizeUrls(true)
          .urlSanitizer(new DefaultUrlSanitizer(List.of("http", "https", "mailto")))
          .softbreak("<br>")
          .build();

  private Markdown() {}

  /// Text that is too long or too deeply nested is shown unformatted.
  static String toHtml(String text) {
    try {
      return RENDERER.render(
          text.length() > NotebookStore.MAX_BYTES ? new Text(text) : parse(text));
    } catch (StackOverflowError _) {
      return RENDERER.render(new Text(text));
    }
  }

  private static Node parse(String text) {
    Node document = PARSER.parse(text);
    document.accept(
        new AbstractVisitor() {
          @Override
          public void visit(Image image) {
            var link = new Link(image.getDestination(), image.getTitle());
            link.appendChild(new Text(image.getDestination()));
            image.insertBefore(link);
            image.unlink();
          }
        });
    return document;
  }
}
