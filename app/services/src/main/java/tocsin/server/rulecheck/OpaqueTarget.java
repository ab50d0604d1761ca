package tocsin.server.rulecheck;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import tocsin.promql.eval.QueryException;
import tocsin.rules.EvaluationException;
import tocsin.rules.Expressions;
import tocsin.server.explain.RuleSource.Value;

/// A storage that gets expressions as they are written, so that a check can only evaluate them.
public record OpaqueTarget(Expressions storage, Instant at) implements CheckTarget {
  @Override
  public List<Value> query(String expression) {
    try {
      return storage.compile(expression).evaluate(at.toEpochMilli()).stream()
          .map(sample -> new Value(sample.labels(), sample.value()))
          .toList();
    } catch (EvaluationException | IllegalArgumentException e) {
      throw new QueryException(QueryException.Kind.EXECUTION, String.valueOf(e.getMessage()));
    }
  }

  @Override
  public Set<String> types(String metric) {
    return Set.of();
  }
}
