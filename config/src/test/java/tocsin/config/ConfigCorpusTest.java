package tocsin.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.http.Destinations;
import tocsin.http.Network;
import tocsin.labels.MatcherParser;
import tocsin.yaml.Problems;

/// Valid and invalid configurations. `ConfigVerdictsBesideIT` confirms the verdicts with `amtool
/// check-config`. Those in `corpus-newer` need a newer amtool than Debian's, and follow the
/// documentation of Alertmanager 0.35, or its main branch.
final class ConfigCorpusTest {
  static Stream<Path> corpus() {
    return Stream.of("/corpus", "/corpus-newer").flatMap(ConfigCorpusTest::files);
  }

  private static Stream<Path> files(String folder) {
    try {
      URL found = Objects.requireNonNull(ConfigCorpusTest.class.getResource(folder));
      try (Stream<Path> files = Files.list(Path.of(found.toURI()))) {
        return files.sorted().toList().stream();
      }
    } catch (IOException | URISyntaxException e) {
      throw new IllegalStateException("the corpus " + folder + " cannot be read", e);
    }
  }

  @ParameterizedTest
  @MethodSource("corpus")
  void theVerdictIsTheOneInTheName(Path file) throws IOException {
    var network =
        Network.neverUsed(
            new Network.Rules(
                Destinations.DEFAULT,
                Network.Limits.DEFAULT,
                "Alertmanager/0.34.0",
                Map.of(),
                InstantSource.system()));
    var problems = new Problems();
    var parser = new MatcherParser(MatcherParser.Mode.FALLBACK, "config");
    boolean good =
        new AlertmanagerFile(parser, "http://here:9093", network)
            .read(file, Files.readString(file), problems)
            .isPresent();
    assertThat(good)
        .as("%s\n%s", file.getFileName(), problems.report())
        .isEqualTo(file.getFileName().toString().startsWith("good-"));
    assertThat(problems.isEmpty()).isEqualTo(good);
  }
}
