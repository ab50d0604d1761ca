package tocsin.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import tocsin.config.settings.Settings;
import tocsin.config.settings.Storages;
import tocsin.yaml.Problems;

class RuleSettingsReaderTest {
  private final Problems problems = new Problems();

  private Settings read(String evaluation, String query) {
    return Settings.read(
        Path.of("tocsin.yml"),
        "evaluation: {%s}\nstorages: [{name: s, query: {urls: ['http://s'], %s}}]"
            .formatted(evaluation, query),
        problems);
  }

  @Test
  void readsTheKeysForLateAndPartialData() {
    Settings read =
        read(
            "catch_up_iterations: 7, late_data_tolerance: 0s, max_settle: 3s",
            "partial_response: accept");
    assertThat(problems.report()).isEmpty();
    assertThat(read.evaluation().operation().maxCatchUp()).isEqualTo(7);
    assertThat(read.evaluation().operation().lateDataTolerance()).contains(Duration.ZERO);
    assertThat(read.evaluation().operation().maxSettle()).hasSeconds(3);
    assertThat(((Storages.Source.Query) read.storages().all().getFirst().source()).acceptsPartial())
        .isTrue();
  }

  @Test
  void anOldKeyGetsAnErrorThatNamesTheNewOne() {
    read("catch_up_slots: 1", "partial_answers: fail");
    assertThat(problems.report())
        .contains(
            "has been renamed to catch_up_iterations", "has been renamed to partial_response");
  }
}
