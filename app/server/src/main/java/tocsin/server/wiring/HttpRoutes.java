package tocsin.server.wiring;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import tocsin.config.OwnFilePrinter;
import tocsin.config.settings.Scopes;
import tocsin.labels.Matcher;
import tocsin.labels.MatcherParser;
import tocsin.labels.Scope;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryUse;
import tocsin.pipeline.SilenceAutomation;
import tocsin.promql.parse.Parser;
import tocsin.server.adapters.ClusterStatuses;
import tocsin.server.adapters.ConsolePart;
import tocsin.server.adapters.LoadedRuleSource;
import tocsin.server.adapters.MemberReplayFactory;
import tocsin.server.adapters.MemberTrials;
import tocsin.server.adapters.PipelineAckService;
import tocsin.server.adapters.PipelineAlerting;
import tocsin.server.adapters.PipelineOutboxService;
import tocsin.server.adapters.RefusedRequests;
import tocsin.server.api.alertmanager.AlertBounds;
import tocsin.server.api.alertmanager.AlertPostHandler;
import tocsin.server.api.alertmanager.Alerting;
import tocsin.server.api.alertmanager.AlertsResource;
import tocsin.server.api.alertmanager.ApiMetrics;
import tocsin.server.api.alertmanager.Conventions;
import tocsin.server.api.alertmanager.GroupsResource;
import tocsin.server.api.alertmanager.SilencePostHandler;
import tocsin.server.api.alertmanager.SilenceResource;
import tocsin.server.api.alertmanager.SilencesResource;
import tocsin.server.api.alertmanager.StatusResource;
import tocsin.server.api.configs.AlertmanagerConfigResource;
import tocsin.server.api.configs.BuildInfoResource;
import tocsin.server.api.configs.MimirErrors;
import tocsin.server.api.configs.MimirMount;
import tocsin.server.api.configs.OnCallConfigResource;
import tocsin.server.api.configs.RuleGroupsResource;
import tocsin.server.api.configs.TenantRulesResource;
import tocsin.server.api.configs.VersionsResource;
import tocsin.server.api.events.EnqueueResource;
import tocsin.server.api.events.EventSenders;
import tocsin.server.api.events.EventsResource;
import tocsin.server.api.prometheus.AdminResource;
import tocsin.server.api.prometheus.BlocksResource;
import tocsin.server.api.prometheus.ExemplarsResource;
import tocsin.server.api.prometheus.FeaturesResource;
import tocsin.server.api.prometheus.FederateResource;
import tocsin.server.api.prometheus.FormatResource;
import tocsin.server.api.prometheus.MessageMemory;
import tocsin.server.api.prometheus.OtlpResource;
import tocsin.server.api.prometheus.ParseResource;
import tocsin.server.api.prometheus.ProcessView;
import tocsin.server.api.prometheus.PromConventions;
import tocsin.server.api.prometheus.PromStatusResource;
import tocsin.server.api.prometheus.QueryHandlers;
import tocsin.server.api.prometheus.ReadResource;
import tocsin.server.api.prometheus.RulesResource;
import tocsin.server.api.prometheus.SeriesResource;
import tocsin.server.api.prometheus.TargetsResource;
import tocsin.server.api.prometheus.WriteResource;
import tocsin.server.api.scopes.ScopedAlerting;
import tocsin.server.api.scopes.ScopedOutbox;
import tocsin.server.api.scopes.ScopedSilences;
import tocsin.server.api.silences.LoopSilenceService;
import tocsin.server.api.silences.PolicyResource;
import tocsin.server.api.silences.RecurringResource;
import tocsin.server.api.silences.SilenceService;
import tocsin.server.api.tocsin.AckService;
import tocsin.server.api.tocsin.AcksResource;
import tocsin.server.api.tocsin.ClusterResource;
import tocsin.server.api.tocsin.EvaluationsResource;
import tocsin.server.api.tocsin.ExplainResource;
import tocsin.server.api.tocsin.HeartbeatsResource;
import tocsin.server.api.tocsin.HistoryResource;
import tocsin.server.api.tocsin.Inbox;
import tocsin.server.api.tocsin.NoiseResource;
import tocsin.server.api.tocsin.NotesResource;
import tocsin.server.api.tocsin.OpsgeniePingResource;
import tocsin.server.api.tocsin.OutboxResource;
import tocsin.server.api.tocsin.OutboxService;
import tocsin.server.api.tocsin.PageService;
import tocsin.server.api.tocsin.PagesResource;
import tocsin.server.api.tocsin.PeerProgress;
import tocsin.server.api.tocsin.ProblemsResource;
import tocsin.server.api.tocsin.ReceiversResource;
import tocsin.server.api.tocsin.ReplayResource;
import tocsin.server.api.tocsin.SchedulesResource;
import tocsin.server.api.tocsin.ShadowResource;
import tocsin.server.api.tocsin.ShadowRulesResource;
import tocsin.server.api.tocsin.SourcesResource;
import tocsin.server.backup.BackupResource;
import tocsin.server.backup.BackupSource;
import tocsin.server.configs.ConfigService;
import tocsin.server.environment.AlertmanagersPart;
import tocsin.server.environment.DataDirectory;
import tocsin.server.environment.DataFormat;
import tocsin.server.environment.StoredHistory;
import tocsin.server.environment.Telemetry;
import tocsin.server.flags.Options;
import tocsin.server.http.ClientWatch;
import tocsin.server.http.ControlPages;
import tocsin.server.http.Errors;
import tocsin.server.http.MetricsPage;
import tocsin.server.http.RequestScope;
import tocsin.server.member.Member;
import tocsin.server.member.rules.RuleAlertSink;
import tocsin.server.member.samples.SampleIngestion;
import tocsin.server.member.services.Explanations;
import tocsin.server.member.services.HistoryPart;
import tocsin.server.member.services.PipelineExplainSource;
import tocsin.server.member.services.ProblemService;
import tocsin.server.member.services.RuleService;
import tocsin.server.member.services.TeamRouting;
import tocsin.server.metrics.GaugeReading;
import tocsin.server.metrics.RequestMetrics;
import tocsin.server.metrics.RunbooksMetric;
import tocsin.server.openapi.OpenApiResource;
import tocsin.server.openapi.SchemasResource;
import tocsin.server.reload.ClusterFiles;
import tocsin.server.reload.ConfigReader;
import tocsin.server.reload.ShadowRulesPart;
import tocsin.server.replay.Replays;
import tocsin.server.storages.Forwarding;
import tocsin.server.storages.StoragesPart;
import tocsin.server.ui.UserInterface;
import tocsin.server.ui.actions.MessageActions;
import tocsin.server.ui.actions.SlackResource;
import tocsin.server.ui.actions.TwilioResource;
import tocsin.server.ui.editor.RuleEditor;
import tocsin.server.ui.oncall.OnCallPage;
import tocsin.server.ui.page.TeamPicker;
import tocsin.server.ui.rules.ReplayPage;
import tocsin.server.ui.status.Build;
import tocsin.server.ui.status.Received;
import tocsin.storage.local.LocalStore;
import tocsin.storage.replication.ReplicationStatus;
import tocsin.version.Version;

/// All HTTP resources of a member: the Alertmanager, Prometheus and Tocsin APIs, and the web UI.
///
/// @param clients detects disconnected clients
record HttpRoutes(
    Options options,
    PrometheusRegistry registry,
    MemoryBudget budget,
    Member member,
    RuleService rules,
    ConfigReader reader,
    ClusterFiles files,
    StoredHistory stored,
    Telemetry telemetry,
    StoragesPart storages,
    ShadowRulesPart shadowRules,
    AlertmanagersPart alertmanagers,
    Replays replays,
    ConsolePart console,
    ClientWatch clients,
    Instant started) {

  /// All resources and handlers.
  ///
  /// @param externalUrl where people reach this installation
  /// @param prefix the path below which the routes are served
  List<Object> pages(String externalUrl, String prefix, ControlPages control) {
    var conventions = new Conventions();
    var promConventions = new PromConventions();
    var inbox = new Inbox(member.pipeline().loop());
    List<Object> pages = new ArrayList<>();
    pages.add(new Errors(List.of(conventions, promConventions)));
    pages.add(conventions);
    pages.add(promConventions);
    pages.addAll(alertmanagerApi(externalUrl));
    OutboxService outbox =
        new ScopedOutbox(
            new PipelineOutboxService(member.pipeline(), history(), routing(), externalUrl),
            routing());
    pages.add(new OutboxResource(outbox));
    pages.add(new ReceiversResource(outbox));
    Forwarding forwarding = storages.forwarding();
    pages.add(forwarding);
    pages.addAll(prometheusApi(forwarding));
    configApi().ifPresent(configs -> pages.addAll(configApi(configs)));
    pages.add(inbox);
    var making =
        new MemberReplayFactory(
            member.config(),
            reader,
            storages.queries(),
            storages::forReplay,
            recorded(),
            alerts -> RuleAlertSink.labelled(member.config().settings(), alerts),
            member.pipeline().onCallHost().rosters(),
            externalUrl);
    pages.addAll(
        UserInterface.pages(
            shown(inbox, outbox, making),
            Optional.of(shadowRules.shadow()),
            ruleEditor(making),
            Optional.of(
                new OnCallPage.Ports(
                    member.pipeline().onCallHost().rosters(),
                    member.onCall().calendars(),
                    member.onCall().heartbeats(),
                    member.pipeline().loop(),
                    pageService(externalUrl)))));
    pages.add(
        new ClusterResource(
            member.mesh()::inDetail,
            member.mesh().reachability(),
            () -> cluster().get().status(),
            member.rules()::members,
            Version.TOCSIN));
    pages.add(new EvaluationsResource(rules));
    pages.add(new ReplayResource(replays, making, member.clock()));
    pages.add(new ShadowResource(member.pipeline().shadow()));
    pages.add(new ShadowRulesResource(shadowRules.shadow()));
    pages.add(slackActions());
    pages.add(
        new TwilioResource(
            () -> member.pipeline().config().pipeline().receivers(),
            new PipelineAckService(member.pipeline())::reply));
    pages.add(
        new BackupResource(
            new BackupSource(
                options.storage().path(),
                DataFormat.VERSION,
                member.mesh()::snapshot,
                member.store().store(),
                member.clock(),
                this::stateSince,
                () ->
                    member
                        .ingestion()
                        .replicationStatus()
                        .map(ReplicationStatus::isComplete)
                        .orElse(true)),
            cluster()));
    pages.add(new OpenApiResource(externalUrl));
    pages.add(new SchemasResource());
    RunbooksMetric.register(registry, externalUrl);
    pages.add(new MetricsPage(registry));
    pages.add(control);
    pages.addAll(control.probes());
    pages.add(new RequestMetrics(prefix, registry));
    pages.add(new RefusedRequests(prefix, member.pipeline().rejectedAlerts(), member::postRefused));
    pages.add(telemetry.requestHandler());
    // The last handler is the outermost.
    configApi().ifPresent(configs -> pages.add(new MimirMount(prefix, configs)));
    return pages;
  }

  /// Empty without `--web.enable-config-api`.
  private Optional<ConfigService> configApi() {
    return Optional.of(member.storedConfigs()).filter(_ -> options.web().configApi());
  }

  private List<Object> configApi(ConfigService configs) {
    return List.of(
        new MimirErrors(),
        new BuildInfoResource(),
        new RuleGroupsResource(configs),
        new AlertmanagerConfigResource(configs),
        new TenantRulesResource(configs, rules, Parser::selector),
        new OnCallConfigResource(configs),
        new VersionsResource(configs));
  }

  private ClusterStatuses cluster() {
    return new ClusterStatuses(member.mesh());
  }

  /// The history is the whole cluster's and is restored with a backup, so only a total loss moves
  /// its start. The age of the directory stands in where the history's retention is short.
  private Instant stateSince() throws IOException {
    Instant own = DataDirectory.firstUse(options.storage().path());
    return stored.disk().store().start().filter(own::isAfter).orElse(own);
  }

  private HistoryPart history() {
    return new HistoryPart(stored.disk(), stored.replication(), member.mesh());
  }

  private SilenceService silences() {
    SilenceAutomation automation = member.silences().automation();
    return new LoopSilenceService(
        member.silences().loop(),
        automation.recurring(),
        automation::settings,
        member.clock()::instant);
  }

  private TeamRouting routing() {
    return new TeamRouting(
        () -> member.pipeline().config().pipeline().route(),
        () -> member.config().teams().inForce());
  }

  private Alerting alerting() {
    return new ScopedAlerting(
        new PipelineAlerting(member.pipeline(), telemetry), routing(), member.teams().quotas());
  }

  private AckService acks() {
    return new PipelineAckService(member.pipeline());
  }

  private PageService pageService(String externalUrl) {
    return new PageService(
        member.pipeline().pipeline(),
        member.pipeline().loop(),
        alerting(),
        member.mesh()::peersRouteDirectAlerts,
        externalUrl);
  }

  private AlertBounds alertBounds() {
    Options.AlertSize size = options.alerts().size();
    return new AlertBounds(
        size.maxLabels(), size.maxNameBytes(), size.maxValueBytes(), size.maxBytes());
  }

  private List<Object> alertmanagerApi(String externalUrl) {
    Alerting alerting = alerting();
    Explanations explain = explanations();
    var parser = new MatcherParser(options.matchers(), "api");
    Function<String, Matcher> matchers = parser::one;
    var metrics = new ApiMetrics(registry);
    List<Object> pages = new ArrayList<>();
    pages.add(new AlertsResource(alerting, matchers));
    pages.add(
        new AlertPostHandler(
            alerting,
            parser::accepts,
            alertBounds(),
            member.pipeline().pipeline().pool(),
            metrics));
    pages.add(new GroupsResource(alerting, matchers));
    pages.add(new SilencesResource(alerting, matchers));
    pages.add(new SilencePostHandler(alerting, parser::accepts));
    pages.add(new SilenceResource(alerting));
    pages.add(new RecurringResource(new ScopedSilences(silences()), matchers));
    pages.add(new PolicyResource(silences()));
    pages.add(
        new SchedulesResource(
            member.pipeline().onCallHost().rosters(),
            member.pipeline().loop(),
            pageService(externalUrl)));
    var heartbeats = new HeartbeatsResource(member.onCall().heartbeats(), member.pipeline().loop());
    pages.add(heartbeats);
    var senders =
        new EventSenders(
            () -> member.config().settings().eventSenders(),
            member.mesh()::isSettled,
            member.pipeline().pipeline().events(),
            member.pipeline().loop(),
            alertBounds());
    pages.add(new EnqueueResource(senders));
    pages.add(new EventsResource(senders, acks(), parser));
    pages.add(new SourcesResource(member.sources()::report));
    pages.add(new ProblemsResource(problems()));
    pages.add(new OpsgeniePingResource(heartbeats));
    pages.add(new AcksResource(acks(), alerting, matchers));
    pages.add(new NotesResource(acks(), alerting, matchers));
    pages.add(new PagesResource(pageService(externalUrl), acks(), matchers));
    pages.add(new ExplainResource(explain, matchers));
    pages.add(new NoiseResource(explain, matchers));
    pages.add(new HistoryResource(explain, matchers));
    pages.add(new StatusResource(alerting, cluster(), matchers, Version.ALERTMANAGER));
    return pages;
  }

  private SlackResource slackActions() {
    var actions = new MessageActions(alerting(), acks(), routing().root());
    return new SlackResource(
        () -> member.pipeline().config().pipeline().receivers(),
        () -> routing().receiverScopes(member.config().serverRouting().pipeline().receivers()),
        actions,
        member.pipeline().shadow().isPresent(),
        registry);
  }

  private List<Object> prometheusApi(Forwarding forwarding) {
    var queries =
        new QueryHandlers(storages.engine(), forwarding::forward, clients, member.clock());
    LocalStore store = member.store().store();
    SampleIngestion ingestion = member.ingestion();
    var process =
        new ProcessView(
            Version.PROMETHEUS,
            started,
            options.flags(),
            () -> member.config().current().ruleEngineYaml(),
            store.retention()::time,
            new GaugeReading(registry)::value);
    var messages = new MessageMemory(budget, registry);
    return List.of(
        queries.instantHandler(),
        queries.rangeHandler(),
        new FormatResource(storages.queries()::parse),
        new ParseResource(storages.queries()::parse),
        new SeriesResource(storages.source(), Parser::selector, member.store().metadata()),
        new ExemplarsResource(store, storages.queries()::parse),
        new RulesResource(rules, Parser::selector),
        new WriteResource(ingestion.remoteWrite(), messages),
        new OtlpResource(ingestion.otlp(), messages),
        new FederateResource(member, options.query().lookback(), Parser::selector),
        new BlocksResource(store),
        new ReadResource(store, () -> member.config().settings().externalLabels(), messages),
        new AdminResource(store, ingestion, options.web().adminApi(), Parser::selector),
        new TargetsResource(alertmanagers::view),
        new FeaturesResource(
            storages.queries().language(),
            options.query().features(),
            options.web().adminApi(),
            ingestion.otlp().isPresent()),
        new PromStatusResource(process, store::headSeries));
  }

  private Optional<RuleEditor> ruleEditor(MemberReplayFactory making) {

    var trials =
        new MemberTrials(member.config(), this::ruleSource, member.store().metadata(), making);
    return configApi().map(configs -> new RuleEditor(configs, trials, replays));
  }

  private Explanations explanations() {
    return new Explanations(recorded(), this::ruleSource);
  }

  private LoadedRuleSource ruleSource(Optional<Scope> scope) {
    return new LoadedRuleSource(
        scope,
        rules,
        storages.consoleQueries(),
        member.config(),
        member.rules().storages().lateArrivals(),
        member.rules().delays(),
        member.sources(),
        files);
  }

  private PipelineExplainSource recorded() {
    return new PipelineExplainSource(
        member.pipeline(),
        member.onCall(),
        member.config(),
        history(),
        budget.pool(MemoryUse.QUERIES));
  }

  private UserInterface.Ports shown(Inbox inbox, OutboxService outbox, MemberReplayFactory making) {
    var versions = new LinkedHashMap<String, String>();
    versions.put("Tocsin", Version.TOCSIN);
    versions.put("Alertmanager API", Version.ALERTMANAGER);
    versions.put("Prometheus API", Version.PROMETHEUS);
    versions.put("Java", System.getProperty("java.version"));
    return new UserInterface.Ports(
        alerting(),
        member.pipeline().shadow(),
        cluster(),
        () -> PeerProgress.of(member.mesh().inDetail()),
        this::missingPeers,
        rules,
        member.sources()::report,
        new ReplayPage.Replaying(replays, making),
        storages.consoleQueries(),
        explanations(),
        acks(),
        () -> routing().visibleRoot(RequestScope.current()),
        () -> inbox.notifications().stream().map(HttpRoutes::received).toList(),
        outbox,
        new MatcherParser(options.matchers(), "ui")::list,
        new Build(
            started,
            versions,
            reader::refused,
            member.memory()::problems,
            () -> OwnFilePrinter.print(member.config().current().ownText())),
        new ScopedSilences(silences()),
        console.notebooks(),
        member.teams(),
        this::teamNames,
        problems(),
        console.submissions());
  }

  /// A sentence for each member that is missing.
  private List<String> missingPeers() {
    var byAddress = new TreeMap<String, String>();
    member
        .mesh()
        .absentPeers()
        .forEach(peer ->
            byAddress.put(
                peer.address(),
                peer.text() + (peer.hasLeft() ? " was stopped" : " does not respond")));
    member
        .mesh()
        .reachability()
        .unreachable()
        .forEach(peer -> byAddress.put(peer.address(), peer.message()));
    return List.copyOf(byAddress.values());
  }

  private ProblemService problems() {
    return new ProblemService(member::problems, member::retire, routing());
  }

  private Optional<TeamPicker.Teams> teamNames() {
    Scopes scopes = member.config().scopes();
    var names = new TreeSet<>(scopes.teams().keySet());
    member
        .config()
        .teams()
        .inForce()
        .documents()
        .forEach(each -> each.document().owner().ifPresent(owner -> names.addAll(owner.values())));
    return names.isEmpty() && !scopes.enabled()
        ? Optional.empty()
        : Optional.of(new TeamPicker.Teams(scopes.label(), names));
  }

  private static Received received(Inbox.Entry entry) {
    return new Received(entry.at(), entry.receiver(), entry.status(), entry.title(), entry.body());
  }
}
