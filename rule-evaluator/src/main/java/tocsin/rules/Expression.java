package tocsin.rules;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.source.ConstantLabels;

/// A compiled expression.
public interface Expression {
  /// The formatted expression.
  String canonical();

  /// The language of its storage.
  default QueryLanguage language() {
    return QueryLanguage.PROMQL;
  }

  /// Returns an instant vector, or a scalar as one sample without labels. Blocks.
  ///
  /// @throws EvaluationException if the query fails; a failure is never an empty vector
  List<SampleSink.Sample> evaluate(long atMillis) throws EvaluationException;

  /// Releases cached query state. A running evaluation still completes.
  default void close() {}

  /// Like [#evaluate], with the number of samples read. Blocks.
  ///
  /// @throws EvaluationException if the query fails
  default Answer answer(long atMillis) throws EvaluationException {
    return new Answer(evaluate(atMillis), OptionalLong.empty());
  }

  /// How far before the evaluation time it reads the embedded store; empty if it does not read it.
  default Optional<Duration> embeddedStoreReach() {
    return Optional.empty();
  }

  /// Whether any selector finds a sample at this time. Blocks.
  ///
  /// @throws EvaluationException if the query fails
  default boolean hasData(long atMillis) throws EvaluationException {
    return answer(atMillis).samplesRead().orElse(1) > 0;
  }

  /// The labels that all targets whose series it reads have at this time. Blocks.
  ///
  /// @throws EvaluationException if the storage fails
  default ConstantLabels constantLabels(long atMillis) throws EvaluationException {
    return ConstantLabels.NONE;
  }

  /// Those of the constant labels that its alerts get. Blocks.
  ///
  /// @throws EvaluationException if the storage fails
  default Labels inheritedLabels(long atMillis) throws EvaluationException {
    return Labels.EMPTY;
  }

  /// The matchers of each selector. An empty list of matchers may read anything, and is the
  /// default.
  default List<List<Matcher>> selectors() {
    return List.of(List.of());
  }

  /// A query result.
  ///
  /// @param samplesRead the number of samples read, if known
  record Answer(List<SampleSink.Sample> samples, OptionalLong samplesRead) {}
}
