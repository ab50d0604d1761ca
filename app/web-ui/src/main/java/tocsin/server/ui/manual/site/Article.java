package tocsin.server.ui.manual.site;

import java.io.IOException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.IdGenerator;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/// The content of one page, with its links changed to lead to the site's pages.
final class Article {
  private static final List<Extension> EXTENSIONS = List.of(TablesExtension.create());
  private static final Parser PARSER = Parser.builder().extensions(EXTENSIONS).build();

  private final Source source;
  private final Node document;
  private final List<Source> linked = new ArrayList<>();
  private final List<Section> sections = new ArrayList<>();
  private final List<Definition> definitions = new ArrayList<>();
  private final IdentityHashMap<Node, String> anchors = new IdentityHashMap<>();

  /// A heading, and the plain text up to the next one.
  ///
  /// @param anchor the one that GitHub gives it, so that links work in both places
  record Section(int level, String heading, String anchor, StringBuilder text) {}

  /// A row of a table in the reference that begins with a flag, key or other name.
  record Definition(String name, String section, String anchor, String text) {}

  Article(Source source) throws IOException {
    this.source = source;
    this.document = PARSER.parse(source.markdown());
    findSections();
    document.accept(new Relinker());
  }

  /// The relative path from a page of the site to its top folder.
  static String root(String address) {
    return "../".repeat((int) address.chars().filter(c -> c == '/').count());
  }

  Source source() {
    return source;
  }

  List<Source> linked() {
    return linked;
  }

  List<Section> sections() {
    return sections;
  }

  List<Definition> definitions() {
    return definitions;
  }

  String title() {
    return sections.isEmpty() ? source.name() : sections.getFirst().heading();
  }

  String html() {
    return HtmlRenderer.builder()
        .extensions(EXTENSIONS)
        .attributeProviderFactory(_ -> this::addAttributes)
        .build()
        .render(document);
  }

  private void addAttributes(Node node, String tag, Map<String, String> attributes) {
    String anchor = anchors.get(node);
    if (anchor != null) {
      attributes.put("id", anchor);
    } else if (node instanceof TableBlock || tag.equals("pre")) {
      // These scroll sideways, which must also work with the keyboard.
      attributes.put("tabindex", "0");
    }
  }

  private void findSections() {
    IdGenerator ids = IdGenerator.builder().build();
    for (Node block = document.getFirstChild(); block != null; block = block.getNext()) {
      String text = PlainText.of(block);
      if (block instanceof Heading heading) {
        String anchor = ids.generateId(text);
        anchors.put(heading, anchor);
        sections.add(new Section(heading.getLevel(), text, anchor, new StringBuilder()));
      } else if (!sections.isEmpty()) {
        sections.getLast().text().append(text).append(' ');
        if (block instanceof TableBlock && source.address().startsWith("reference/")) {
          findDefinitions(block.getLastChild(), ids);
        }
      }
    }
  }

  private void findDefinitions(Node body, IdGenerator ids) {
    for (Node row = body.getFirstChild(); row != null; row = row.getNext()) {
      if (row.getFirstChild().getFirstChild() instanceof Code name) {
        String anchor = ids.generateId("row " + name.getLiteral());
        anchors.put(row, anchor);
        definitions.add(
            new Definition(
                name.getLiteral(), sections.getLast().heading(), anchor, PlainText.of(row)));
      }
    }
  }

  private final class Relinker extends AbstractVisitor {
    @Override
    public void visit(Link link) {
      inSite(link.getDestination()).ifPresent(link::setDestination);
      visitChildren(link);
    }

    @Override
    public void visit(Image image) {
      inSite(image.getDestination()).ifPresent(image::setDestination);
    }

    /// Empty for a link within the page or to another site. A broken link is left for the tests to
    /// find, so that it does not keep anyone from building.
    private Optional<String> inSite(String destination) {
      String path = destination.replaceFirst("#.*", "");
      if (path.isEmpty() || path.contains(":")) {
        return Optional.empty();
      }
      Optional<Source> target = source.resolve(path);
      target.ifPresent(linked::add);
      String fragment = destination.substring(path.length());
      return target.map(each -> root(source.address()) + each.address() + fragment);
    }
  }
}
