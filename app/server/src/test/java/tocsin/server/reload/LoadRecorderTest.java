package tocsin.server.reload;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tocsin.yaml.Problems.Problem;

final class LoadRecorderTest {
  private static final Set<Path> RULES = Set.of(Path.of("rules.yml"));

  @Test
  void viewersReadOnlyTheErrorsOfRuleFiles() {
    var errors =
        List.of(
            new Problem("rules.yml", 3, "expr", "is missing"),
            new Problem("alertmanager.yml", 7, "url", "is hunter2"));

    assertThat(LoadRecorder.errors(errors, RULES))
        .isEqualTo("rules.yml:3: expr: is missing; alertmanager.yml:7 (see the log)");
  }

  @Test
  void aQuotedValueWithLineBreaksStaysHidden() {
    var error = new Problem("alertmanager.yml", 7, "", "found \"a\nhunter2: b\nrules.yml:1: c\"");

    assertThat(LoadRecorder.errors(List.of(error), RULES))
        .isEqualTo("alertmanager.yml:7 (see the log)");
  }

  @Test
  void anErrorWithoutAFileStaysHidden() {
    assertThat(LoadRecorder.errors(List.of(Problem.of("hunter2 is wrong: why")), RULES))
        .isEqualTo("the configuration (see the log)");
  }
}
