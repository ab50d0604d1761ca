package tocsin.server.adapters;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.RejectedExecutionException;
import tocsin.config.settings.Settings;
import tocsin.config.settings.Storages;
import tocsin.promql.ast.Expr;
import tocsin.promql.eval.QueryException;
import tocsin.promql.maths.GoNumber;
import tocsin.rules.InheritedTimer;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.server.member.configuration.ActiveConfiguration;
import tocsin.server.member.rules.RulesPart;
import tocsin.server.shadow.rules.Labelling;
import tocsin.server.shadow.rules.LocalRules;
import tocsin.server.shadow.rules.Series;
import tocsin.server.storages.StoragesPart;
import tocsin.server.ui.graph.QueryResult;

/// Gives shadow mode the running rules. Its queries run as ad-hoc queries, so they cannot delay an
/// evaluation.
public record ShadowedRules(RulesPart rules, StoragesPart storages, ActiveConfiguration config)
    implements LocalRules {
  @Override
  public List<RuleGroupView> groups() throws InterruptedException {
    return rules.groups();
  }

  @Override
  public Series.Source storageOf(RuleGroupSpec group) {

    return (expression, at) -> {
      try {
        return storages.consoleQueries().readBy(group).instant(expression, at).series().stream()
            .map(ShadowedRules::series)
            .toList();
      } catch (QueryException | IllegalArgumentException | RejectedExecutionException e) {
        throw new IOException("the query fails in Tocsin: " + e.getMessage(), e);
      }
    };
  }

  private static Series series(QueryResult.Series series) {
    var points = new TreeMap<Long, Double>();
    for (QueryResult.Point point : series.points()) {
      points.put(
          point.millis(), Objects.requireNonNullElse(GoNumber.parse(point.value()), Double.NaN));
    }
    return new Series(series.labels(), points);
  }

  @Override
  public boolean readsEmbeddedStore(RuleGroupSpec group) {
    return storages.consoleQueries().storageOf(group).equals(Storages.LOCAL);
  }

  @Override
  public Duration queryOffset(RuleGroupSpec group) {
    return group.queryOffset().orElse(config.settings().evaluation().queryOffset());
  }

  @Override
  public Labelling labelling() {
    Settings own = config.settings();
    return new Labelling(own.externalLabels(), own.outgoing().alerting().relabel(), List.of());
  }

  @Override
  public Expr parse(String expression) {
    return storages.queries().parse(expression);
  }

  @Override
  public void inherit(List<InheritedTimer> timers) {
    rules.inherit(timers);
  }
}
