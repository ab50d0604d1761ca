package tocsin.config.rules;

import java.util.List;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.Engine.QueryOptions;
import tocsin.promql.eval.QueryException;
import tocsin.promql.eval.Result;
import tocsin.rules.EvaluationException;
import tocsin.rules.Expressions;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.group.SourceGroups;

/// Runs a template's `query` on the storage of its rule.
@FunctionalInterface
public interface TemplateQueries {
  /// Runs an instant query.
  ///
  /// @throws QueryFailedException if it fails
  Result.Value instant(String text, long atMillis) throws QueryFailedException;

  /// The queries of a group's templates. By default, those of a group with a scope fail.
  default TemplateQueries queriesOf(RuleGroupSpec group) {
    if (group.scope().isEmpty()) {
      return this;
    }
    return (_, _) -> {
      throw new QueryFailedException("this storage cannot confine a query to a team");
    };
  }

  /// A failed query. The message is shown to the template's author.
  final class QueryFailedException extends Exception {
    private static final long serialVersionUID = 1L;

    QueryFailedException(String message) {
      super(message);
    }
  }

  /// Runs queries on a PromQL engine.
  static TemplateQueries of(Engine engine) {
    return new TemplateQueries() {
      @Override
      public Result.Value instant(String text, long atMillis) throws QueryFailedException {
        try {
          return engine.instant(text, atMillis, QueryOptions.none()).value();
        } catch (QueryException | IllegalArgumentException e) {
          throw new QueryFailedException(String.valueOf(e.getMessage()));
        }
      }

      @Override
      public TemplateQueries queriesOf(RuleGroupSpec group) {
        return group.scope().map(_ -> of(SourceGroups.engineOf(group, engine))).orElse(this);
      }
    };
  }

  /// Runs queries on the backend that evaluates the rule.
  static TemplateQueries of(Expressions expressions) {
    return new TemplateQueries() {
      @Override
      public TemplateQueries queriesOf(RuleGroupSpec group) {
        return of(expressions.expressionsOf(group));
      }

      @Override
      public Result.Value instant(String text, long atMillis) throws QueryFailedException {
        try {
          List<Sample> samples = expressions.compile(text).evaluate(atMillis);
          return new Result.Value.Vector(
              samples.stream()
                  .map(each ->
                      new Result.Sample(
                          each.labels(), each.timestampMillis(), each.value(), each.histogram()))
                  .toList());
        } catch (EvaluationException | IllegalArgumentException e) {
          throw new QueryFailedException(String.valueOf(e.getMessage()));
        }
      }
    };
  }
}
