package tocsin.server.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
final class LibraryExampleTest {
  @Test
  void theExamplePrintsWhatThePageShows(@TempDir Path folder) throws IOException {
    Path source = Files.writeString(folder.resolve("Example.java"), block("java"));
    String java = System.getProperty("java.home") + "/bin/java";
    var command = List.of(java, "-cp", System.getProperty("java.class.path"), source.toString());
    Process example = new ProcessBuilder(command).redirectErrorStream(true).start();
    assertThat(example.getInputStream()).asString(UTF_8).contains(block("text").strip());
  }

  private static String block(String language) {
    return Manual.examples()
        .filter(each -> each.page().equals("docs/reference/libraries.md"))
        .filter(each -> each.language().equals(language))
        .findFirst()
        .orElseThrow()
        .text();
  }
}
