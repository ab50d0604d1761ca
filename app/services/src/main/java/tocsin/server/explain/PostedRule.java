package tocsin.server.explain;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.ast.Expr;
import tocsin.promql.eval.QueryException;
import tocsin.server.explain.path.PathLine;
import tocsin.server.explain.path.Stage;

/// Examines a rule that runs elsewhere, such as in Prometheus, on the storage that has its samples.
public final class PostedRule {
  private static final Pattern EXPRESSION = Pattern.compile("[?&]g0\\.expr=([^&#]+)");

  private final RuleSource source;
  private final Instant at;

  PostedRule(RuleSource source, Instant at) {
    this.source = source;
    this.at = at;
  }

  /// The expression in an alert's generator URL.
  public static Optional<String> expression(Alert alert) {
    try {
      return EXPRESSION
          .matcher(alert.generatorUrl())
          .results()
          .findFirst()
          .map(found -> URLDecoder.decode(found.group(1), StandardCharsets.UTF_8));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /// Why an alert fires; empty without a storage or an expression.
  List<PathLine> findings(Alert alert) {
    Optional<Expr> expression = expression(alert).flatMap(Expressions::parse);
    if (expression.isEmpty() || source.storageOfPostedAlerts().isEmpty()) {
      return List.of();
    }
    var ofSeries = new ArrayList<Matcher>();
    alert
        .labels()
        .without(Set.of(Labels.ALERT_NAME))
        .forEachLabel((name, value) -> ofSeries.add(Matcher.equal(name, value)));
    var data = new LiveData(text -> source.queryOfPostedAlerts(text, at), ofSeries);
    try {
      if (data.values(expression.get()).isEmpty()) {
        return List.of(
            Stage.RULE.decided(
                "In the storage %s, its expression has no result for this alert now"
                    .formatted(source.storageOfPostedAlerts().get())));
      }
      return new FiringAnalysis(data).findings(expression.get());
    } catch (QueryException | IllegalArgumentException e) {
      return List.of(Stage.RULE.decided("The condition could not be examined: " + e.getMessage()));
    }
  }

  /// The state of the matching alerts in their sender's `ALERTS` series, as a clause; empty if that
  /// is unknown.
  Optional<String> state(List<Matcher> matchers) {
    Optional<String> name = Expressions.required(matchers, Labels.ALERT_NAME);
    if (name.isEmpty() || source.storageOfPostedAlerts().isEmpty()) {
      return Optional.empty();
    }
    var data = new LiveData(text -> source.queryOfPostedAlerts(text, at), matchers);
    return data.probe(
            LiveData.plain("ALERTS", List.of(Matcher.equal(Labels.ALERT_NAME, name.get()))))
        .map(this::describe);
  }

  private String describe(List<RuleSource.Value> alerts) {
    if (alerts.stream().anyMatch(each -> each.labels().get("alertstate").equals("firing"))) {
      return "the alert is firing; check its alerting and alert_relabel_configs";
    }
    return alerts.isEmpty()
        ? "no such alert is pending or firing, according to the storage "
            + source.storageOfPostedAlerts().orElse("")
        : "the alert is pending, since its for has not passed";
  }
}
