package tocsin.jepsen.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.jepsen.process.Commands;
import tocsin.jepsen.process.Commands.Outcome;

/// Runs CI's real scripts in a checkout whose `tools/test` only records its first argument.
@Tag("long")
final class CiRunTest {
  private static final Path ROOT = Path.of(System.getProperty("tocsin.root"));
  private static final List<String> JOBS =
      List.of("quick", "lint", "simulations", "server", "processes", "faults");

  @TempDir Path folder;

  @BeforeEach
  void createACheckout() {
    shell(
            """
            mkdir -p checkout/tools && cd checkout && git init -q && cp -r "$ROOT/.ci" .
            echo target >.gitignore
            for stub in .ci/install .ci/engine .ci/leaks tools/build-release tools/test; do
              echo '#!/bin/sh' >$stub && chmod +x $stub
            done
            """)
        .required();
  }

  private Outcome shell(String script) {
    return Commands.run(List.of("env", "--chdir=" + folder, "ROOT=" + ROOT, "bash", "-ec", script));
  }

  /// @param cases what `tools/test` does, as the branches of a `case` on its first argument
  private Outcome run(String arguments, String cases) throws IOException {
    Files.writeString(
        folder.resolve("checkout/tools/test"),
        """
        #!/bin/sh
        mkdir -p target
        echo "$1" >>'%s'
        case $1 in %s esac
        """
            .formatted(folder.resolve("calls"), cases));
    return shell("export RUN=$$; exec checkout/.ci/run " + arguments);
  }

  private List<String> calls() throws IOException {
    return Files.readAllLines(folder.resolve("calls"));
  }

  @Test
  void everyJobRunsToItsEndAndHasARow() throws IOException {
    Outcome outcome = run("", "quick | lint) exit 1 ;;");

    assertThat(outcome.status()).isOne();
    assertThat(calls()).containsExactlyInAnyOrderElementsOf(JOBS);
    for (String job : JOBS) {
      String result = List.of("quick", "lint").contains(job) ? "FAILED" : "passed";
      assertThat(outcome.output()).containsPattern("\n" + job + " +" + result + " +\\d+:\\d\\d");
    }
  }

  @Test
  void aFailureInTheBackgroundAloneFailsTheRun() throws IOException {
    assertThat(run("", "simulations) exit 1 ;;").status()).isOne();
  }

  @Test
  void anInterruptedRunDoesNotPass() throws IOException {
    assertThat(run("quick", "quick) sleep 1; kill $RUN; sleep 5 ;;").status()).isEqualTo(143);
  }

  @Test
  void aNamedJobRunsAlone() throws IOException {
    assertThat(run("lint", "").status()).isZero();
    assertThat(run("simulation", "").complaints()).contains("no job \"simulation\"");

    assertThat(calls()).containsExactly("lint");
  }

  @Test
  void aStarvedClassIsRepeatedAfterAllJobs() throws IOException {
    Outcome outcome = run("", "server) echo SlowTest >target/starved-tests; exit 1 ;;");

    assertThat(outcome.status()).isZero();
    assertThat(calls()).hasSize(JOBS.size() + 1).endsWith("SlowTest");
    assertThat(outcome.output()).containsPattern("server +passed .* repeated alone .*SlowTest");
  }

  @Test
  void aStarvedClassIsRepeatedOnlyOnce() throws IOException {
    Outcome outcome = run("server", "*) echo SlowTest >target/starved-tests; exit 1 ;;");

    assertThat(outcome.status()).isOne();
    assertThat(calls()).containsExactly("server", "SlowTest");
    assertThat(outcome.output()).containsPattern("server +FAILED .*SlowTest \\(failed again\\)");
  }

  @Test
  void aSkippedTestFailsItsJobWithoutARepeat() throws IOException {
    String skips =
        """
        server) mkdir -p app/server/target/surefire-reports
          echo '<skipped/>' >app/server/target/surefire-reports/TEST-a.xml
          echo SlowTest >target/starved-tests ;;
        """;

    assertThat(run("server", skips).status()).isOne();
    assertThat(calls()).containsExactly("server");
  }

  @Test
  void theHostedWorkflowsRunTheSameJobs() throws IOException {
    String usage = run("none", "").complaints();
    var list = Pattern.compile("jobs: (.*)").matcher(usage);
    assertThat(list.find()).isTrue();

    assertThat(ROOT.resolve(".github/workflows/ci.yml"))
        .content()
        .contains("[\"" + list.group(1).replace(" ", "\", \"") + "\"]");
  }
}
