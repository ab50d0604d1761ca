package tocsin.rules.group;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.DamageAwareSelector.DamagedSeries;
import tocsin.rules.EvaluationException;
import tocsin.rules.Expression;
import tocsin.rules.SampleSink.Sample;

/// An expression over a store whose senders push their samples, and may lag. Only such rules
/// settle, hold and rewind. Times are in epoch milliseconds.
public interface PushedExpression extends Expression {
  /// The oldest timestamp of the samples that arrived before the store was watched, or
  /// [Long#MAX_VALUE].
  long oldestUnwatched();

  /// How long an alert may be held.
  Duration tolerance();

  /// What each of its selectors reads.
  List<Read> reads();

  /// Whether more samples of its selectors can only remove series from its result.
  boolean reportsAbsence();

  /// A selector, which reads from `reach` to `offset` milliseconds before the evaluation time.
  ///
  /// @param matchers empty if it may read any series
  /// @param range the length of its windows; 0 for an instant selector
  /// @param newestOnly whether only the newest sample of each series counts
  record Read(List<Matcher> matchers, long offset, long range, long reach, boolean newestOnly) {}

  /// Evaluates a past time again, without cached results. Blocks.
  ///
  /// @param firstUnseen each gives, by its stored labels, the timestamp from which a series is
  ///   hidden
  /// @throws EvaluationException if the query fails
  Answer answerAgain(long at, List<ToLongFunction<Labels>> firstUnseen) throws EvaluationException;

  /// The series of one selector that were read around `since`, and their gaps up to `at`. Blocks.
  ///
  /// @param freshFor a series without `up` is not overdue while the selector reads a sample younger
  ///   than this
  /// @param lateness of a series, by its stored labels
  /// @throws EvaluationException if the storage fails
  List<InputSeries> inputs(
      Read read, long since, long at, long freshFor, Function<Labels, Lateness> lateness)
      throws EvaluationException;

  /// The series of one selector whose samples for the evaluations from `since` to `at` are damaged.
  /// Blocks.
  List<DamagedSeries> damagedInputs(Read read, long since, long at);

  /// A series that a selector reads.
  ///
  /// @param lag the length of its newest gap; 0 if it lacks no sample
  /// @param completeFrom evaluations from this time on read no gap
  /// @param confirmedBefore an alert that ends at or after this time waits for the next sample,
  ///   which may only be irregular
  record InputSeries(Labels labels, long lag, long completeFrom, long confirmedBefore) {}

  /// The last sample in `(fromExclusive, toInclusive]` of each matching series, including stale
  /// markers. Blocks.
  ///
  /// @throws EvaluationException if the storage fails
  List<Sample> lastOf(List<Matcher> matchers, long fromExclusive, long toInclusive)
      throws EvaluationException;
}
