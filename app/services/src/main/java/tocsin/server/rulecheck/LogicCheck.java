package tocsin.server.rulecheck;

import static tocsin.server.explain.LiveData.print;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tocsin.promql.ast.Aggregator;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Operator;
import tocsin.rules.RuleSpec;
import tocsin.server.explain.Expressions;
import tocsin.server.rulecheck.Estimate.Presence;
import tocsin.yaml.Diagnostic;

/// Finds the mistakes that show in the text of a rule, without any samples.
public final class LogicCheck {
  private static final Pattern HEARTBEAT = Pattern.compile("(?i)watchdog|dead_?man");
  private static final Set<Aggregator> KEEP_GROWING =
      Set.of(Aggregator.SUM, Aggregator.AVG, Aggregator.MIN, Aggregator.MAX);

  private final Function<String, Set<String>> types;
  private final Map<String, Estimate> recorded = new HashMap<>();

  /// The recorded metrics that are sums of counters.
  private final Set<String> sums = new HashSet<>();

  /// @param rules all that are checked; a rule may read what the others record
  /// @param types the declared types of a metric; empty if they are unknown
  public LogicCheck(List<RuleSpec> rules, Function<String, Set<String>> types) {
    this.types = types;
    var estimator = new Estimator(Map.of(), _ -> {});
    for (RuleSpec rule : rules) {
      if (rule instanceof RuleSpec.Recording) {
        Optional<Expr> expr = Expressions.parse(rule.expression());
        // A recorded constant is a setting, which its author changes at times.
        Estimate estimate =
            expr.filter(Estimator::readsSeries)
                .map(estimator::of)
                .filter(each -> each.presence() != Presence.NEVER)
                .orElse(new Estimate(Bounds.ANY, Presence.CONDITIONAL));
        recorded.merge(
            rule.name(),
            estimate.atMost(Presence.WITH_INPUT).because(Estimate.NO_REASON),
            (one, other) -> one.union(other).atMost(one.presence().atMost(other.presence())));
        if (expr.filter(LogicCheck::addsSeries).isPresent()) {
          sums.add(rule.name());
        }
      }
    }
  }

  /// The metrics that the rules record.
  Set<String> recorded() {
    return recorded.keySet();
  }

  /// An expression in a remote storage's dialect has no findings.
  public List<RuleMistake> check(RuleSpec rule) {
    Expr expr = Expressions.parse(rule.expression()).orElse(null);
    if (expr == null) {
      return List.of();
    }
    var findings = new ArrayList<RuleMistake>();
    Estimate result =
        new Estimator(recorded, why -> findings.add(Mistake.NEVER_TRUE.found(why))).of(expr);
    Unfiltered.parts(expr).forEach(part -> rateOfSum(part).ifPresent(findings::add));
    if (rule instanceof RuleSpec.Alerting alerting) {
      if (result.isUnconditional() && !isHeartbeat(alerting)) {
        findings.add(alwaysFires(result));
      }
      rawCounters(expr).forEach(findings::add);
      if (!result.bounds().isConstant()) {
        valuesInLabels(alerting).forEach(findings::add);
      }
    }
    return findings.stream().distinct().toList();
  }

  /// Whether a rule is meant to fire all the time, to show that alerting works.
  boolean isHeartbeat(RuleSpec.Alerting rule) {
    return Expressions.parse(rule.expression())
        .filter(expr -> !Estimator.readsSeries(expr) || HEARTBEAT.matcher(rule.name()).find())
        .filter(expr -> estimate(expr).isUnconditional())
        .isPresent();
  }

  private Estimate estimate(Expr expr) {
    return new Estimator(recorded, _ -> {}).of(expr);
  }

  private static RuleMistake alwaysFires(Estimate result) {
    String when =
        result.presence() == Presence.ALWAYS ? "all the time" : "whenever its input exists";
    Diagnostic why =
        result.why().equals(Estimate.NO_REASON)
            ? new Diagnostic(
                "a result that passes no comparison is an alert even if its value is 0",
                "add a threshold")
            : result.why();
    return Mistake.ALWAYS_FIRES.found(why.after("it fires " + when + ": "));
  }

  private static Stream<RuleMistake> valuesInLabels(RuleSpec.Alerting rule) {
    String effect =
        rule.holdFor().isZero()
            ? "resolves the alert and starts another"
            : "starts another alert, whose for timer begins again";
    return rule.labels().entrySet().stream()
        .filter(label -> TemplateLabels.printsValue(label.getValue()))
        .map(label ->
            Mistake.VALUE_IN_LABEL.found(
                new Diagnostic(
                    "the label %s contains the value, so each change of the value %s"
                        .formatted(label.getKey(), effect),
                    "make it an annotation")));
  }

  private Optional<RuleMistake> rateOfSum(Expr expr) {
    if (!(expr instanceof Expr.Call call)
        || !ExpressionCheck.FOR_COUNTERS.contains(call.function().name())) {
      return Optional.empty();
    }
    Expr input = call.argument(0) instanceof Expr.Subquery query ? query.inner() : call.argument(0);
    if (!addsSeries(input) && metric(input).filter(sums::contains).isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        Mistake.RATE_OF_SUM.found(
            new Diagnostic(
                "%s adds up series, so %s takes the restart or end of one for a reset of all"
                    .formatted(metric(input).orElseGet(() -> print(input)), call.function().name()),
                "apply %s before the sum".formatted(call.function().name()))));
  }

  private static boolean addsSeries(Expr expr) {
    return Expr.bare(expr) instanceof Expr.Aggregate sum
        && (sum.aggregator() == Aggregator.SUM || sum.aggregator() == Aggregator.AVG)
        && Expr.bare(sum.operand()) instanceof Expr.VectorSelector;
  }

  /// Only a comparison that decides alone counts: after `and`, one may ask for enough events.
  private Stream<RuleMistake> rawCounters(Expr expr) {
    if (!(Expr.bare(expr) instanceof Expr.Binary binary)) {
      return Stream.empty();
    }
    if (binary.operator() == Operator.OR) {
      return Expressions.operands(binary).stream().flatMap(this::rawCounters);
    }
    if (!Threshold.isFilter(binary)) {
      return Stream.empty();
    }
    var threshold = Threshold.of(binary);
    Bounds limit = estimate(threshold.limit()).bounds();
    // `> 0` and `>= 1` ask whether something has ever happened.
    boolean asksForMany =
        switch (threshold.operator()) {
          case GTR -> limit.min() > 0;
          case GTE -> limit.min() > 0 && limit.min() != 1;
          default -> false;
        };
    if (!limit.isConstant() || !asksForMany) {
      return Stream.empty();
    }
    return counter(threshold.measured()).stream()
        .map(counter ->
            Mistake.COUNTER_WITHOUT_RATE.found(
                new Diagnostic(
                    "%s is a counter, so the threshold applies to all that it has counted since its process started"
                        .formatted(counter),
                    "use rate or increase")));
  }

  /// A counter of an expression whose value comes from nothing but the totals of counters.
  private Optional<String> counter(Expr expr) {
    return switch (Expr.bare(expr)) {
      // A counter that is compared with its own past is a rate of a kind.
      case Expr.VectorSelector selector when selector.modifiers().offset() == null ->
          metric(selector).filter(this::isCounter);
      case Expr.Aggregate sum when KEEP_GROWING.contains(sum.aggregator()) ->
          counter(sum.operand());
      case Expr.Binary binary
          when binary.operator() == Operator.ADD
              || binary.operator() == Operator.MUL
              || binary.operator() == Operator.DIV -> {
        if (Expr.bare(binary.left()) instanceof Expr.NumberLiteral) {
          yield counter(binary.right());
        }
        yield Expr.bare(binary.right()) instanceof Expr.NumberLiteral
                || counter(binary.right()).isPresent()
            ? counter(binary.left())
            : Optional.empty();
      }
      default -> Optional.empty();
    };
  }

  private boolean isCounter(String metric) {
    Set<String> declared = types.apply(metric);
    return declared.contains("counter")
        || (!declared.contains("gauge")
            && metric.endsWith("_total")
            && !recorded.containsKey(metric));
  }

  private static Optional<String> metric(Expr expr) {
    return Expressions.selector(expr).flatMap(Expressions::metric);
  }
}
