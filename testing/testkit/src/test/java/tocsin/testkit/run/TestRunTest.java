package tocsin.testkit.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A shell script stands in for Maven. It writes one report, and prints Maven's lines.
final class TestRunTest {
  private static final String PASSED =
      """
      <testcase classname="a.QuietTest" name="passes">
        <system-out>ERROR an expected error</system-out>
      </testcase>
      """;
  private static final String FAILED =
      """
      <testcase classname="a.PageTest" name="pagesOnce">
        <failure type="java.lang.AssertionError">java.lang.AssertionError: paged twice
      \tat a.PageTest.pagesOnce(PageTest.java:7)
      \tat java.base/java.lang.reflect.Method.invoke(Method.java:565)</failure>
        <system-out>WARN the peer left</system-out>
      </testcase>
      """;
  private static final String STARVED =
      """
      <testcase classname="a.StartIT$Nested" name="starts">
        <failure type="tocsin.testkit.starvation.StarvedError">missed a deadline</failure>
      </testcase>
      """;

  @TempDir Path root;
  private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
  private Path reports;

  @BeforeEach
  void createAModule() throws IOException {
    reports = Files.createDirectories(root.resolve("libs/kernel/target/surefire-reports"));
    Files.createFile(root.resolve("libs/kernel/pom.xml"));
  }

  private int run(String testCases, String lastCommands) throws Exception {
    Files.writeString(root.resolve("report"), "<testsuite>" + testCases + "</testsuite>");
    String maven =
        """
        cp report libs/kernel/target/surefire-reports/TEST-a.xml
        echo 'java.io.IOException: noise of a test that passes'
        echo '[INFO] --- flatten:1.7.3:flatten (default) @ kernel ---'
        """;
    return new TestRun(root, new PrintStream(printed, true, UTF_8))
        .run(List.of("sh", "-c", maven + lastCommands));
  }

  private List<String> lines() {
    return printed.toString(UTF_8).lines().toList();
  }

  @Test
  void aPassingRunPrintsOnlyItsModulesAndTotals() throws Exception {
    Files.writeString(reports.resolve("TEST-old.xml"), "<testsuite>" + FAILED + "</testsuite>");
    String skipped = "<testcase classname='a.B' name='c'><skipped/></testcase>";

    assertThat(run(PASSED + PASSED + skipped, "")).isZero();

    assertThat(lines()).hasSize(4).endsWith("2 passed, 0 failed, 1 skipped");
    assertThat(lines().get(1)).matches(" +0:\\d\\d  kernel +2 passed, 0 failed, 1 skipped");
    assertThat(root.resolve("target/test.log")).content().contains("noise of a test");
  }

  @Test
  void aFailureIsShownWithItsOutputAlthoughMavenSucceeds() throws Exception {
    assertThat(run(PASSED + FAILED, "")).isOne();

    assertThat(lines())
        .containsSequence(
            "FAILED a.PageTest pagesOnce",
            "java.lang.AssertionError: paged twice",
            "\tat a.PageTest.pagesOnce(PageTest.java:7)",
            "The test printed:",
            "  WARN the peer left")
        .noneMatch(line -> line.contains("an expected error"))
        .endsWith("1 passed, 1 failed");
  }

  @Test
  void whatATestPrintsIsPassedOnIfAskedFor() throws Exception {
    String maven =
        """
        echo /usr/lib/jvm
        echo '[INFO] Running a.SweepTest'
        echo 'seed 7: no violation'
        echo '[INFO] Tests run: 1'
        """;
    var run = new TestRun(root, new PrintStream(printed, true, UTF_8));

    assertThat(run.run(List.of("sh", "-c", maven, "-Dtest.output.to.file=false"))).isZero();

    assertThat(lines()).contains("seed 7: no violation").doesNotContain("/usr/lib/jvm");
  }

  @Test
  void aFailedBuildShowsItsErrors() throws Exception {
    String end =
        """
        echo '[WARNING] /src/Page.java:[3,1] [UnusedVariable] never read'
        echo '[INFO] BUILD FAILURE'
        echo '[ERROR] Compilation failure'
        exit 1
        """;

    assertThat(run(PASSED, end)).isOne();

    assertThat(lines())
        .containsSequence(
            "[WARNING] /src/Page.java:[3,1] [UnusedVariable] never read",
            "[ERROR] Compilation failure")
        .endsWith("1 passed, 0 failed; the build failed");
  }

  @Test
  void aFailureWithoutAReportFailsTheRun() throws Exception {
    String end = "echo 'See /target/surefire-reports for the individual test results.'";

    assertThat(run(PASSED, end)).isOne();
  }

  @Test
  void starvedTestsFailAndAreNamedForARepeat() throws Exception {
    assertThat(run(PASSED + STARVED + STARVED, "")).isOne();

    assertThat(root.resolve("target/starved-tests")).hasContent("StartIT");
  }

  @Test
  void nothingIsRepeatedBesideAnotherKindOfFailure() throws Exception {
    String violationAfterwards =
        STARVED.replace("deadline", "deadline\n\tSuppressed: a page was sent twice");

    for (String tests : List.of(STARVED + FAILED, violationAfterwards)) {
      assertThat(run(tests, "")).isOne();
      assertThat(root.resolve("target/starved-tests")).doesNotExist();
    }
    assertThat(run(STARVED, "exit 1")).isOne();
    assertThat(root.resolve("target/starved-tests")).doesNotExist();
  }
}
