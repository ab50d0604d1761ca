package tocsin.server.rulecheck;

import static tocsin.server.explain.LiveData.print;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import tocsin.labels.Labels;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Operator;
import tocsin.promql.ast.ValueType;
import tocsin.server.explain.LiveData;
import tocsin.yaml.Diagnostic;

/// Finds joins that succeed only because a condition leaves a side without series for now.
record DuplicateMatches(LiveData data) {
  List<RuleMistake> in(Expr expr) {
    return Unfiltered.parts(expr).stream()
        .filter(Expr.Binary.class::isInstance)
        .flatMap(part -> check((Expr.Binary) part).stream())
        .toList();
  }

  private Optional<RuleMistake> check(Expr.Binary join) {
    if (join.operator().isSet()
        || join.left().type() != ValueType.VECTOR
        || join.right().type() != ValueType.VECTOR) {
      return Optional.empty();
    }
    Expr.Cardinality cardinality = join.matching().cardinality();
    Expr one = cardinality == Expr.Cardinality.ONE_TO_MANY ? join.left() : join.right();
    Optional<RuleMistake> found = duplicate(join, one, _ -> true, "aggregate them");
    if (found.isPresent() || cardinality != Expr.Cardinality.ONE_TO_ONE) {
      return found;
    }
    // On this side, series without a partner do no harm.
    Set<Labels> partners = Set.copyOf(keys(join, Unfiltered.of(one)));
    return duplicate(join, join.left(), partners::contains, "add group_left");
  }

  private Optional<RuleMistake> duplicate(
      Expr.Binary join, Expr side, Predicate<Labels> matters, String remedy) {
    List<Labels> keys = keys(join, side);
    if (keys.isEmpty() && Unfiltered.parts(side).stream().noneMatch(DuplicateMatches::picksState)) {
      keys = keys(join, Unfiltered.of(side));
    }
    var counts = new TreeMap<Labels, Integer>();
    keys.stream().filter(matters).forEach(key -> counts.merge(key, 1, Integer::sum));
    return counts.entrySet().stream()
        .filter(each -> each.getValue() > 1)
        .findFirst()
        .map(each ->
            Mistake.DUPLICATE_MATCH.found(
                new Diagnostic(
                    "the evaluation will fail once its conditions hold, because %s can have %d series for %s where the join allows one"
                        .formatted(print(side), each.getValue(), each.getKey()),
                    "match on more labels, or %s".formatted(remedy))));
  }

  /// A metric with a series for each state has one that is 1, which `== 1` or `> 0` picks.
  private static boolean picksState(Expr expr) {
    return expr instanceof Expr.Binary filter
        && Threshold.isFilter(filter)
        && Threshold.of(filter)
            instanceof Threshold(Expr.VectorSelector _, Operator operator, Expr.NumberLiteral limit)
        && switch (operator) {
          case EQL -> limit.value() == 1;
          case GTR, NEQ -> limit.value() == 0;
          default -> false;
        };
  }

  /// The labels by which each series of a side finds its partner.
  private List<Labels> keys(Expr.Binary join, Expr side) {
    Expr.Matching matching = join.matching();
    return data.probe(print(side)).orElse(List.of()).stream()
        .map(each ->
            matching.on()
                ? each.labels().retain(matching.labels())
                : each.labels().without(matching.labels()).without(Set.of(Labels.METRIC_NAME)))
        .toList();
  }
}
