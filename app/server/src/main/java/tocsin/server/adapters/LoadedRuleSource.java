package tocsin.server.adapters;

import com.google.common.base.Throwables;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import tocsin.alert.Alert;
import tocsin.config.settings.AlertRelabeling;
import tocsin.config.settings.PerSource;
import tocsin.config.settings.Settings;
import tocsin.config.settings.Storages;
import tocsin.config.storages.PlainRules;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.promql.ExporterLabels;
import tocsin.promql.eval.QueryException;
import tocsin.promql.maths.GoNumber;
import tocsin.reason.Reason;
import tocsin.relabel.RelabelRule;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleMemberView;
import tocsin.rules.RuleSpec;
import tocsin.rules.group.SourceGroups;
import tocsin.rules.time.RuleTiming;
import tocsin.server.explain.Cause;
import tocsin.server.explain.FileDifference;
import tocsin.server.explain.LateArrivals;
import tocsin.server.explain.RuleSource;
import tocsin.server.member.configuration.ActiveConfiguration;
import tocsin.server.member.configuration.Configuration;
import tocsin.server.member.rules.IngestionDelays;
import tocsin.server.member.rules.RuleAlertSink;
import tocsin.server.member.services.RuleService;
import tocsin.server.member.sources.SourcesPart;
import tocsin.server.reload.ClusterFiles;
import tocsin.server.rulecheck.LogicCheck;
import tocsin.server.rulecheck.RuleMistake;
import tocsin.server.sources.SourceReport;
import tocsin.server.storages.ConsoleQueries;
import tocsin.server.teams.Rejection;
import tocsin.server.teams.TeamConfigs;
import tocsin.server.teams.TeamDocument;
import tocsin.server.ui.graph.Queries;

/// Gives explanations the running rules that are in a scope. Their queries run as ad-hoc queries,
/// so they cannot delay an evaluation.
public record LoadedRuleSource(
    Optional<Scope> scope,
    RuleService rules,
    ConsoleQueries queries,
    ActiveConfiguration config,
    LateArrivals arrivals,
    IngestionDelays delays,
    SourcesPart senders,
    ClusterFiles files)
    implements RuleSource {
  private static final int MAX_REJECTIONS = 3;

  /// Prometheus may hang in the very incident that is being explained, and the rest of the
  /// explanation does not need it.
  private static final Duration POSTED_TIMEOUT = Duration.ofSeconds(3);

  @Override
  public List<RuleGroupView> groups() throws InterruptedException {
    return rules.groups(scope);
  }

  @Override
  public List<RuleSource.Value> query(RuleGroupSpec group, String expression, Instant at) {
    // Only the series that its rules write can be read of a group on logs.
    Queries.Storage storage = readsLogs(group) ? queries.embeddedFor(group) : queries.readBy(group);
    return values(storage, expression, at.minus(offset(group)));
  }

  @Override
  public Optional<String> storageOfPostedAlerts() {
    return queries.storageOfPostedAlerts();
  }

  @Override
  public List<RuleSource.Value> queryOfPostedAlerts(String expression, Instant at) {
    Queries.Storage storage = queries.storage(scope, storageOfPostedAlerts().orElse(""));
    var query = new FutureTask<>(() -> values(storage, expression, at));
    Thread.ofVirtual().name("explain-query").start(query);
    try {
      return query.get(POSTED_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw failure(String.valueOf(Throwables.getRootCause(e).getMessage()));
    } catch (TimeoutException _) {
      throw failure("the storage did not respond within " + POSTED_TIMEOUT.toSeconds() + " s");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw failure("the request was interrupted");
    }
  }

  private static QueryException failure(String reason) {
    return new QueryException(QueryException.Kind.EXECUTION, reason);
  }

  private boolean readsLogs(RuleGroupSpec group) {
    return config.settings().storages().language(group).readsLogs();
  }

  @Override
  public Optional<String> opaqueStorage(RuleGroupSpec group, RuleSpec rule) {
    boolean isPlain = PlainRules.isPlain(config.settings().storages(), group, rule);
    return isPlain ? Optional.empty() : Optional.of(queries.storageOf(group));
  }

  @Override
  public Optional<String> window(RuleGroupSpec group, RuleSpec rule) {
    return queries.windowOf(group, rule);
  }

  @Override
  public List<RuleSource.Value> queryBeyondScope(
      RuleGroupSpec group, String expression, Instant at) {
    return scope.isPresent()
        ? List.of()
        : values(queries.storage(queries.storageOf(group)), expression, at.minus(offset(group)));
  }

  @Override
  public Duration offset(RuleGroupSpec group) {
    Duration usual = config.settings().evaluation().queryOffset();
    return config.settings().storages().queryOffset(group, usual).plus(delays.of(group));
  }

  @Override
  public Duration rewindReach(RuleGroupView group) {
    return Collections.min(
        List.of(
            group.interval().multipliedBy(config.settings().evaluation().operation().maxCatchUp()),
            RuleTiming.DEFAULT.rewinding().reach()));
  }

  @Override
  public List<LateArrivals.Episode> late(
      RuleGroupSpec group, String metric, List<Matcher> matchers) {
    return queries.storageOf(group).equals(Storages.LOCAL)
        ? arrivals.of(metric, matchers).stream()
            .filter(each ->
                exporterLabels(SourceGroups.sourceOf(group)).contains(each.series())
                    || (group.readScope().map(team -> team.contains(each.series())).orElse(true)
                        && SourceGroups.mayHold(SourceGroups.sourceOf(group), each.series())))
            .toList()
        : List.of();
  }

  @Override
  public List<Cause> mistakes(RuleSpec rule, List<RuleGroupView> groups) {
    List<RuleSpec> read =
        groups.stream()
            .flatMap(group -> group.spec().rules().stream())
            .filter(each ->
                each instanceof RuleSpec.Recording && rule.expression().contains(each.name()))
            .toList();
    return new LogicCheck(read, _ -> Set.of())
        .check(rule).stream().map(RuleMistake::cause).toList();
  }

  @Override
  public List<RejectedRules> rejectedRules() {

    return config.teams().inForce().rejections().stream()
        .filter(each ->
            each.document().kind() == TeamDocument.Kind.RULE_FILE
                || each.document().kind() == TeamDocument.Kind.RULE_GROUP)
        .filter(each -> scope.isEmpty() || each.owner().filter(scope.get()::includes).isPresent())
        .map(each ->
            new RejectedRules(
                each.document().name(),
                each.document().scope(),
                each.document().text(),
                each.since(),
                clause(each)))
        .toList();
  }

  private static String clause(Rejection rejection) {
    return "%s was rejected, so %s: %s"
        .formatted(
            rejection.id(),
            rejection.lastValidRuns()
                ? "its last valid version is in force"
                : "none of it is in force",
            rejection.reason().lines().findFirst().orElse(""));
  }

  private static List<RuleSource.Value> values(
      Queries.Storage storage, String expression, Instant at) {
    return storage.instant(expression, at).series().stream()
        .map(series ->
            new RuleSource.Value(
                series.labels(),
                Objects.requireNonNullElse(
                    GoNumber.parse(series.points().getLast().value()), Double.NaN),
                series.points().stream()
                    .map(point -> Instant.ofEpochMilli(point.millis()))
                    .toList()))
        .toList();
  }

  @Override
  public Map<RuleGroupSpec, PerSource> perSource() {
    Configuration now = config.current();
    var entries = new LinkedHashMap<RuleGroupSpec, PerSource>();
    now.rules().stream()
        .filter(group -> group.isWithin(scope))
        .forEach(group ->
            PerSource.of(now.settings().perSource(), group)
                .ifPresent(entry -> entries.put(group, entry)));
    return entries;
  }

  @Override
  public List<Labels> sourcesOverLimit() {
    return scope.isPresent() ? List.of() : senders.overLimit();
  }

  @Override
  public ExporterLabels exporterLabels(Labels source) {
    return senders.exporterLabels(source);
  }

  @Override
  public SourceReport sources() {
    return senders.report().within(scope);
  }

  @Override
  public boolean isShadowed(RuleGroupSpec group) {
    return config.settings().shadowRules().filter(all -> all.isShadow(group)).isPresent();
  }

  @Override
  public List<RuleMemberView> members() {
    return rules.members(scope);
  }

  /// A reader with a scope also learns of its rejected files, whose rules and routes may be
  /// missing.
  @Override
  public List<Cause> teamNotes() {
    TeamConfigs.InForce teams = config.teams().inForce();

    return teams.rejections().stream()
        .filter(each -> scope.isPresent() && each.owner().filter(scope.get()::includes).isPresent())
        .limit(MAX_REJECTIONS)
        .map(each -> new Cause(Reason.RELOAD_FAILED, clause(each)))
        .toList();
  }

  @Override
  public FileDifference.Report fileDifferences() throws InterruptedException {
    return files.differences().within(scope);
  }

  @Override
  public Optional<String> droppedBy(Labels alert) {
    Settings own = config.settings();
    List<RelabelRule> steps = own.outgoing().alerting().relabel();
    if (scope.isPresent() || relabel(alert).isPresent()) {
      return Optional.empty();
    }
    return IntStream.range(0, steps.size())
        .filter(i ->
            AlertRelabeling.apply(own.externalLabels(), steps.subList(0, i + 1), asAlerts(alert))
                .isEmpty())
        .mapToObj(i -> {
          RelabelRule.Terms terms = steps.get(i).terms();
          return "Entry %d of alert_relabel_configs drops %s (action: %s, source_labels: %s, regex: %s)"
              .formatted(i + 1, alert, terms.action(), terms.sources(), terms.regex());
        })
        .findFirst();
  }

  private static List<Alert> asAlerts(Labels labels) {
    Instant time = Instant.EPOCH;
    return List.of(new Alert(labels, Labels.EMPTY, time, time, time, "", false));
  }

  @Override
  public boolean routesAlerts() {
    return config.settings().outgoing().alerting().ownPipeline();
  }

  @Override
  public Optional<Labels> relabel(Labels alert) {

    return RuleAlertSink.labelled(config.settings(), asAlerts(alert)).stream()
        .map(Alert::labels)
        .findFirst();
  }
}
