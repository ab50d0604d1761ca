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

/// Follows the guides that test who is paged.
final class TestingGuideTest {
  @TempDir private Path folder;

  private static List<String> examples(String guide, String language) {
    return Manual.examples()
        .filter(each ->
            each.page().equals("docs/guides/" + guide + ".md") && each.language().equals(language))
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

  private void follow(String guide, int commands) throws IOException {
    for (String file : examples(guide, "yaml")) {
      Files.writeString(folder.resolve(file.substring(2, file.indexOf('\n'))), file);
    }
    assertThat(examples(guide, "console"))
        .hasSize(commands)
        .allSatisfy(example -> {
          String[] parts = example.replace("$ tocsin ", "").split("\n", 2);
          assertThat(run(parts[0]).strip()).isEqualTo(parts[1].strip());
        });
  }

  private void edit(String from, String to) throws IOException {
    Path own = folder.resolve("tocsin.yml");
    Files.writeString(own, Files.readString(own).replace(from, to));
  }

  @Test
  void theCommandsPrintWhatTheGuideShows() throws IOException {
    follow("testing-on-call", 2);
    edit("[ana, ben]", "[ben, ana]");

    assertThat(run("test rules tests.yml"))
        .contains(examples("testing-on-call", "text").getFirst().indent(4));
  }

  @Test
  void aMovedRotaPagesAsItsGuideSaysAndItsMistakesAreFound() throws IOException {
    String check = "check-config alertmanager.yml --tocsin.config=tocsin.yml --strict";
    follow("from-opsgenie", 1);
    edit("2027-01-04", "2024-01-01");
    assertThat(run(check)).contains("SUCCESS").doesNotContain("WARNING");

    edit("[{receiver: mia-call}]", "[{receiver: mia-call, active_time_intervals: [office]}]");
    assertThat(run(check))
        .contains("SUCCESS", "no step of \"mia\" applies to an alert with severity=critical");

    edit("active_time_intervals: [office]}]}", "active_time_intervals: [ofice]}]}");
    assertThat(run(check)).contains("FAILED", "undefined time interval \"ofice\"");
  }
}
