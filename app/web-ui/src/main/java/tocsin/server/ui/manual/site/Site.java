package tocsin.server.ui.manual.site;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.github.mustachejava.DefaultMustacheFactory;
import com.github.mustachejava.Mustache;
import com.google.common.io.Resources;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The files of the site: everything that can be reached from the manual's contents, and a search.
/// All links are relative, so the site works under any path and from a folder.
final class Site {
  private static final String RESOURCES = "tocsin/server/ui/";
  private static final Map<String, String> ASSETS =
      Map.of(
          "manual.css", "manual/manual.css",
          "search.js", "manual/search.js",
          "bell.svg", "assets/bell.svg");

  private final Mustache template =
      new DefaultMustacheFactory(RESOURCES + "manual").compile("page.mustache");
  private final SortedMap<String, byte[]> files = new TreeMap<>();

  /// The rows that `search.js` reads: link, page, heading, text, and the name that it defines.
  private final ArrayNode index = JsonNodeFactory.instance.arrayNode();

  private final String version;

  private Site(String version) {
    this.version = version;
  }

  /// The contents of the files, by their paths in the site.
  static SortedMap<String, byte[]> render(Path checkout, String version) throws IOException {
    var site = new Site(version);
    site.addReachable(Source.contents(checkout.toAbsolutePath().normalize()));
    site.addPage("search.html", Map.of("title", "Search", "isSearch", true));
    // A script and not JSON, because a page that is opened from a folder cannot fetch.
    site.files.put("search-index.js", ("const SECTIONS = " + site.index + ";\n").getBytes(UTF_8));
    for (var asset : ASSETS.entrySet()) {
      site.files.put(
          asset.getKey(),
          Resources.toByteArray(Resources.getResource(RESOURCES + asset.getValue())));
    }
    return site.files;
  }

  private void addReachable(Source first) throws IOException {
    var pending = new ArrayDeque<>(List.of(first));
    while (!pending.isEmpty()) {
      Source source = pending.remove();
      if (source.isImage()) {
        files.put(source.address(), Files.readAllBytes(source.file()));
      } else if (!files.containsKey(source.address())) {
        var article = new Article(source);
        add(article);
        pending.addAll(article.linked());
      }
    }
  }

  private void add(Article article) {
    String address = article.source().address();
    List<Article.Section> outline =
        article.sections().stream().filter(section -> section.level() == 2).toList();
    addPage(
        address,
        Map.of(
            "title",
            article.title(),
            "html",
            article.html(),
            "hasOutline",
            outline.size() > 1,
            "outline",
            outline));
    if (article.source().isMarkdown()) {
      for (Article.Section section : article.sections()) {
        index
            .addArray()
            .add(address + (section.level() > 1 ? "#" + section.anchor() : ""))
            .add(article.title())
            .add(section.heading())
            .add(section.text().toString().strip());
      }
      for (Article.Definition each : article.definitions()) {
        index
            .addArray()
            .add(address + "#" + each.anchor())
            .add(article.title())
            .add(each.section())
            .add(each.text())
            .add(each.name());
      }
    }
  }

  private void addPage(String address, Map<String, Object> page) {
    var html = new StringWriter();
    template.execute(
        html, new Object[] {Map.of("root", Article.root(address), "version", version), page});
    files.put(address, html.toString().getBytes(UTF_8));
  }
}
