package tocsin.rules;

import tocsin.labels.Labels;
import tocsin.labels.Matcher;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// A compiled expression.
public interface Expression {
    /// The expression as the language's printer writes it.
    String canonical();

    /// The samples of an instant vector, or of a scalar as one sample without labels. Blocks.
    ///
    /// @throws EvaluationException when there is no answer; a failure is never an empty vector
    List<SampleSink.Sample> evaluate(long atMillis) throws EvaluationException;

    /// Lets go of what is remembered between evaluations, for the rule is gone. One under way comes
    /// to its end.
    default void close() {}

    /// The same, with what it took. Blocks.
    ///
    /// @throws EvaluationException when there is no answer
    default Answer answer(long atMillis) throws EvaluationException {
        return new Answer(evaluate(atMillis), OptionalLong.empty());
    }

    /// Evaluates with each overdue series shifted forward, as if its newest sample were on time.
    /// Blocks.
    ///
    /// @param overdue as in [LateInputs]
    /// @throws EvaluationException if the query fails
    default Answer answer(long atMillis, Map<Labels, Long> overdue) throws EvaluationException {
        return answer(atMillis);
    }

    /// Finds the input series that lack recent samples. Blocks.
    ///
    /// @param grace how long a sample may be overdue before it is awaited
    /// @param resuming whether to assume that the existing series are streaming, as seen before a
    ///   takeover or reload
    /// @throws EvaluationException if the storage fails
    default LateInputs lateInputs(long atMillis, Duration grace, boolean resuming)
            throws EvaluationException {
        return LateInputs.NONE;
    }

    /// How far before the evaluation time it reads the embedded store; empty if it does not read
    /// it.
    default Optional<Duration> embeddedStoreReach() {
        return Optional.empty();
    }

    /// Whether there are samples of that time for any of its selectors. Blocks.
    ///
    /// @throws EvaluationException when there is no answer
    default boolean hasData(long atMillis) throws EvaluationException {
        return answer(atMillis).samplesRead().orElse(1) > 0;
    }

    /// What it reads: the matchers of each selector. One without a matcher may read anything, which
    /// is what is assumed of an expression that does not say.
    default List<List<Matcher>> selectors() {
        return List.of(List.of());
    }

    /// A result.
    ///
    /// @param samplesRead how many samples were read for it, where that is known
    record Answer(List<SampleSink.Sample> samples, OptionalLong samplesRead) {}
}
