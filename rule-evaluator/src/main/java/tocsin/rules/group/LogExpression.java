package tocsin.rules.group;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import tocsin.rules.EvaluationException;
import tocsin.rules.Expression;

/// An expression on logs. It can also fetch lines, confined as the expression itself is.
public interface LogExpression extends Expression {
  /// The newest lines that a query selects in a range, oldest first. Blocks.
  ///
  /// @throws EvaluationException if the query fails or times out
  List<String> lines(String query, Instant from, Instant to, int limit, Duration timeout)
      throws EvaluationException;
}
