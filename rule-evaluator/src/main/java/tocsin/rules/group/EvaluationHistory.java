package tocsin.rules.group;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.OptionalLong;

/// The recent evaluations of one rule on this member, newest first.
public final class EvaluationHistory {
  public static final int LIMIT = 32;

  private final ArrayDeque<Evaluation> evaluations = new ArrayDeque<>();

  /// A completed or skipped evaluation.
  ///
  /// @param due the evaluation time
  /// @param samplesIn the number of samples read, if known
  /// @param seriesOut the number of result series
  /// @param error empty on success
  /// @param skipped the reason for skipping; empty if it ran
  public record Evaluation(
      Instant due,
      Instant started,
      Duration took,
      OptionalLong samplesIn,
      int seriesOut,
      String error,
      String skipped) {
    public static Evaluation skipped(Instant due, Instant at, String reason) {
      return new Evaluation(due, at, Duration.ZERO, OptionalLong.empty(), 0, "", reason);
    }
  }

  /// A retry takes the place of the attempt that failed.
  public void add(Evaluation evaluation) {
    Evaluation last = evaluations.peekFirst();
    if (last != null && !last.error().isEmpty() && last.due().equals(evaluation.due())) {
      evaluations.removeFirst();
    }
    if (evaluations.size() == LIMIT) {
      evaluations.removeLast();
    }
    evaluations.addFirst(evaluation);
  }

  EvaluationHistory copy() {
    var copy = new EvaluationHistory();
    copy.evaluations.addAll(evaluations);
    return copy;
  }

  public List<Evaluation> newestFirst() {
    return List.copyOf(evaluations);
  }

  /// Whether evaluations with a known sample count exist, and none of them read a sample.
  public boolean matchedNothing() {
    int looked = 0;
    for (Evaluation evaluation : evaluations) {
      if (evaluation.skipped().isEmpty() && evaluation.samplesIn().isPresent()) {
        if (evaluation.samplesIn().getAsLong() > 0) {
          return false;
        }
        looked++;
      }
    }
    return looked > 0;
  }
}
