package tocsin.server.reload;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.server.MainProcess;

/// Files that are under the size limit, and do not fit into the heap of a process when parsed.
@Tag("long")
@Timeout(120)
final class TooLargeFilesTest {
  private static final String ROUTING = "receivers: [{name: r}]\nroute:\n  receiver: r\n";
  private static final String RULES = "groups:\n- name: g\n  rules:\n";
  private static final String RULE = "  - {alert: A%d, expr: up == 0, labels: {severity: page}}\n";
  private static final String READY = "Listening on";

  @TempDir Path folder;
  private Optional<Process> process = Optional.empty();

  @BeforeEach
  void writeValidFiles() throws IOException {
    Files.writeString(folder.resolve("alertmanager.yml"), ROUTING);
    Files.writeString(folder.resolve("rules.yml"), RULES + lines(RULE, 1));
  }

  @AfterEach
  void stop() throws InterruptedException {
    if (process.isPresent()) {
      process.get().destroyForcibly().waitFor();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"rules.yml", "alertmanager.yml"})
  void aRestartNamesTheFileAndUsesTheLastValidOnes(String file) throws Exception {
    assertThat(startMember()).contains(READY);
    enlarge(file);

    assertThat(startMember()).contains(file + ": is too large", "last valid", READY);
  }

  @Test
  void aFirstStartNamesTheFile() throws Exception {
    enlarge("rules.yml");

    assertThat(startMember()).contains("rules.yml: is too large").doesNotContain(READY);
  }

  /// The estimate for these regular expressions exceeds what a reload may use.
  @Test
  void anEstimateDoesNotRefuseTheFilesOfTheLastStart() throws Exception {
    Files.writeString(
        folder.resolve("alertmanager.yml"),
        ROUTING
            + "  routes:\n"
            + lines("  - {receiver: r, matchers: ['a=~\"%d[ab]{1000}\"']}\n", 800));
    assertThat(startMember()).contains(READY);

    assertThat(startMember()).contains(READY).doesNotContain("too large");

    Files.writeString(folder.resolve("alertmanager.yml"), "# changed", StandardOpenOption.APPEND);
    assertThat(startMember()).contains("alertmanager.yml: is too large", READY);
  }

  @ParameterizedTest
  @ValueSource(strings = {"rules.yml", "alertmanager.yml"})
  void aCheckNamesTheFileAndTheLimit(String file) throws Exception {
    enlarge(file);

    assertThat(run("check", file)).containsPattern(file + ".*is too large.*of the heap");
  }

  @Test
  void aTestNamesTheLimitOfACalendar() throws Exception {
    try (var calendar = new RandomAccessFile(folder.resolve("shifts.ics").toFile(), "rw")) {
      calendar.setLength(200 << 20);
    }
    Files.writeString(
        folder.resolve("tocsin.yml"),
        """
        on_call:
          people: {ana: {notify: [{receiver: r}]}}
          schedules:
            web: {location: UTC, fallback: r, calendar: {url: 'https://calendar.example/web.ics'}}
        """);
    Files.writeString(
        folder.resolve("test.yml"),
        """
        alertmanager_config: alertmanager.yml
        tocsin_config: tocsin.yml
        tests:
          - start_timestamp: 2027-03-30T03:00:00Z
            input_calendars: [{schedule: web, file: shifts.ics}]
            paging_test: [{to: 1m}]
        """);

    assertThat(run("test", "rules", "test.yml"))
        .containsPattern("shifts.ics.*a sixteenth of the heap");
  }

  private void enlarge(String file) throws IOException {
    Files.writeString(
        folder.resolve(file),
        file.equals("rules.yml")
            ? RULES + lines(RULE, 90_000)
            : ROUTING + "  routes:\n" + lines("  - {receiver: r, matchers: [a=%d]}\n", 150_000));
  }

  private static String lines(String format, int count) {
    return IntStream.range(0, count).mapToObj(format::formatted).collect(Collectors.joining());
  }

  private String startMember() throws IOException, InterruptedException {
    return run(
        "--config.file=alertmanager.yml",
        "--rules=rules.yml",
        "--storage.path=data",
        "--web.listen-address=127.0.0.1:0",
        "--cluster.listen-address=");
  }

  /// The output of a process, until it ends or is ready.
  private String run(String... arguments) throws IOException, InterruptedException {
    Process started =
        new ProcessBuilder(MainProcess.withHeap("128m", arguments))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    process = Optional.of(started);
    var output = new StringBuilder();
    try (var reader = started.inputReader()) {
      for (String line = reader.readLine(); line != null; line = reader.readLine()) {
        output.append(line).append('\n');
        if (line.contains(READY)) {
          break;
        }
      }
    }
    stop();
    return output.toString();
  }
}
