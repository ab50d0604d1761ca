package tocsin.server.adapters;

import com.google.common.base.Suppliers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.config.alertmanager.RoutingOutline;
import tocsin.config.rules.RuleFiles;
import tocsin.config.rules.RuleTemplates;
import tocsin.config.settings.Settings;
import tocsin.files.TextFiles;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.metering.RequestMemory;
import tocsin.notify.Receiver;
import tocsin.oncall.OnCallConfig;
import tocsin.oncall.Rosters;
import tocsin.outbox.DeliveryPolicies;
import tocsin.pipeline.PipelineConfig;
import tocsin.promql.source.SeriesSource;
import tocsin.rules.RuleGroupSpec;
import tocsin.server.api.tocsin.ReplayResource;
import tocsin.server.cli.rules.ReplayStorages;
import tocsin.server.explain.ExplainSource;
import tocsin.server.explain.ScopedExplainSource;
import tocsin.server.files.FileDigests;
import tocsin.server.files.ReplayedFiles;
import tocsin.server.files.ReplayedSettings;
import tocsin.server.member.configuration.ActiveConfiguration;
import tocsin.server.member.configuration.Configuration;
import tocsin.server.member.rules.RulesPart;
import tocsin.server.member.samples.QueryPart;
import tocsin.server.reload.ConfigReader;
import tocsin.server.replay.Baseline;
import tocsin.server.replay.Recording;
import tocsin.server.replay.ReplayRun.Change;
import tocsin.server.replay.ReplayRun.Input;
import tocsin.server.replay.Replays.ReplayRequest;
import tocsin.server.replay.RuleChanges;
import tocsin.server.shadow.rules.PrometheusRules;
import tocsin.server.teams.CompiledDocument;
import tocsin.server.teams.TeamDocument;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlReader;

/// Builds replays of the running or a submitted configuration over this member's storages. A
/// request with a scope replays only its own rules, alerts and series.
///
/// @param relabel applies external labels and relabelling to the alerts of rules
/// @param externalUrl for links in alerts
public record MemberReplayFactory(
    ActiveConfiguration config,
    ConfigReader reader,
    QueryPart queries,
    Supplier<ReplayStorages> storages,
    ExplainSource all,
    UnaryOperator<List<Alert>> relabel,
    Rosters rosters,
    String externalUrl)
    implements ReplayResource.ReplayFactory {
  @Override
  public ReplayRequest of(
      Optional<Scope> scope, ReplayResource.ReplayRange range, ReplayResource.Submitted change)
      throws InterruptedException {

    long chargedBefore = RequestMemory.charged();
    var rules =
        new SubmittedRules(
            running(scope),
            reader.ruleGlobs(),
            config.settings(),
            RuleTemplates.checking(reader::check),
            scope);
    change.rules().ifPresent(rules::replace);
    rules.replace(change.ruleFiles(), change.files(), storages.get());
    Optional<RoutingOutline> outline =
        change.files().flatMap(ReplayedFiles::outline).map(RoutingOutline::parse);
    Optional<SubmittedRouting> routing =
        outline
            .map(RoutingOutline::withoutIntegrations)
            .or(change::config)
            .map(text -> SubmittedRouting.read(text, outline, scope, config, reader));
    Change after = routed(scope, routing, change.settings()).withWarnings(rules.warnings());

    var unevaluated = new ArrayList<>(rules.unevaluated());
    var renamed = new HashMap<String, String>();
    boolean routesAlike = false;
    if (change.files().isPresent()) {
      ReplayedFiles files = change.files().get();
      FileDigests loaded = digests(scope);
      FileDigests earlier = files.base().orElse(loaded);
      unevaluated.addAll(files.digests().unevaluatedSince(earlier, files.base().isPresent()));
      unevaluated.addAll(files.unevaluated());
      String prefix = routing.map(SubmittedRouting::prefix).orElse("");
      files
          .digests()
          .renamedSince(earlier)
          .forEach((from, to) -> renamed.put(prefix + from, prefix + to));
      routesAlike = files.digests().routesLike(loaded);
    }
    Replayed replayed =
        replayed(scope, range, rules.before(), rules.after(), rules.prometheus(), routesAlike);

    var changed = new ArrayList<>(rules.changed());
    routing.ifPresent(_ -> changed.add("alertmanager.yml"));
    change.settings().ifPresent(_ -> changed.add("the schedules and the outbox of tocsin.yml"));
    return new ReplayRequest(
        replayed.input(),
        after.with(replayed.after()),
        range.compares()
            ? Optional.of(new Baseline(loaded().with(replayed.before()), renamed, unevaluated))
            : Optional.empty(),
        change.rules(),
        routing.map(SubmittedRouting::printed),
        RequestMemory.charged() - chargedBefore,
        scope,
        changed,
        change.ruleFiles().isEmpty() && change.settings().isEmpty() && change.files().isEmpty());
  }

  /// The loaded configuration, without its rules.
  Change loaded() {
    Configuration now = config.current();
    return change(now.routing().pipeline(), rosters.withCalendars(now.onCall()));
  }

  private Change change(PipelineConfig routing, OnCallConfig onCall) {
    return new Change(
            List.of(),
            RulesPart.settings(config.settings(), externalUrl),
            Optional.of(routing),
            onCall,
            rosters.all().stream().flatMap(roster -> roster.overrides().stream()).toList())
        .withSources(config.settings().perSource());
  }

  /// The same with submitted routes and schedules.
  private Change routed(
      Optional<Scope> scope, Optional<SubmittedRouting> submitted, Optional<String> ownFile) {
    if (submitted.isEmpty() && ownFile.isEmpty()) {
      return loaded();
    }
    Configuration now = config.current();
    PipelineConfig tried =
        submitted.map(SubmittedRouting::pipeline).orElse(now.routing().pipeline());
    Optional<ReplayedSettings.Read> own = ownFile.map(text -> ownSettings(text, tried, scope));
    OnCallConfig onCall =
        rosters.withCalendars(
            own.map(read -> config.teams().inForce().addTo(read.onCall()))
                .or(() -> submitted.map(SubmittedRouting::onCall))
                .orElse(now.onCall()));
    DeliveryPolicies terms =
        onCall.addTeamPolicies(
            own.map(ReplayedSettings.Read::terms)
                .orElse(config.serverRouting().pipeline().outbox()));
    return change(tried.with(terms), onCall);
  }

  /// Those of the loaded files that a sender with this scope can replace.
  private FileDigests digests(Optional<Scope> scope) {
    var digests = new FileDigests();
    if (scope.isPresent()) {
      for (TeamDocument document : SubmittedRouting.documents(scope.get(), config)) {
        YamlReader.read(document.id(), document.text(), new Problems())
            .ifPresent(digests::addRouting);
      }
      return digests;
    }
    Function<String, Collection<Path>> files =
        glob -> RuleFiles.find(List.of(glob), new Problems());
    digests.add(config.serverRouting(), files);
    digests.add(config.settings(), files);
    return digests;
  }

  /// The groups that each side evaluates, and what they read.
  record Replayed(Input input, List<RuleGroupSpec> before, List<RuleGroupSpec> after) {}

  /// A comparison evaluates only the rules that the change can affect. The alerts of all others
  /// come from the history, which is much faster, and they still inhibit and share notifications.
  /// Only if other routes meet a history that is too short does it evaluate all of the member's
  /// rules.
  ///
  /// @param routesAlike whether it is known that only rules have changed
  Replayed replayed(
      Optional<Scope> scope,
      ReplayResource.ReplayRange range,
      List<RuleGroupSpec> running,
      List<RuleGroupSpec> changed,
      Optional<PrometheusRules> prometheus,
      boolean routesAlike)
      throws InterruptedException {
    ExplainSource recorded = ScopedExplainSource.forReplay(all, scope);
    List<String> warnings = recorded.synchronize();
    boolean isRecorded = recorded.history().start().filter(range.from()::isAfter).isPresent();
    var rules = new RuleChanges(withDefaults(running), withDefaults(changed));
    Set<String> names = rules.affected(!isRecorded);
    if (!range.compares() || !(isRecorded || routesAlike)) {
      Stream.concat(running.stream(), changed.stream())
          .filter(group -> !SubmittedRules.isOfPrometheus(group))
          .forEach(group -> group.rules().forEach(rule -> names.add(rule.name())));
    }
    List<RuleGroupSpec> before = RuleChanges.only(names, withDefaults(running));
    List<RuleGroupSpec> after =
        new RuleChanges(before, RuleChanges.only(names, withDefaults(changed)))
            .afterWithoutRemovedMetrics();

    Map<Boolean, List<RuleGroupSpec>> byServer =
        Stream.concat(before.stream(), after.stream())
            .collect(Collectors.partitioningBy(SubmittedRules::isOfPrometheus));
    Set<String> posted = Recording.alertNames(byServer.getOrDefault(true, List.of()), List.of());
    Function<RuleGroupSpec, SeriesSource> own =
        storages.get().open(byServer.getOrDefault(false, List.of()));
    Supplier<SeriesSource> remote = Suppliers.memoize(() -> storages.get().prometheusSamples());
    var recording =
        new Recording(
            recorded.history(),
            Recording.alertNames(before, after),
            alert ->
                posted.contains(alert.get(Labels.ALERT_NAME))
                    && prometheus.orElseThrow().mayHaveSent(alert),
            Optional.of(recorded::alerts),
            alerts -> sent(alerts, posted, prometheus),
            warnings);
    var input =
        new Input(
            (RuleGroupSpec group) ->
                SubmittedRules.isOfPrometheus(group) ? remote.get() : own.apply(group),
            recording,
            range.from(),
            range.to(),
            range.night(),
            queries.options(),
            queries.limits(),
            System::nanoTime);
    return new Replayed(input, before, after);
  }

  /// @param posted the names of the alerts that Prometheus labels
  private List<Alert> sent(
      List<Alert> alerts, Set<String> posted, Optional<PrometheusRules> prometheus) {
    Map<Boolean, List<Alert>> byServer =
        alerts.stream().collect(Collectors.partitioningBy(alert -> posted.contains(alert.name())));
    var sent = new ArrayList<>(relabel.apply(byServer.getOrDefault(false, List.of())));
    prometheus.ifPresent(
        server -> sent.addAll(server.sent(byServer.getOrDefault(true, List.of()))));
    return sent;
  }

  List<RuleGroupSpec> withDefaults(List<RuleGroupSpec> groups) {
    Settings settings = config.settings();
    return settings.storages().withDefaults(groups, RulesPart.settings(settings, externalUrl));
  }

  private ReplayedSettings.Read ownSettings(
      String text, PipelineConfig routing, Optional<Scope> scope) {
    if (scope.isPresent()) {
      throw new IllegalArgumentException(
          "settings: tocsin.yml concerns all teams, and your role has a scope");
    }
    return ReplayedSettings.read(
        text,
        routing.receivers().stream().map(Receiver::name).collect(Collectors.toSet()),
        routing.timeIntervals().keySet(),
        config.serverOnCall());
  }

  /// The loaded groups in a scope.
  List<RuleGroupSpec> running(Optional<Scope> scope) {

    return config.current().rules().stream().filter(group -> group.isWithin(scope)).toList();
  }

  @Override
  public List<String> files(Optional<Scope> scope) {
    return running(scope).stream().map(RuleGroupSpec::file).distinct().sorted().toList();
  }

  @Override
  public Optional<String> fileOf(Optional<Scope> scope, String alertName) {
    return running(scope).stream()
        .filter(group -> group.rules().stream().anyMatch(rule -> rule.name().equals(alertName)))
        .map(RuleGroupSpec::file)
        .findFirst();
  }

  @Override
  public String text(Optional<Scope> scope, String file) {
    if (!files(scope).contains(file)) {
      throw new IllegalArgumentException("no rule file " + file + " is loaded");
    }

    List<TeamDocument> documents =
        config.teams().inForce().documents().stream()
            .filter(each ->
                each.groups().stream()
                    .anyMatch(group -> group.file().equals(file) && group.isWithin(scope)))
            .map(CompiledDocument::document)
            .toList();
    // A team's rules need not be in a file of that name.
    if (!documents.isEmpty() || scope.isPresent()) {
      return asRuleFile(documents);
    }
    try {
      return TextFiles.read(Path.of(file));
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot read " + file + ": " + e.getMessage(), e);
    }
  }

  private static String asRuleFile(List<TeamDocument> documents) {
    if (documents.size() == 1 && documents.getFirst().kind() == TeamDocument.Kind.RULE_FILE) {
      return documents.getFirst().text();
    }
    return documents.stream()
        .filter(each -> each.kind() == TeamDocument.Kind.RULE_GROUP)
        .map(each -> "  -\n" + each.text().replaceFirst("(?m)^---\\R", "").indent(4))
        .collect(Collectors.joining("", "groups:\n", ""));
  }
}
