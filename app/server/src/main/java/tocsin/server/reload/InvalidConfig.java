package tocsin.server.reload;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tocsin.labels.Labels;
import tocsin.problem.Problem;
import tocsin.problem.ProblemKind;
import tocsin.yaml.Problems;

/// Decides when invalid files raise `TocsinConfigInvalid`. Its labels do not name the member, so
/// one mistake is one alert.
final class InvalidConfig {
  /// Files that belong together can change a moment apart, and the next reload then succeeds.
  private static final Duration PENDING = Duration.ofSeconds(30);

  /// Empty if the error has existed since the start. It is then reported at once.
  private Optional<Instant> lastValid = Optional.empty();

  /// @param errors empty if all files are valid
  Optional<Problem> check(Instant now, List<Problems.Problem> errors) {
    if (errors.isEmpty()) {
      lastValid = Optional.of(now);
      return Optional.empty();
    }
    if (lastValid.isPresent() && lastValid.get().isAfter(now.minus(PENDING))) {
      return Optional.empty();
    }
    return Optional.of(
        new Problem(
            ProblemKind.CONFIG_INVALID,
            Labels.EMPTY,
            Problem.State.FIRING,
            "Tocsin runs with its last valid configuration",
            "Changes will not apply until the files are corrected. "
                + LoadRecorder.errors(errors, Set.of())));
  }
}
