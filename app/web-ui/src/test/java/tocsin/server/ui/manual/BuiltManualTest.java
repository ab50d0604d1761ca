package tocsin.server.ui.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.problem.ProblemKind;

/// Checks the site that the build has rendered from this checkout.
final class BuiltManualTest {
  private static final Path ROOT = Path.of(System.getProperty("tocsin.root"));
  private static final Path SITE = ROOT.resolve("app/web-ui/target/classes/tocsin/manual");
  private static final Pattern REFERENCE = Pattern.compile("<(\\w+) [^>]*(?:href|src)=\"([^\"]*)");
  private static final Pattern MENTION =
      Pattern.compile("(?:/manual|manual\" \\. }})/([\\w/-]+\\.html(?:#[\\w-]+)?)");

  @Test
  void everyLinkHasATargetAndNothingIsLoadedFromAnotherSite() throws IOException {
    var broken = new ArrayList<String>();
    for (Path page : files(SITE, ".*\\.html")) {
      URI address = URI.create(SITE.relativize(page).toString());
      for (var each : REFERENCE.matcher(Files.readString(page)).results().toList()) {
        String link = each.group(2);
        boolean leaves = each.group(1).equals("a") && link.matches("https?://.*");
        if (!leaves && !exists(address.resolve(link).toString())) {
          broken.add(address + ": " + link);
        }
      }
    }
    assertThat(broken).isEmpty();
  }

  @Test
  void everyPageOfTheDocsIsInTheSiteAndItsIndex() throws IOException {
    String index = Files.readString(SITE.resolve("search-index.js"));
    Path docs = ROOT.resolve("docs");
    assertThat(files(docs, "(?!README).*\\.md"))
        .hasSizeGreaterThan(50)
        .map(page -> docs.relativize(page).toString().replace(".md", ".html"))
        .allMatch(BuiltManualTest::exists)
        .allMatch(address -> index.contains("\"" + address + "\""));
  }

  @ParameterizedTest
  @EnumSource(ProblemKind.class)
  void everyProblemHasASectionThatNamesIt(ProblemKind kind) throws IOException {
    String heading = "<h3 id=\"" + kind.manualPage().replaceFirst(".*#", "") + "\">";
    String page = Files.readString(SITE.resolveSibling(kind.manualPage().split("#")[0]));
    assertThat(page).contains(heading);
    assertThat(page.split(heading)[1].split("<h[23]")[0]).contains(kind.word() + "<");
  }

  @Test
  void theLinksInMessagesHaveTargets() throws IOException {
    var mentions = new ArrayList<String>();
    for (String folder :
        List.of("app/server/src/main", "app/http-api/src/main", "deploy", "docs")) {
      for (Path file : files(ROOT.resolve(folder), ".*\\.(java|txt|tpl|yml|md)")) {
        MENTION
            .matcher(Files.readString(file))
            .results()
            .forEach(each -> mentions.add(each.group(1)));
      }
    }
    assertThat(mentions).hasSizeGreaterThan(7).allMatch(BuiltManualTest::exists);
  }

  @Test
  void theSiteStaysBelowThreeMegabytes() throws IOException {
    assertThat(files(SITE, ".*").stream().mapToLong(file -> file.toFile().length()).sum())
        .isLessThan(3_000_000);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "../server/ui/assets/tocsin.css",
        "guides/../../server/ui/assets/tocsin.css",
        "..\\server\\ui\\assets\\tocsin.css",
        "guides",
        ""
      })
  void onlyFilesOfTheSiteAreRead(String path) {
    assertThat(ManualFiles.read(path)).isEmpty();
  }

  private static boolean exists(String link) {
    String[] parts = link.split("#", 2);
    return ManualFiles.read(parts[0])
        .filter(file ->
            parts.length == 1
                || new String(file.bytes(), UTF_8).contains(" id=\"" + parts[1] + "\""))
        .isPresent();
  }

  private static List<Path> files(Path folder, String names) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile)
          .filter(file -> file.getFileName().toString().matches(names))
          .toList();
    }
  }
}
