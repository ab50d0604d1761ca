package tocsin.problem;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Finds the problems of one part of a member. Its calls never overlap.
@FunctionalInterface
public interface Detector {
  /// What is wrong now. Problems of a kind with an alert have different subjects.
  List<Problem> find(Instant now) throws Exception;

  /// For how long the last result is reused, if a search is expensive.
  default Duration pause() {
    return Duration.ZERO;
  }

  /// Lists a problem without an alert while there is a summary of it.
  static Detector quiet(ProblemKind kind, Supplier<Optional<String>> summary, String advice) {
    return _ -> summary.get().map(text -> Problem.quiet(kind, text, advice)).stream().toList();
  }
}
