package tocsin.server.adapters;

import com.google.common.primitives.Doubles;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tocsin.alert.Alert;
import tocsin.labels.Scope;
import tocsin.layout.Trend;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.group.SourceGroups;
import tocsin.server.member.configuration.ActiveConfiguration;
import tocsin.server.storages.ConfinableQueries;
import tocsin.server.storages.ConsoleQueries;
import tocsin.server.trends.TrendSearches;
import tocsin.server.ui.alerts.AlertRules;
import tocsin.server.ui.graph.Queries;
import tocsin.server.ui.graph.QueryResult;
import tocsin.server.ui.graph.Subexpressions;

/// Reads the trends of one message from the configured storages. Not thread-safe.
///
/// An alert's link supplies at most an expression. Since its sender chooses that, it reads only the
/// series of the receiver's team, or else of the alert's team.
public final class TrendQueries implements TrendSearches.Search {
  private static final int STEPS = 59;

  private final AlertRules rules;
  private final ConsoleQueries storages;
  private final Function<Alert, Optional<Scope>> scopes;
  private final Instant now;
  private final Map<Query, QueryResult> results = new HashMap<>();

  private record Query(
      String text,
      String storage,
      Optional<RuleGroupSpec> group,
      Optional<Scope> scope,
      Duration range) {}

  /// Prepares the queries for a receiver's message.
  public TrendQueries(
      AlertRules rules,
      ConsoleQueries storages,
      ActiveConfiguration config,
      String receiver,
      Instant now) {
    this.rules = rules;
    this.storages = storages;
    this.now = now;
    Optional<Scope> owner =
        config.teams().inForce().fragments().stream()
            .filter(
                team -> team.receivers().stream().anyMatch(each -> each.name().equals(receiver)))
            .findFirst()
            .flatMap(team -> team.source().scope());
    scopes =
        alert ->
            owner.or(() ->
                config
                    .teamLabel()
                    .filter(alert.labels()::has)
                    .map(label -> Scope.of(label, alert.labels().get(label))));
  }

  /// Empty unless exactly one series is the alert's. Blocks.
  @Override
  public Optional<Trend> of(Alert alert) throws InterruptedException {
    AlertRules.Rule rule = rules.find(Optional.empty(), alert).orElse(null);
    if (rule == null) {
      return Optional.empty();
    }
    Subexpressions.Condition condition = Subexpressions.condition(rule.expression());
    // For a rule that runs elsewhere, the samples may be missing here. Then `absent(up)` or
    // `sum(up) < 3` would still give a value, which would be wrong.
    boolean isLoaded = rule.group().isPresent();
    if (!isLoaded && condition.thresholds().isEmpty()) {
      return Optional.empty();
    }
    Optional<Scope> scope = scopes.apply(alert);
    return series(condition.value(), rule, scope)
        .filter(series -> isLoaded || !series.labels().filter(rule.series()::has).isEmpty())
        .map(series -> values(series, rule.range(now)))
        .filter(values -> Double.isFinite(values.getLast()))
        .map(values ->
            new Trend(
                values,
                condition.thresholds().stream()
                    .flatMap(each -> series(each, rule, scope).stream())
                    .map(series -> values(series, rule.range(now)).getLast())
                    .filter(Double::isFinite)
                    .distinct()
                    .toList(),
                rule.range(now)));
  }

  private Optional<QueryResult.Series> series(
      String expression, AlertRules.Rule rule, Optional<Scope> scope) {
    List<QueryResult.Series> found =
        results
            .computeIfAbsent(
                new Query(expression, rule.storage(), rule.group(), scope, rule.range(now)),
                this::run)
            .series()
            .stream()
            .filter(each -> SourceGroups.mayHold(rule.series(), each.labels()))
            .limit(2)
            .toList();
    return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
  }

  private QueryResult run(Query query) {
    Duration step = step(query.range());
    return storage(query).range(query.text(), now.minus(step.multipliedBy(STEPS)), now, step);
  }

  private Queries.Storage storage(Query query) {
    ConfinableQueries storage = storages.storage(query.storage());
    Optional<Scope> narrower =
        query
            .scope()
            .filter(scope ->
                query.group().flatMap(RuleGroupSpec::scope).filter(scope::includes).isEmpty());
    if (narrower.isPresent()
        && query.group().filter(group -> !SourceGroups.sourceOf(group).isEmpty()).isPresent()) {
      throw new IllegalArgumentException("a query cannot be confined to both a source and a team");
    }
    return narrower
        .map(storage::confinedTo)
        .or(() -> query.group().map(storage::readBy))
        .orElse(storage);
  }

  private static Duration step(Duration range) {
    return range.dividedBy(STEPS + 1);
  }

  private List<Double> values(QueryResult.Series series, Duration range) {
    var values = new ArrayList<>(Collections.nCopies(STEPS + 1, Double.NaN));
    for (QueryResult.Point point : series.points()) {
      Double value = Doubles.tryParse(point.value());
      if (value != null && Double.isFinite(value)) {
        values.set(
            Math.clamp(
                STEPS - (now.toEpochMilli() - point.millis()) / step(range).toMillis(), 0, STEPS),
            value);
      }
    }
    return values;
  }
}
