package tocsin.server.member.sources;

import com.google.common.base.Suppliers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.alert.Alert;
import tocsin.cluster.ClusterView;
import tocsin.config.settings.PerSource;
import tocsin.config.settings.SourceProblem;
import tocsin.config.settings.Sources;
import tocsin.config.settings.Storages;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.problem.Absence;
import tocsin.problem.Absences;
import tocsin.problem.AlarmLabels;
import tocsin.problem.Problem;
import tocsin.problem.ProblemKind;
import tocsin.problem.detect.AllClearAlerts;
import tocsin.promql.ConstantLabelFinder;
import tocsin.promql.ExporterLabels;
import tocsin.promql.SourceSeries;
import tocsin.promql.source.SourceException;
import tocsin.rules.AlertSink;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleMemberView;
import tocsin.rules.group.SourceGroups;
import tocsin.server.member.alerts.PipelinePart;
import tocsin.server.member.cluster.MeshPart;
import tocsin.server.member.configuration.Configuration;
import tocsin.server.member.environment.Environment;
import tocsin.server.member.environment.MemberSettings;
import tocsin.server.member.environment.Work;
import tocsin.server.member.rules.RuleAlertSink;
import tocsin.server.member.rules.RulesPart;
import tocsin.server.member.samples.SampleIngestion;
import tocsin.server.member.samples.StorePart;
import tocsin.server.sources.SourceReport;
import tocsin.storage.local.LocalStore;

/// Wires the search for sources, and the check that they still send.
public final class SourcesPart {
  private static final Logger LOG = LoggerFactory.getLogger(SourcesPart.class);
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

  private final Joined with;
  private final Environment environment;
  private final ClusterView cluster;
  private final Sources sources;
  private final SilentSourceAlerts alerts;
  private final SourceMonitor monitor;
  private final SourceProblems problems;
  private final InferredSources inferred;
  private final ConstantLabelFinder constants;
  private final SenderFacts facts;
  private final MergedSources merged;
  private volatile Optional<Searched> searched = Optional.empty();
  private volatile Supplier<SourceReport> report = () -> SourceReport.NONE;

  /// The components that it uses.
  public record Joined(
      StorePart store,
      MeshPart mesh,
      SampleIngestion ingestion,
      PipelinePart pipeline,
      RulesPart rules,
      AlertSink alerts,
      Absences absences) {}

  private record Searched(Configuration config, Sources.Found found) {}

  public SourcesPart(Joined with, MemberSettings settings, Environment environment) {
    this.with = with;
    this.environment = environment;
    LocalStore store = with.store().store();
    cluster = with.mesh().cluster(with.store().loop());
    sources = new Sources(store);
    alerts = new SilentSourceAlerts(with.alerts(), settings.externalUrl(), this::affectedAlerts);
    monitor =
        new SourceMonitor(
            store,
            alerts,
            with.absences(),
            settings.store().retention().shortestTime(),
            settings.query().promql().syntax());
    problems = new SourceProblems(store);
    inferred = new InferredSources(store);
    constants = with.rules().storages().constantLabels();
    facts =
        new SenderFacts(
            store.ownMetrics(environment.clock()),
            with.mesh().self(),
            with.ingestion().sharedRequests(),
            constants);
    merged = new MergedSources(store, settings.query().promql().syntax(), constants);
    with.store().sources().judgeBy(monitor::liveness, monitor::silences);
    new SourceMetrics(environment.registry(), this::report).register(() -> overLimit().size());
  }

  /// Call it before [#expand] when the configuration has changed.
  public void reloaded(Optional<String> teamLabel) {
    sources.reloaded(teamLabel);
  }

  /// Searches for sources, and returns the groups to evaluate. Blocks. One thread at a time.
  public List<RuleGroupSpec> expand(Configuration config) {
    sources.keep(monitor.outlasting());
    List<RuleGroupSpec> groups =
        sources.expand(
            config.rules(), config.settings().perSource(), environment.clock().instant());
    Sources.Found found = sources.found();
    with.store().sources().use(found.exporters(), found.copiedGroups());
    with.store().sources().findAllClearBy(allClearTest(config));
    searched = Optional.of(new Searched(config, found));
    return withoutRetired(groups, config);
  }

  /// It reads the routes only once a source is silent.
  private static Predicate<Labels> allClearTest(Configuration config) {
    Supplier<AllClearAlerts> allClear =
        Suppliers.memoize(() ->
            new AllClearAlerts(config.routing().pipeline(), config.onCall().heartbeats().values()));
    return labels -> {
      var alert =
          new Alert(labels, Labels.EMPTY, Instant.EPOCH, Instant.EPOCH, Instant.EPOCH, "", false);
      return RuleAlertSink.labelled(config.settings(), List.of(alert)).stream()
          .anyMatch(sent -> allClear.get().includes(sent.labels()));
    };
  }

  /// The rules on absence of a retired source would page once its alarm no longer inhibits them.
  private List<RuleGroupSpec> withoutRetired(List<RuleGroupSpec> groups, Configuration config) {
    var retired = new HashSet<Labels>();
    with.absences().retired(ProblemKind.SOURCE_SILENT).forEach(each -> retired.add(each.subject()));
    retired.remove(Labels.EMPTY);
    config.settings().perSource().forEach(entry -> entry.expected().forEach(retired::remove));
    if (retired.isEmpty()) {
      return groups;
    }
    return groups.stream()
        .filter(group -> !retired.contains(SourceGroups.sourceOf(group)))
        .toList();
  }

  /// Begins to check the sources, after the first search.
  public void start() {
    environment
        .executor("source-check", Work.CONFIGURATION)
        .execute(() -> {
          try {
            restoreAlerts(searched.orElseThrow().config());
            while (true) {
              check(searched.orElseThrow());
              environment.sleep(CHECK_INTERVAL);
            }
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
          }
        });
  }

  /// A stored alert has been relabeled, so its source is the one whose alert would look the same.
  private void restoreAlerts(Configuration config) {
    Instant now = environment.clock().instant();
    List<Alert> firing =
        storedAlerts(Labels.of(Labels.ALERT_NAME, SilentSourceAlerts.NAME))
            .filter(alert -> !alert.isResolved(now))
            .toList();
    for (Alert alert : firing) {
      boolean isWarning = alert.labels().has(AlarmLabels.COPY);
      if (isWarning && !SilentSourceAlerts.isOriginal(alert)) {
        continue;
      }
      for (Labels source : possibleSources(alert.labels(), config)) {
        Alert raised = alert.labelled(SilentSourceAlerts.labelsOf(source, isWarning));
        if (RuleAlertSink.labelled(config.settings(), List.of(raised)).stream()
            .anyMatch(sent -> sent.labels().equals(alert.labels()))) {
          alerts.restore(source, isWarning, alert);
          break;
        }
      }
    }
  }

  /// The alerts with some labels, resolved or not. Blocks.
  private Stream<Alert> storedAlerts(Labels labels) {
    var matchers = new ArrayList<Matcher>();
    labels.forEachLabel((name, value) -> matchers.add(Matcher.equal(name, value)));
    var stored = new CompletableFuture<List<Alert>>();
    with.pipeline()
        .loop()
        .executeUnbounded(
            () -> stored.complete(with.pipeline().pipeline().views().candidates(matchers)));
    return stored.join().stream().filter(alert -> SourceSeries.hasLabels(alert.labels(), labels));
  }

  private List<String> affectedAlerts(Absence targets) {
    Set<String> rules = StoppedSenders.ruleNames(searched.orElseThrow().config());
    return storedAlerts(targets.subject())
        .filter(alert -> alert.endsAt().isAfter(targets.lastSeen()))
        .map(Alert::name)
        .filter(rules::contains)
        .toList();
  }

  /// The likeliest come first. A label of the alert may also be one of `external_labels`.
  private List<Labels> possibleSources(Labels alert, Configuration config) {
    var all = new ArrayList<Labels>();
    PerSource.split(config.settings().perSource())
        .forEach(entry -> all.add(alert.retain(entry.labels())));
    all.addAll(sources.found().files().keySet());
    with.absences().open(ProblemKind.SOURCE_SILENT).forEach(each -> all.add(each.subject()));
    all.add(Labels.EMPTY);
    InferredSources.NAMES.forEach(name -> all.add(alert.retain(List.of(name))));
    all.add(alert.retain(InferredSources.NAMES));
    return all;
  }

  private void check(Searched last) {
    try {
      Instant now = environment.clock().instant();
      Duration timeout = last.config().settings().sourceTimeout().shortest();
      inferred.search(with.ingestion().completeSince(), timeout, constants, now);
      var situation =
          new SourceMonitor.Situation(
              last.config(),
              last.found(),
              inferred.result().known(),
              inferred.recentTargets(),
              with.store().loop().ask(cluster::isInMajority).join(),
              with.ingestion().completeSince(),
              () ->
                  with.rules().members().stream().map(RuleMemberView::rulesHash).distinct().count()
                      <= 1,
              environment.clock().instant());
      monitor.check(situation);
      Map<Labels, SourceMonitor.Status> statuses = monitor.statuses();
      problems.check(situation, statuses);
      report = Suppliers.memoize(() -> describe(statuses, last));
      facts.record(inferred.recentTargets(), now);
    } catch (SourceException | RuntimeException e) {
      LOG.atError().setCause(e).log("Checking the sources failed; it will be tried again");
    }
  }

  private SourceReport describe(Map<Labels, SourceMonitor.Status> statuses, Searched last) {
    var listed = new ArrayList<SourceReport.Source>();
    Matcher notWritten = SourceActivity.notIn(last.found().written());
    statuses.forEach((source, status) -> {
      ExporterLabels exporters = last.found().exporters().getOrDefault(source, ExporterLabels.NONE);
      int series =
          Stream.concat(Stream.of(source), exporters.exclusive().stream())
              .mapToInt(labels ->
                  with.store().store().headSeries(SourceActivity.sentBy(labels, notWritten)))
              .sum();
      if (!source.isEmpty() || series > 0 || status.lastSample().isPresent()) {
        listed.add(
            new SourceReport.Source(
                source,
                status.state(),
                status.lastSample(),
                status.delay(),
                series,
                files(source, last)));
      }
    });
    return new SourceReport(listed, problems.current());
  }

  private static List<String> files(Labels source, Searched last) {
    return PerSource.split(last.config().settings().perSource()).isEmpty()
        ? last.config().rules().stream()
            .filter(group -> last.config().settings().storages().of(group).equals(Storages.LOCAL))
            .map(RuleGroupSpec::file)
            .distinct()
            .sorted()
            .toList()
        : List.copyOf(last.found().files().getOrDefault(source, Set.of()));
  }

  public ExporterLabels exporterLabels(Labels source) {
    return with.store().sources().exporterLabels(source);
  }

  /// The senders whose series no rule reads.
  public List<Problem> problems() {
    var found = new ArrayList<Problem>();
    boolean hasLiveRules =
        searched.filter(last -> !last.config().liveRules().isEmpty()).isPresent();
    Problem.State state = hasLiveRules ? Problem.State.FIRING : Problem.State.QUIET;
    if (!overLimit().isEmpty()) {
      found.add(
          new Problem(
              ProblemKind.TOO_MANY_SOURCES,
              Labels.EMPTY,
              state,
              "Rules are not evaluated for %d source%s beyond max_sources: %s"
                  .formatted(
                      overLimit().size(),
                      overLimit().size() == 1 ? "" : "s",
                      Problem.names(overLimit().stream().map(Labels::toString))),
              "Raise max_sources, or exclude them."));
    }
    problems.current().stream()
        .map(SourceProblem::kind)
        .distinct()
        .forEach(kind ->
            found.add(
                new Problem(
                    ProblemKind.SERIES_WITHOUT_SOURCE,
                    Labels.of("kind", kind.label()),
                    // The user has chosen to exclude a source.
                    kind == SourceProblem.Kind.EXCLUDED ? Problem.State.QUIET : state,
                    "Some series belong to no source, or to an uncertain one: " + kind.label(),
                    "`tocsin sources` has examples.")));
    return found;
  }

  /// The rules that merge sources although nobody has said that they should. Blocks. One thread at
  /// a time.
  public List<Problem> mergingRules(Instant now) throws SourceException {
    Optional<Searched> last = searched;
    if (last.isEmpty()) {
      return List.of();
    }
    var silent = new HashSet<Labels>();
    monitor
        .statuses()
        .forEach((source, status) -> {
          if (status.state() == SourceReport.State.SILENT) {
            silent.add(source);
          }
        });
    return merged.find(last.get().config(), inferred.result(), silent, now).stream().toList();
  }

  /// The result of the last check.
  public SourceReport report() {
    return report.get();
  }

  /// The sources for which rules are not evaluated, because `max_sources` is reached.
  public List<Labels> overLimit() {
    return sources.found().overLimit();
  }
}
