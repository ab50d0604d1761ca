package tocsin.server.adapters;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.config.rules.RuleTemplates;
import tocsin.config.settings.Storages;
import tocsin.config.storages.StorageSyntax;
import tocsin.files.TextFiles;
import tocsin.labels.Scope;
import tocsin.metering.RequestMemory;
import tocsin.notify.Receiver;
import tocsin.oncall.OnCallConfig;
import tocsin.oncall.Rosters;
import tocsin.oncall.ShiftOverride;
import tocsin.outbox.DeliveryPolicies;
import tocsin.pipeline.PipelineConfig;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSettings;
import tocsin.server.api.tocsin.ReplayResource;
import tocsin.server.cli.rules.ReplayStorages;
import tocsin.server.explain.ExplainSource;
import tocsin.server.explain.ScopedExplainSource;
import tocsin.server.files.ReplayedSettings;
import tocsin.server.http.RequestScope;
import tocsin.server.member.configuration.ActiveConfiguration;
import tocsin.server.member.configuration.Configuration;
import tocsin.server.member.rules.RulesPart;
import tocsin.server.member.samples.QueryPart;
import tocsin.server.reload.ConfigReader;
import tocsin.server.replay.Recording;
import tocsin.server.replay.ReplayRun.Change;
import tocsin.server.replay.ReplayRun.Input;
import tocsin.server.replay.Replays.ReplayRequest;
import tocsin.server.replay.Replays.Rules;
import tocsin.server.teams.CompiledDocument;
import tocsin.server.teams.TeamDocument;
import tocsin.yaml.Problems;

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
      ReplayResource.ReplayRange range,
      List<Rules> rules,
      Optional<String> routing,
      Optional<String> ownFile)
      throws InterruptedException {
    Configuration now = config.current();
    RuleSettings settings = RulesPart.settings(now.settings(), externalUrl);
    PipelineConfig runs = now.routing().pipeline();
    Optional<Scope> scope = RequestScope.current();
    Storages routed = now.settings().storages();
    List<RuleGroupSpec> running = routed.withDefaults(running(), settings);
    ExplainSource recorded = ScopedExplainSource.forReplay(all, scope);
    List<ShiftOverride> overrides =
        rosters.all().stream().flatMap(roster -> roster.overrides().stream()).toList();
    var before =
        new Change(
                running,
                settings,
                Optional.of(runs),
                rosters.withCalendars(now.onCall()),
                overrides)
            .withSources(now.settings().perSource());
    var problems = new Problems();
    long chargedBefore = RequestMemory.charged();
    List<RuleGroupSpec> groups = running;
    for (Rules file : rules) {
      groups = routed.withDefaults(groups(file, groups, scope, problems), settings);
    }
    Optional<SubmittedRouting> submitted =
        routing.map(text -> SubmittedRouting.read(text, scope, config, reader));
    PipelineConfig tried = submitted.map(SubmittedRouting::pipeline).orElse(runs);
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
    PipelineConfig routes = submitted.isEmpty() && own.isEmpty() ? runs : tried.with(terms);
    var recording =
        new Recording(
            recorded.history(),
            Recording.alertNames(running, groups),
            Optional.of(recorded::alerts),
            relabel,
            recorded.synchronize());
    var input =
        new Input(
            storages.get().open(Stream.concat(running.stream(), groups.stream()).toList()),
            recording,
            range.from(),
            range.to(),
            range.night(),
            queries.options(),
            queries.limits(),
            System::nanoTime);
    return new ReplayRequest(
        input,
        new Change(groups, settings, Optional.of(routes), onCall, overrides)
            .withSources(now.settings().perSource())
            .withWarnings(problems),
        range.compares() ? Optional.of(before) : Optional.empty(),
        rules.stream().findFirst(),
        submitted.map(SubmittedRouting::printed),
        RequestMemory.charged() - chargedBefore,
        scope,
        Stream.concat(
                rules.stream().map(each -> each.file().orElse("all rules")),
                Stream.concat(
                    routing.map(_ -> "alertmanager.yml").stream(),
                    ownFile.map(_ -> "the schedules and the outbox of tocsin.yml").stream()))
            .toList());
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
        config.serverOnCall());
  }

  /// The loaded groups in the request's scope.
  private List<RuleGroupSpec> running() {
    Optional<Scope> scope = RequestScope.current();
    return config.current().rules().stream().filter(group -> group.isWithin(scope)).toList();
  }

  /// Submitted rules are as confined as the file that they replace, or else as their sender.
  private static Optional<Scope> scopeOf(
      Rules rules, List<RuleGroupSpec> now, Optional<Scope> sender) {
    List<Optional<Scope>> replaced =
        now.stream()
            .filter(group -> rules.file().equals(Optional.of(group.file())))
            .map(RuleGroupSpec::scope)
            .distinct()
            .toList();
    Optional<Scope> scope = replaced.size() == 1 ? replaced.getFirst() : sender;
    if (replaced.size() > 1 || scope.filter(own -> own.onlyValue().isEmpty()).isPresent()) {
      throw new IllegalArgumentException(
          "file: rules belong to one team, so name a loaded file of one team");
    }
    return scope;
  }

  /// The submitted groups, and those of the files that they do not replace.
  private List<RuleGroupSpec> groups(
      Rules rules, List<RuleGroupSpec> now, Optional<Scope> sender, Problems problems) {
    Optional<Scope> scope = scopeOf(rules, now, sender);
    var groups = new ArrayList<RuleGroupSpec>();
    rules
        .file()
        .ifPresent(
            file -> now.stream().filter(each -> !each.file().equals(file)).forEach(groups::add));
    List<RuleGroupSpec> submitted =
        RuleFile.read(
                rules.file().orElse("rules"),
                rules.text(),
                new StorageSyntax(
                    RuleTemplates.checking(reader::check),
                    config.current().settings().storages(),
                    scope.isPresent()),
                problems)
            .stream()
            .map(group -> scope.map(group::confinedTo).orElse(group))
            .toList();
    if (!problems.isEmpty()) {
      throw new IllegalArgumentException(problems.report().strip());
    }
    groups.addAll(submitted);
    return groups;
  }

  @Override
  public List<String> files() {
    return running().stream().map(RuleGroupSpec::file).distinct().sorted().toList();
  }

  @Override
  public Optional<String> fileOf(String alertName) {
    return running().stream()
        .filter(group -> group.rules().stream().anyMatch(rule -> rule.name().equals(alertName)))
        .map(RuleGroupSpec::file)
        .findFirst();
  }

  @Override
  public String text(String file) {
    if (!files().contains(file)) {
      throw new IllegalArgumentException("no rule file " + file + " is loaded");
    }
    Optional<Scope> scope = RequestScope.current();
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
