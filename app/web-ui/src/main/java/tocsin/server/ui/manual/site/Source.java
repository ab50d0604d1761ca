package tocsin.server.ui.manual.site;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A file or folder of the checkout that the manual links to. An installed user has no checkout, so
/// each one becomes part of the site.
///
/// @param name relative to `root`, with slashes
record Source(Path root, String name) {
  private static final String DOCS = "docs/";
  private static final String FENCE = "~~~~~~~~";

  static Source contents(Path root) {
    return new Source(root, DOCS + "README.md");
  }

  Path file() {
    return root.resolve(name);
  }

  boolean isImage() {
    return name.endsWith(".png") || name.endsWith(".svg");
  }

  boolean isMarkdown() {
    return name.endsWith(".md");
  }

  /// Its path in the site. No part of it starts with a dot, because static hosts hide such files.
  String address() {
    String path = name.startsWith(DOCS) ? name.substring(DOCS.length()) : "project/" + name;
    String visible = path.replace("/.", "/");
    if (isImage()) {
      return visible;
    }
    return visible.replaceFirst("README\\.md$", "index").replaceFirst("\\.md$", "") + ".html";
  }

  /// The target of a relative link. Empty if that is not in the checkout.
  Optional<Source> resolve(String link) {
    Path target =
        (Files.isDirectory(file()) ? file().resolve(link) : file().resolveSibling(link))
            .normalize();
    return target.startsWith(root) && Files.exists(target)
        ? Optional.of(new Source(root, root.relativize(target).toString()))
        : Optional.empty();
  }

  /// A page's own text, a list of links for a folder, or a code block for any other file.
  String markdown() throws IOException {
    if (Files.isDirectory(file())) {
      return heading() + listing();
    }
    String text = Files.readString(file());
    return isMarkdown() ? text : heading() + FENCE + "\n" + text.stripTrailing() + "\n" + FENCE;
  }

  private String heading() {
    return "# `" + name + "`\n\n";
  }

  private String listing() throws IOException {
    try (Stream<Path> files = Files.list(file())) {
      return files
          .map(each -> each.getFileName().toString())
          // Editors and file managers leave other files, which may not be text.
          .filter(each -> each.matches("\\w[\\w.-]*\\.(md|ya?ml|json)"))
          .sorted()
          .map(each -> "- [`" + each + "`](" + each + ")\n")
          .collect(Collectors.joining());
    }
  }
}
