package tocsin.rules;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import tocsin.labels.Matcher;
import tocsin.promql.source.ArrivalListener;

/// Compiles the expressions of rules.
public interface Expressions {
  /// Compiles an expression for repeated evaluation.
  ///
  /// @throws IllegalArgumentException with the parser's message and position
  Expression compile(String text);

  /// A cheap expression that only a working storage can evaluate.
  default Expression probe() {
    return compile("tocsin:storage_probe");
  }

  /// The longest that groups wait after an outage of their storage, for its senders to catch up.
  default Duration catchUpWait() {
    return Duration.ZERO;
  }

  /// The rules of one group, which share an evaluation time.
  ///
  /// @param texts their expressions
  /// @param written the metric names that they write
  record Together(List<String> texts, Set<String> written) {
    /// Copies both.
    public Together {
      texts = List.copyOf(texts);
      written = Set.copyOf(written);
    }
  }

  /// The last sample in `(fromExclusive, toInclusive]` of each matching series, including stale
  /// markers. Empty if the storage does not expose stale markers. Blocks.
  ///
  /// @throws EvaluationException if the storage fails
  default List<SampleSink.Sample> lastOf(
      List<Matcher> matchers, long fromExclusive, long toInclusive) throws EvaluationException {
    return List.of();
  }

  /// A compiler for one group, which may evaluate common subexpressions once.
  ///
  /// @throws IllegalArgumentException if an expression is invalid
  default Expressions together(Together group) {
    return this;
  }

  /// Reports the arrival of pushed samples to the rule engine, if the storage can see it.
  default void watch(ArrivalListener listener) {}

  /// The compiler for a group's storage.
  default Expressions expressionsOf(RuleGroupSpec group) {
    return this;
  }
}
