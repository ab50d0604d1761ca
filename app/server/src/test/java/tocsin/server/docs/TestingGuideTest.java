package tocsin.server.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.cli.Cli;
import tocsin.server.cli.command.Streams;

/// Follows the guide to testing who is paged.
final class TestingGuideTest {
  @TempDir private Path folder;

  private static List<String> examples(String language) {
    return Manual.examples()
        .filter(each ->
            each.page().equals("docs/guides/testing-on-call.md")
                && each.language().equals(language))
        .map(Manual.Example::text)
        .toList();
  }

  private String run(String line) {
    var out = new ByteArrayOutputStream();
    var print = new PrintStream(out, true, UTF_8);
    String[] arguments =
        Stream.of(line.split(" "))
            .map(word -> word.replaceFirst("\\w+\\.yml", folder + "/$0"))
            .toArray(String[]::new);
    Cli.runIsolated(new Streams(InputStream.nullInputStream(), print, print), arguments);
    return out.toString(UTF_8).replace(folder + "/", "");
  }

  @Test
  void theCommandsPrintWhatTheGuideShows() throws IOException {
    for (String file : examples("yaml")) {
      Files.writeString(folder.resolve(file.substring(2, file.indexOf('\n'))), file);
    }
    assertThat(examples("console"))
        .hasSize(2)
        .allSatisfy(example -> {
          String[] parts = example.replace("$ tocsin ", "").split("\n", 2);
          assertThat(run(parts[0]).strip()).isEqualTo(parts[1].strip());
        });

    Path own = folder.resolve("tocsin.yml");
    Files.writeString(own, Files.readString(own).replace("[ana, ben]", "[ben, ana]"));

    assertThat(run("test rules tests.yml")).contains(examples("text").getFirst().indent(4));
  }
}
