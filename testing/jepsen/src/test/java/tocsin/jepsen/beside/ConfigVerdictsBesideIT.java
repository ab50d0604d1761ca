package tocsin.jepsen.beside;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.process.Commands;

/// Confirms the expected verdicts of the configuration corpus with `amtool check-config`.
@Tag("peers")
@Jvms(1)
class ConfigVerdictsBesideIT {
  @Test
  void amtoolAgreesWithEachFileName() throws IOException {
    Path amtool = Commands.require("amtool");
    Path corpus = Path.of(System.getProperty("tocsin.root"), "config/src/test/resources/corpus");
    try (Stream<Path> files = Files.list(corpus)) {
      List<Path> all = files.sorted().toList();
      assertThat(all).hasSizeGreaterThan(50);
      for (Path file : all) {
        boolean good =
            Commands.run(List.of(amtool.toString(), "check-config", file.toString())).status() == 0;
        assertThat(good)
            .as("%s", file.getFileName())
            .isEqualTo(file.getFileName().toString().startsWith("good-"));
      }
    }
  }
}
