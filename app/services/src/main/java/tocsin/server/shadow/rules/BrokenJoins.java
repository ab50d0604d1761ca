package tocsin.server.shadow.rules;

import static tocsin.server.explain.LiveData.print;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import tocsin.labels.Labels;
import tocsin.promql.ast.Aggregator;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Operator;
import tocsin.promql.ast.ValueType;
import tocsin.server.explain.Expressions;
import tocsin.server.rulecheck.Unfiltered;

/// Finds a join that an external label breaks: remote write adds the label to all series, and only
/// one side of the join drops it again. It follows the label through the expression, so a side need
/// not have any series yet.
final class BrokenJoins {
  private final Round round;
  private final RulePair.Ours rule;
  private final Server server;
  private final Instant at;

  /// Whether the series of an expression have a label.
  private enum Label {
    KEPT,
    DROPPED,
    UNKNOWN;

    Label keptOnlyIf(boolean kept) {
      return kept ? this : DROPPED;
    }
  }

  BrokenJoins(Round round, RulePair.Ours rule, Server server, Instant at) {
    this.round = round;
    this.rule = rule;
    this.server = server;
    this.at = at;
  }

  /// Leaves out `or`, whose sides often are not meant to match.
  Optional<Cause> find() throws IOException {
    return find(operator -> operator != Operator.OR);
  }

  Optional<Cause> find(Predicate<Operator> operators) throws IOException {
    List<Expr> parts = Unfiltered.parts(round.local().parse(rule.expression()));
    List<Expr.Binary> joins =
        parts.stream()
            .filter(Expr.Binary.class::isInstance)
            .map(Expr.Binary.class::cast)
            .filter(each -> operators.test(each.operator()) && isJoin(each))
            .toList();
    if (joins.isEmpty()) {
      return Optional.empty();
    }
    // In a join, a series that lacks a constant label counts as having it.
    Labels varying = server.labelling().external().minus(round.targets(rule, server).constant());
    for (String name : varying.toMap().keySet()) {
      Map<Expr.VectorSelector, Label> selectors = selectors(parts, name);
      for (Expr.Binary join : joins) {
        Label left = label(join.left(), name, selectors);
        Label right = label(join.right(), name, selectors);
        if (compares(join.matching(), name)
            && left != right
            && left != Label.UNKNOWN
            && right != Label.UNKNOWN
            && !serverHas(selectors.keySet(), name)) {
          return Optional.of(cause(join, name, left == Label.DROPPED ? join.left() : join.right()));
        }
      }
    }
    return Optional.empty();
  }

  private Cause cause(Expr.Binary join, String label, Expr lacking) {
    return new Cause(
        Cause.Reason.EXTERNAL_LABEL,
        ("The sides of %s never match in Tocsin, because remote write adds the label %s and"
                + " only one side keeps it.%s To change the rule, keep the label on both"
                + " sides, for example by adding it to a by clause, and make the same change"
                + " in the server. This side lacks it: %s")
            .formatted(
                join.operator().symbol(),
                label,
                round.perSourceAdvice(rule, label),
                print(lacking)));
  }

  private static boolean isJoin(Expr.Binary binary) {
    return binary.left().type() == ValueType.VECTOR && binary.right().type() == ValueType.VECTOR;
  }

  private static boolean compares(Expr.Matching matching, String label) {
    return matching.on() == matching.labels().contains(label);
  }

  /// Asks Tocsin's storage. Series that do not exist yet will be like the others that are sent.
  private Map<Expr.VectorSelector, Label> selectors(List<Expr> parts, String name)
      throws IOException {
    Series.Source storage = round.local().storageOf(rule.group().spec());
    String value = server.labelling().external().get(name);
    var found = new HashMap<Expr.VectorSelector, Label>();
    var awaited = new ArrayList<Expr.VectorSelector>();
    for (Expr part : parts) {
      Expr.VectorSelector selector = Expressions.selector(part).orElse(null);
      if (selector == null || found.containsKey(plain(selector))) {
        continue;
      }
      List<Series> groups = storage.query(countBy(name, plain(selector)), at);
      Label label = Label.UNKNOWN;
      if (groups.stream().anyMatch(each -> each.labels().get(name).equals(value))) {
        label = Label.KEPT;
      } else if (groups.size() == 1 && groups.getFirst().labels().isEmpty()) {
        label = Label.DROPPED;
      } else if (groups.isEmpty()
          && Expressions.metric(selector).filter(round::isRecorded).isEmpty()) {
        awaited.add(plain(selector));
      }
      found.put(plain(selector), label);
    }
    if (found.containsValue(Label.KEPT)) {
      awaited.forEach(selector -> found.put(selector, Label.KEPT));
    }
    return found;
  }

  /// If the server's own series have the label, it is not remote write that adds it.
  private boolean serverHas(Set<Expr.VectorSelector> selectors, String name) throws IOException {
    for (Expr.VectorSelector selector : selectors) {
      if (server.storage().query(countBy(name, selector), at).stream()
          .anyMatch(each -> each.labels().has(name))) {
        return true;
      }
    }
    return false;
  }

  private static String countBy(String label, Expr.VectorSelector selector) {
    return print(
        new Expr.Aggregate(
            Aggregator.COUNT,
            selector,
            Optional.empty(),
            new Expr.Grouping(false, List.of(label)),
            0));
  }

  private static Expr.VectorSelector plain(Expr.VectorSelector selector) {
    return new Expr.VectorSelector(
        selector.name(), selector.matchers(), Expr.Modifiers.NONE, Expr.Extension.NONE, 0);
  }

  private static Label label(Expr expr, String name, Map<Expr.VectorSelector, Label> selectors) {
    return switch (expr) {
      case Expr.VectorSelector selector -> selectors.getOrDefault(plain(selector), Label.UNKNOWN);
      case Expr.MatrixSelector range -> label(range.selector(), name, selectors);
      case Expr.Aggregate sum ->
          label(sum.operand(), name, selectors)
              .keptOnlyIf(
                  sum.aggregator().selects()
                      || sum.grouping().without() != sum.grouping().labels().contains(name));
      case Expr.Binary join when isJoin(join) -> {
        Label left = label(join.left(), name, selectors);
        Label right = label(join.right(), name, selectors);
        boolean copied = join.matching().include().contains(name);
        if (join.operator().isSet()) {
          yield join.operator() != Operator.OR || left == right ? left : Label.UNKNOWN;
        }
        yield switch (join.matching().cardinality()) {
          case MANY_TO_ONE -> copied ? right : left;
          case ONE_TO_MANY -> copied ? left : right;
          case ONE_TO_ONE, MANY_TO_MANY -> left.keptOnlyIf(compares(join.matching(), name));
        };
      }
      case Expr.Call call when Expressions.isAbsence(call) -> Label.DROPPED;
      case Expr.Call call when writes(call, name) -> Label.UNKNOWN;
      default ->
          Expressions.operands(expr).stream()
              .filter(each -> each.type() == ValueType.VECTOR || each.type() == ValueType.MATRIX)
              .findFirst()
              .map(each -> label(each, name, selectors))
              .orElse(Label.DROPPED);
    };
  }

  private static boolean writes(Expr.Call call, String label) {
    return call.function().name().startsWith("label_")
        && call.argument(1) instanceof Expr.StringLiteral target
        && target.value().equals(label);
  }
}
