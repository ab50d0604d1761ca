package tocsin.server.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class LinksTest {
  private static final Pattern RELATIVE_LINK = Pattern.compile("]\\(([\\w./-]*)(?:#([\\w-]+))?\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)");

  @Test
  void everyLinkHasATarget() {
    assertThat(Manual.pages().flatMap(LinksTest::brokenLinks)).isEmpty();
  }

  @Test
  void theReadmeOrTheManualsIndexListsEveryPage() {
    Path index = Manual.ROOT.resolve("docs/README.md");
    String readme = Manual.read(Manual.ROOT.resolve("README.md"));
    String listed = readme + Manual.read(index).replace("](", "](docs/");
    assertThat(readme).contains("docs/README.md");
    assertThat(listed)
        .contains(
            Manual.pages()
                .map(page -> Manual.ROOT.relativize(page).toString())
                .filter(page -> !page.equals("README.md") && !page.startsWith("docs/adr"))
                .toList());
  }

  private static Stream<String> brokenLinks(Path page) {
    return RELATIVE_LINK
        .matcher(Manual.prose(page))
        .results()
        .filter(link ->
            !exists(
                link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1)), link.group(2)))
        .map(link -> page.getFileName() + ": " + link.group());
  }

  private static boolean exists(Path target, String anchor) {
    return Files.exists(target)
        && (anchor == null
            || HEADING
                .matcher(Manual.prose(target))
                .results()
                .map(heading ->
                    heading
                        .group(1)
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w -]", "")
                        .replace(' ', '-'))
                .anyMatch(anchor::equals));
  }
}
