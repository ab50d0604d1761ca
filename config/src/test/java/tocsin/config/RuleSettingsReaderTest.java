package tocsin.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tocsin.config.internal.Settings;
import tocsin.yaml.Problems;

import java.nio.file.Path;
import java.time.Duration;

class RuleSettingsReaderTest {
    private final Problems problems = new Problems();

    private Settings read(String evaluation, String query) {
        return Settings.read(
                Path.of("tocsin.yml"),
                "evaluation: {%s}\nstorages: [{name: s, query: {urls: ['http://s'], %s}}]"
                        .formatted(evaluation, query),
                problems);
    }

    @ParameterizedTest
    @CsvSource({"catch_up_iterations, partial_response", "catch_up_slots, partial_answers"})
    void readsCurrentAndDeprecatedKeys(String catchUp, String partial) {
        Settings read =
                read(
                        catchUp + ": 7, late_data_tolerance: 0s, max_settle: 3s",
                        partial + ": accept");
        assertThat(problems.report()).isEmpty();
        assertThat(read.evaluation().operation().mostCaughtUp()).isEqualTo(7);
        assertThat(read.evaluation().operation().lateDataTolerance()).contains(Duration.ZERO);
        assertThat(read.evaluation().operation().maxSettle()).hasSeconds(3);
        assertThat(
                        ((Storages.Source.Query) read.storages().all().getFirst().source())
                                .acceptsPartial())
                .isTrue();
    }

    @Test
    void rejectsAKeyTogetherWithItsDeprecatedName() {
        read(
                "catch_up_slots: 1, catch_up_iterations: 2",
                "partial_answers: fail, partial_response: accept");
        assertThat(problems.report())
                .contains(
                        "deprecated name of catch_up_iterations",
                        "deprecated name of partial_response");
    }
}
