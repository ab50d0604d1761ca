package tocsin.rules.group;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.promql.TenantIds;
import tocsin.rules.EvaluationException;
import tocsin.rules.Expression;
import tocsin.rules.ExpressionLink;
import tocsin.rules.Expressions;
import tocsin.rules.RuleGroupMark;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;
import tocsin.rules.SampleSink;
import tocsin.rules.time.Slots;

/// A compiled rule, and the holder of its [RuleState]. Confined to the rules loop, except for the
/// expression.
public final class Rule {
  private static final int MAX_ERROR_LENGTH = 300;

  private final RuleSpec spec;
  private final String group;
  private final String key;
  private final String formerKey;
  private final long id;
  private final Expression expression;
  private final RuleOrigin origin;
  private final Optional<Scope> scope;
  private final Optional<Scope> readScope;
  private @Nullable String graphPath;
  private RuleState state = new RuleState();

  /// `place` numbers the rules that have the same identity within a group.
  Rule(RuleSpec spec, RuleGroupSpec of, int place, Expression expression, RuleOrigin origin) {
    this.origin = origin;
    this.spec = spec;
    this.group = of.key();
    this.scope = of.scope();
    this.readScope = of.readScope();
    this.key = group + ";" + spec.identity() + ";" + place;
    this.formerKey = group + ";" + spec.formerIdentity() + ";" + place;
    this.id = Slots.hash(Labels.of("rule", key));
    this.expression = expression;
  }

  /// Compiles the rules of a group.
  ///
  /// @throws IllegalArgumentException if an expression is invalid
  public static List<Rule> compile(RuleGroupSpec group, Expressions expressions) {
    var places = new HashMap<String, Integer>();
    var rules = new ArrayList<Rule>();
    Expressions language = expressions.together(together(group));
    for (RuleSpec rule : group.rules()) {
      int place = places.merge(rule.identity(), 1, Integer::sum);
      rules.add(
          new Rule(rule, group, place, expression(rule, language), RuleOrigin.of(expressions)));
    }
    return rules;
  }

  private static Expression expression(RuleSpec rule, Expressions language) {
    if (rule.failure().isPresent()) {
      return new Failing(rule.expression(), rule.failure().get());
    }
    return language.compile(rule.expression());
  }

  private record Failing(String canonical, String error) implements Expression {
    @Override
    public List<SampleSink.Sample> evaluate(long atMillis) throws EvaluationException {
      throw new EvaluationException(error);
    }

    @Override
    public List<List<Matcher>> selectors() {
      return List.of();
    }
  }

  private static Expressions.Together together(RuleGroupSpec group) {
    var texts = new ArrayList<String>();
    var written = new HashSet<>(Set.of(SeriesName.ALERTS, SeriesName.ALERTS_FOR_STATE));
    for (RuleSpec rule : group.rules()) {
      texts.add(rule.expression());
      if (rule instanceof RuleSpec.Recording) {
        written.add(rule.name());
      }
    }
    return new Expressions.Together(texts, written);
  }

  public RuleOrigin origin() {
    return origin;
  }

  public RuleSpec spec() {
    return spec;
  }

  /// Do not keep the result: [#continueFrom] replaces it.
  public RuleState state() {
    return state;
  }

  /// The only series that it reads; empty for all.
  public Optional<Scope> scope() {
    return scope;
  }

  /// Whether one of two rules can read what the other writes. Those of different teams cannot.
  public boolean sharesSeriesWith(Rule other) {
    return scope.isEmpty()
        || other.scope.isEmpty()
        || !scope.get().label().equals(other.scope.get().label())
        || !Collections.disjoint(scope.get().values(), other.scope.get().values());
  }

  /// The rule's identity in the replicated state.
  public String key() {
    return key;
  }

  /// A hash of the key.
  public long id() {
    return id;
  }

  /// The key in older stored state, which depended on the order of the rule's labels.
  public String formerKey() {
    return formerKey;
  }

  /// The key that this rule would have in another group.
  public String keyIn(String otherGroup) {
    return otherGroup.equals(group) ? key : otherGroup + keySuffix();
  }

  /// The part of the key that does not depend on the group.
  public String keySuffix() {
    return key.substring(group.length());
  }

  public long idIn(String otherGroup) {
    return otherGroup.equals(group) ? id : Slots.hash(Labels.of("rule", keyIn(otherGroup)));
  }

  public boolean isAlerting() {
    return spec instanceof RuleSpec.Alerting;
  }

  public boolean readsPushedSamples() {
    return expression instanceof PushedExpression;
  }

  /// The name of the series that it writes.
  public SeriesName output() {
    return SeriesName.of(spec);
  }

  public long formerId() {
    return Slots.hash(Labels.of("rule", formerKey));
  }

  public Expression expression() {
    return expression;
  }

  /// Updates the health of rules from a group's replicated progress.
  public static void recall(List<Rule> rules, String group, RuleGroupMark mark) {
    Map<Long, Rule> byId = new HashMap<>();
    rules.forEach(rule -> byId.put(rule.idIn(group), rule));
    for (RuleGroupMark.RuleMark each : mark.rules()) {
      Rule rule = byId.get(each.id());
      if (rule != null) {
        rule.state.recall(each);
      }
    }
  }

  public RuleGroupMark.RuleMark mark() {
    String error = state.lastError();
    return new RuleGroupMark.RuleMark(
        id,
        state.health(),
        error.substring(0, Math.min(MAX_ERROR_LENGTH, error.length())),
        state.lastEvaluation(),
        state.lastDuration(),
        state.lastSeries(),
        !matchedNothing(),
        state.lastFired());
  }

  /// Whether its selectors matched nothing in the recent evaluations.
  public boolean matchedNothing() {
    return !expression.selectors().isEmpty() && state.history().matchedNothing();
  }

  /// Hands this rule's series to the same rule in another group.
  public void moveTo(Rule successor) {
    successor.continueFrom(this);
    state.moved();
  }

  /// Continues from the same rule before a reload.
  public void continueFrom(Rule before) {
    state = state.continuedFrom(before.state, spec.expression().equals(before.spec.expression()));
  }

  /// The path of the rule's query page. It is cached, because every alert links to it.
  public String graphPath() {
    if (graphPath == null) {
      // The console cannot graph logs. Templates still find the expression in the link.
      graphPath =
          expression.language().readsLogs()
              ? "/rules?search=%s&g0.expr=%s"
                  .formatted(
                      ExpressionLink.escape(spec.name()),
                      ExpressionLink.escape(expression.canonical()))
              : ExpressionLink.path(expression.canonical(), ExpressionLink.TABLE);
    }
    return graphPath;
  }

  /// Whether it is an alerting rule whose result would be wrong without the senders' samples.
  public boolean alertsOnPushedSamples() {
    return isAlerting()
        && expression() instanceof PushedExpression pushed
        && !pushed.reads().isEmpty();
  }

  /// The only series that it may read; empty for all.
  public Optional<Scope> readScope() {
    return readScope;
  }

  /// Whether one of its selectors reads a stored series.
  public boolean selects(List<Matcher> selector, Labels series) {
    if (origin.series().isPresent()) {
      return origin.series().get().selects(selector, series);
    }
    return readScope
        .map(teams ->
            teams.contains(series)
                && selector.stream()
                    .allMatch(each ->
                        each.name().equals(TenantIds.LABEL)
                            ? each.matches(series.get(teams.label()))
                            : each.matches(series)))
        .orElseGet(() -> Matcher.all(selector, series));
  }
}
