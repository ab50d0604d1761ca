package tocsin.server.rulecheck;

import static tocsin.server.explain.LiveData.print;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.promql.ast.Aggregator;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Operator;
import tocsin.server.explain.Expressions;

/// Recognises a part that is divided by its whole, which gives at most 1.
final class Ratios {
  private static final Set<String> PARTS =
      Set.of("used", "free", "avail", "available", "error", "errors", "failed", "failures");
  private static final Set<String> WHOLES =
      Set.of("size", "total", "capacity", "request", "requests");
  private static final Set<String> ADDITIVE = Set.of("rate", "irate", "increase");

  private static final int MAX_OVERCOMMITMENT = 32;

  private Ratios() {}

  static boolean isFraction(Expr.Binary binary) {
    return binary.operator() == Operator.DIV
        && isPart(Expr.bare(binary.left()), Expr.bare(binary.right()), binary.matching());
  }

  /// Whether a threshold above the whole may be meant, because more can be in use than there is, as
  /// of virtual CPUs. A threshold far above it is still taken for a percentage.
  static boolean asksForOvercommitment(Expr measured, Bounds value, Bounds limit) {
    return limit.min() >= value.max()
        && limit.max() <= MAX_OVERCOMMITMENT * value.max()
        && Estimator.metrics(measured).anyMatch(metric -> words(metric).contains("used"));
  }

  private static boolean isPart(Expr part, Expr whole, Expr.Matching matching) {
    if (whole instanceof Expr.Aggregate total) {
      if (!pairsWithinGroups(matching, total.grouping())) {
        return false;
      }
      boolean isSum = total.aggregator() == Aggregator.SUM;
      if (part instanceof Expr.Aggregate some) {
        return some.aggregator() == total.aggregator()
            && (isSum || total.aggregator() == Aggregator.COUNT)
            && isSubset(some.operand(), total.operand(), isSum);
      }
      return isSum && isSubset(part, total.operand(), true);
    }
    if (matching.written()) {
      return false;
    }
    // A difference may be a term too, so only plain amounts are taken to be positive.
    if (whole instanceof Expr.Binary sum && sum.operator() == Operator.ADD) {
      List<Expr> terms = Expressions.operands(sum);
      return terms.stream().allMatch(Ratios::isAmount)
          && terms.stream().anyMatch(term -> print(term).equals(print(part)));
    }
    return isSubset(part, whole, true);
  }

  private static boolean isAmount(Expr expr) {
    return switch (Expr.bare(expr)) {
      case Expr.VectorSelector _ -> true;
      case Expr.Call call -> ADDITIVE.contains(call.function().name());
      case Expr.Aggregate sum -> isAmount(sum.operand());
      default -> false;
    };
  }

  /// Whether each series is divided by the total of its own group, and not of another.
  private static boolean pairsWithinGroups(Expr.Matching matching, Expr.Grouping grouping) {
    if (grouping.without()) {
      return !matching.on() && grouping.labels().containsAll(matching.labels());
    }
    return matching.on()
        ? matching.labels().containsAll(grouping.labels())
        : Collections.disjoint(matching.labels(), grouping.labels());
  }

  /// @param byName whether another metric counts as a part if its name says so
  private static boolean isSubset(Expr part, Expr whole, boolean byName) {
    return switch (Expr.bare(part)) {
      case Expr.Binary filter when Threshold.isFilter(filter) ->
          isSubset(Threshold.of(filter).measured(), whole, byName);
      case Expr.Call call when Expr.bare(whole) instanceof Expr.Call other ->
          ADDITIVE.contains(call.function().name())
              && call.function().name().equals(other.function().name())
              && isSubset(call.argument(0), other.argument(0), byName);
      case Expr.MatrixSelector range when Expr.bare(whole) instanceof Expr.MatrixSelector other ->
          print(new Expr.MatrixSelector(other.selector(), range.range())).equals(print(other))
              && isSubset(range.selector(), other.selector(), byName);
      case Expr.VectorSelector some when Expr.bare(whole) instanceof Expr.VectorSelector all ->
          selectsPart(some, all, byName);
      default -> false;
    };
  }

  private static boolean selectsPart(
      Expr.VectorSelector some, Expr.VectorSelector all, boolean byName) {
    var atOtherTime =
        new Expr.VectorSelector(all.name(), all.matchers(), some.modifiers(), some.extension(), 0);
    String part = Expressions.metric(some).orElse("");
    String whole = Expressions.metric(all).orElse("");
    return print(atOtherTime).equals(print(all))
        && matchers(some).containsAll(matchers(all))
        && !part.isEmpty()
        && (part.equals(whole) || (byName && namesPart(words(part), words(whole))));
  }

  private static Set<String> matchers(Expr.VectorSelector selector) {
    return selector.matchers().stream()
        .filter(each -> !each.name().equals(Labels.METRIC_NAME))
        .map(Object::toString)
        .collect(Collectors.toSet());
  }

  /// As in `disk_used_bytes` and `disk_size_bytes`, the names must be the same otherwise.
  private static boolean namesPart(List<String> part, List<String> whole) {
    return !Collections.disjoint(part, PARTS)
        && Collections.disjoint(whole, PARTS)
        && !Collections.disjoint(whole, WHOLES)
        && subject(part).equals(subject(whole));
  }

  private static List<String> subject(List<String> words) {
    return words.stream().filter(word -> !PARTS.contains(word) && !WHOLES.contains(word)).toList();
  }

  private static List<String> words(String metric) {
    return Stream.of(metric.split("[_.]|(?<=[a-z])(?=[A-Z])", -1))
        .map(word -> word.toLowerCase(Locale.ROOT))
        .toList();
  }
}
