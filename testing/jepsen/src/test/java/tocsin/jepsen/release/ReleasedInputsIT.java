package tocsin.jepsen.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.process.Commands;
import tocsin.net.FreePort;

/// Input that the last release accepted gets a warning, and only `--strict` refuses it. The README
/// beside the inputs explains how to add one.
@Tag("release")
@Jvms(1)
class ReleasedInputsIT {
  private static final Path ROOT = Path.of(System.getProperty("tocsin.root"));
  private static final Path TABLE =
      ROOT.resolve("testing/jepsen/src/test/resources/released-inputs/statuses.txt");
  private static final String FUNCTIONS =
      """
      tocsin() { timeout 120 "$BUILD/tocsin" "$@"; }
      chart() { helm template tocsin "$BUILD/deploy/helm/tocsin" "$@"; }
      start() {
        timeout 120 "$BUILD/tocsin" --storage.path="$DATA" --web.listen-address="$ADDRESS" --cluster.listen-address= "$@" &
        until curl --silent --fail --noproxy '*' "http://$ADDRESS/-/ready"; do
          kill -0 $! || { wait $!; return; }
          sleep 0.2
        done
        kill $!
        wait
      }
      """;

  record Row(String released, String now, String command, String output) {
    static Row parse(String line) {
      String[] cells = line.split(" +\\| ");
      return new Row(cells[0], cells[1], cells[2], cells[3]);
    }
  }

  @TempDir Path folder;

  static List<Row> rows() throws IOException {
    return Files.readAllLines(TABLE).stream().skip(1).map(Row::parse).toList();
  }

  @ParameterizedTest
  @MethodSource("rows")
  void whatAReleaseAcceptedIsStillAccepted(Row row) throws IOException {
    Commands.Outcome outcome = run(ROOT, row.command());

    String output = outcome.output() + outcome.complaints();
    assertThat(outcome.status()).as(output).hasToString(row.now());
    assertThat(output).contains(row.output());
    if (outcome.status() != 0 && !row.command().contains("--strict")) {
      assertThat(row.released()).as("the release's status").isNotEqualTo("0");
    }
  }

  @Test
  @Tag("soak")
  void theTableHasTheStatusesOfTheRelease() throws IOException {
    List<String> lines = Files.readAllLines(TABLE);
    Path release = Releases.build();
    var observed = new ArrayList<>(lines.subList(0, 1));
    for (String line : lines.subList(1, lines.size())) {
      int status = run(release, Row.parse(line).command()).status();
      observed.add("%-8d".formatted(status) + line.substring(line.indexOf('|')));
    }
    if (Boolean.getBoolean("tocsin.update")) {
      Files.write(TABLE, observed);
    }
    assertThat(Files.readAllLines(TABLE)).isEqualTo(observed);
  }

  private Commands.Outcome run(Path build, String command) throws IOException {
    return Commands.run(
        List.of(
            "env",
            "--chdir=" + TABLE.getParent(),
            "TOCSIN_NO_BUILD=1",
            "TOCSIN_NO_AOT=1",
            "TOCSIN_JAVA_OPTS=-XX:TieredStopAtLevel=1",
            "BUILD=" + build,
            "DATA=" + Files.createTempDirectory(folder, "data"),
            "ADDRESS=127.0.0.1:" + FreePort.find(),
            "bash",
            "-c",
            FUNCTIONS + command));
  }
}
