package tocsin.server.wiring;

import com.google.common.collect.MapMaker;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import tocsin.config.OwnFilePrinter;
import tocsin.labels.MatcherParser;
import tocsin.labels.Scope;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryUse;
import tocsin.notify.Receiver;
import tocsin.promql.parse.Parser;
import tocsin.server.adapters.ConsolePart;
import tocsin.server.adapters.LoadedRuleSource;
import tocsin.server.adapters.MemberReplayFactory;
import tocsin.server.adapters.MemberTrials;
import tocsin.server.adapters.RefusedRequests;
import tocsin.server.api.alertmanager.AlertBounds;
import tocsin.server.api.alertmanager.AlertPostHandler;
import tocsin.server.api.alertmanager.AlertsResource;
import tocsin.server.api.alertmanager.ApiMetrics;
import tocsin.server.api.alertmanager.ClusterStatus;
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
import tocsin.server.api.silences.PolicyResource;
import tocsin.server.api.silences.RecurringResource;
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
import tocsin.server.api.tocsin.PagesResource;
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
import tocsin.server.http.ListingMemory;
import tocsin.server.http.MetricsPage;
import tocsin.server.member.Member;
import tocsin.server.member.cluster.MeshPart;
import tocsin.server.member.rules.RuleAlertSink;
import tocsin.server.member.samples.SampleIngestion;
import tocsin.server.member.services.Explanations;
import tocsin.server.member.services.HistoryPart;
import tocsin.server.member.services.PipelineExplainSource;
import tocsin.server.member.services.RuleService;
import tocsin.server.member.services.Services;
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
import tocsin.server.ui.rules.ReplayPage;
import tocsin.server.ui.status.Build;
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
  /// @param prefix the path below which the routes are served
  List<Object> pages(String prefix, ControlPages control) {
    String externalUrl = member.settings().externalUrl();
    var services =
        Services.of(
            member,
            history(),
            console.notebooks(),
            rules,
            new Explanations(recorded(), this::ruleSource),
            ListingMemory::reserve);
    var parser = new MatcherParser(options.matchers(), "api");
    var inbox = new Inbox(member.pipeline().loop());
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
    var conventions = new Conventions();
    var promConventions = new PromConventions();
    Forwarding forwarding = storages.forwarding();
    RunbooksMetric.register(registry, externalUrl);

    var pages = new ArrayList<Object>();
    Collections.addAll(
        pages,
        new Errors(List.of(conventions, promConventions)),
        conventions,
        promConventions,
        forwarding,
        inbox);
    pages.addAll(alertmanagerApi(services, parser));
    pages.addAll(tocsinApi(services, parser, making));
    pages.addAll(prometheusApi(forwarding));
    configApi().ifPresent(configs -> pages.addAll(configApi(configs)));
    pages.addAll(userInterface(services, inbox, making));
    Collections.addAll(
        pages,
        new OpenApiResource(externalUrl),
        new SchemasResource(),
        new MetricsPage(registry),
        control);
    pages.addAll(control.probes());
    // The last handler is the outermost.
    Collections.addAll(
        pages,
        new RequestMetrics(prefix, registry),
        new RefusedRequests(prefix, member.pipeline().rejectedAlerts(), member::postRefused),
        telemetry.requestHandler());
    configApi().ifPresent(configs -> pages.add(new MimirMount(prefix, configs)));
    return pages;
  }

  /// Empty without `--web.enable-config-api`.
  private Optional<ConfigService> configApi() {
    return options.web().configApi() ? Optional.of(member.storedConfigs()) : Optional.empty();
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

  /// The history is the whole cluster's and is restored with a backup, so only a total loss moves
  /// its start. The age of the directory stands in where the history's retention is short.
  private Instant stateSince() throws IOException {
    Instant own = DataDirectory.firstUse(options.storage().path());
    return stored.disk().store().start().filter(own::isAfter).orElse(own);
  }

  private HistoryPart history() {
    return new HistoryPart(stored.disk(), stored.replication(), member.mesh());
  }

  private AlertBounds alertBounds() {
    Options.AlertSize size = options.alerts().size();
    return new AlertBounds(
        size.maxLabels(), size.maxNameBytes(), size.maxValueBytes(), size.maxBytes());
  }

  private List<Object> alertmanagerApi(Services services, MatcherParser parser) {
    return List.of(
        new AlertsResource(services.alerts(), parser::one),
        new AlertPostHandler(
            services.alerts(),
            parser::accepts,
            alertBounds(),
            member.pipeline().pipeline().pool(),
            new ApiMetrics(registry)),
        new GroupsResource(services.alerts(), parser::one),
        new SilencesResource(services.silences(), parser::one),
        new SilencePostHandler(services.silences(), parser::accepts),
        new SilenceResource(services.silences()),
        new StatusResource(services, parser::one, Version.ALERTMANAGER));
  }

  private List<Object> tocsinApi(
      Services services, MatcherParser parser, MemberReplayFactory making) {
    MeshPart mesh = member.mesh();
    Supplier<List<Receiver>> receivers = () -> services.receivers().list(Optional.empty());
    var heartbeats = new HeartbeatsResource(services.heartbeats());
    var senders =
        new EventSenders(
            () -> member.config().settings().eventSenders(),
            mesh::isSettled,
            member.pipeline().pipeline().events(),
            member.pipeline().loop(),
            alertBounds());
    return List.of(
        new RecurringResource(services.recurringSilences(), parser::one),
        new PolicyResource(services.silences()),
        new SchedulesResource(services.schedules()),
        heartbeats,
        new OpsgeniePingResource(heartbeats),
        new EnqueueResource(senders),
        new EventsResource(senders, services.acks(), parser),
        new SourcesResource(member.sources()::report),
        new ProblemsResource(services.problems()),
        new AcksResource(services.acks(), services.alerts(), parser::one),
        new NotesResource(services.acks(), services.alerts(), parser::one),
        new PagesResource(services.pages(), services.acks(), services.alerts(), parser::one),
        new ExplainResource(services.explanations(), parser::one),
        new NoiseResource(services.explanations(), parser::one),
        new HistoryResource(services.explanations(), parser::one),
        new OutboxResource(services.outbox()),
        new ReceiversResource(services.receivers(), services.previews()),
        new ClusterResource(
            mesh::inDetail,
            mesh.reachability(),
            () -> ClusterStatus.of(mesh).status(),
            member.rules()::members,
            Version.TOCSIN),
        new EvaluationsResource(rules),
        new ReplayResource(replays, making, member.clock()),
        new ShadowResource(member.pipeline().shadow()),
        new ShadowRulesResource(shadowRules.shadow()),
        new SlackResource(
            receivers,
            services.routing()::receiverScopes,
            new MessageActions(services),
            member.pipeline().shadow().isPresent(),
            registry),
        new TwilioResource(receivers, services.acks()::reply),
        new BackupResource(backup(), () -> ClusterStatus.of(mesh)));
  }

  private BackupSource backup() {
    return new BackupSource(
        options.storage().path(),
        DataFormat.VERSION,
        member.mesh()::snapshot,
        member.store().store(),
        member.clock(),
        this::stateSince,
        () ->
            member.ingestion().replicationStatus().map(ReplicationStatus::isComplete).orElse(true));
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

  private List<Object> userInterface(Services services, Inbox inbox, MemberReplayFactory making) {
    var versions = new LinkedHashMap<String, String>();
    versions.put("Tocsin", Version.TOCSIN);
    versions.put("Alertmanager API", Version.ALERTMANAGER);
    versions.put("Prometheus API", Version.PROMETHEUS);
    versions.put("Java", System.getProperty("java.version"));
    // Printing parses the file, so it is done once for each load.
    Map<String, String> printed = new MapMaker().weakKeys().makeMap();
    var build =
        new Build(
            started,
            versions,
            reader::refused,
            member.memory()::problems,
            () ->
                printed.computeIfAbsent(
                    member.config().current().ownText(), OwnFilePrinter::print));
    return UserInterface.pages(
        services,
        new MatcherParser(options.matchers(), "ui")::list,
        console.submissions(),
        storages.consoleQueries(),
        new ReplayPage.Replaying(replays, making),
        ruleEditor(making),
        Optional.of(shadowRules.shadow()),
        inbox,
        build);
  }
}
