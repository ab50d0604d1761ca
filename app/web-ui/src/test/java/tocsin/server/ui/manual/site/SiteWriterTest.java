package tocsin.server.ui.manual.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SiteWriterTest {
  @TempDir private Path folder;
  @TempDir private Path site;

  private void save(String name, String text) throws IOException {
    Path file = folder.resolve("checkout").resolve(name).normalize();
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private void build() throws IOException {
    SiteWriter.main(new String[] {folder.resolve("checkout").toString(), site.toString(), "1.2.3"});
  }

  @Test
  void linkedFilesAndFoldersBecomePagesWithTheirTextAsText() throws IOException {
    save("docs/README.md", "# Manual\n\n[Guide](guides/a.md#a-flag-x)");
    save("docs/guides/a.md", "# A\n\n## A flag: `x`\n\nSee [the files](../../.github).");
    save(".github/ci.yml", "run: <script>\n```\n");
    build();

    assertThat(site.resolve("index.html"))
        .content()
        .contains("href=\"guides/a.html#a-flag-x\"", "Tocsin 1.2.3");
    assertThat(site.resolve("guides/a.html"))
        .content()
        .contains("<h2 id=\"a-flag-x\">", "href=\"../project/github.html\"");
    assertThat(site.resolve("project/github/ci.yml.html"))
        .content()
        .contains("run: &lt;script&gt;\n```\n</code>");
    assertThat(site.resolve("search-index.js"))
        .content()
        .contains("\"A flag: x\",\"See the files.\"]");
  }

  @Test
  void aLinkThatIsBrokenOrLeavesTheCheckoutAddsNothing() throws IOException {
    save("../private.txt", "private");
    save("docs/README.md", "# Manual\n\n[a](../../private.txt) [b](gone.md)");
    build();

    assertThat(site.toFile().list())
        .filteredOn(name -> !name.matches(".*\\.(css|js|svg)"))
        .containsExactlyInAnyOrder("index.html", "search.html");
  }

  @Test
  void aSecondBuildKeepsUnchangedFilesAndDeletesRemovedPages() throws IOException {
    save("docs/README.md", "# Manual\n\n[a](a.md) [b](b.md)");
    save("docs/a.md", "# A");
    save("docs/b.md", "# B");
    build();
    Files.setLastModifiedTime(site.resolve("a.html"), FileTime.fromMillis(0));
    assertThat(site.resolve("b.html")).exists();

    save("docs/README.md", "# Manual\n\n[a](a.md)");
    build();
    assertThat(Files.getLastModifiedTime(site.resolve("a.html")).toMillis()).isZero();
    assertThat(site.resolve("b.html")).doesNotExist();
    assertThat(site.resolve("index.html")).content().doesNotContain("b.html");
  }
}
