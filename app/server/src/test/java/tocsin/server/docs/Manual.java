package tocsin.server.docs;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The project's Markdown pages.
final class Manual {
  static final Path ROOT =
      Path.of(System.getProperty("tocsin.root", "../..")).toAbsolutePath().normalize();
  private static final Pattern FENCE = Pattern.compile("(?ms)^ *```(\\w*)\n(.*?)^ *```$");

  /// A fenced code block.
  record Example(String page, String language, String text) {
    @Override
    public String toString() {
      return page + ": " + text.lines().findFirst().orElse("");
    }
  }

  private Manual() {}

  static Stream<Path> pages() {
    return Stream.of(
            "",
            "docs",
            "docs/adr",
            "docs/concepts",
            "docs/contributing",
            "docs/guides",
            "docs/internals",
            "docs/reference",
            "docs/tutorials",
            "deploy",
            "benchmarks")
        .flatMap(directory -> Stream.of(ROOT.resolve(directory).toFile().listFiles()))
        .map(File::toPath)
        .filter(file -> file.toString().endsWith(".md"))
        .sorted();
  }

  static Stream<Example> examples() {
    return pages()
        .flatMap(page ->
            FENCE
                .matcher(read(page))
                .results()
                .map(block ->
                    new Example(
                        ROOT.relativize(page).toString(),
                        block.group(1),
                        block.group(2).stripTrailing().stripIndent() + "\n")));
  }

  /// A page without its code blocks.
  static String prose(Path page) {
    return FENCE.matcher(read(page)).replaceAll("");
  }

  static String read(Path page) {
    try {
      return Files.readString(page);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
