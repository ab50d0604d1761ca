package tocsin.server.wiring;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

import tocsin.config.Scopes;
import tocsin.labels.Matcher;
import tocsin.labels.MatcherParser;
import tocsin.memory.MemoryUse;
import tocsin.promql.parse.Parser;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleMemberView;
import tocsin.server.api.alertmanager.AlertBounds;
import tocsin.server.api.alertmanager.AlertPostHandler;
import tocsin.server.api.alertmanager.Alerting;
import tocsin.server.api.alertmanager.AlertsResource;
import tocsin.server.api.alertmanager.ApiMetrics;
import tocsin.server.api.alertmanager.Conventions;
import tocsin.server.api.alertmanager.GroupsResource;
import tocsin.server.api.alertmanager.SilenceResource;
import tocsin.server.api.alertmanager.SilencesResource;
import tocsin.server.api.alertmanager.StatusResource;
import tocsin.server.api.prometheus.AdminResource;
import tocsin.server.api.prometheus.BlocksResource;
import tocsin.server.api.prometheus.ExemplarsResource;
import tocsin.server.api.prometheus.FeaturesResource;
import tocsin.server.api.prometheus.FederateResource;
import tocsin.server.api.prometheus.FormatResource;
import tocsin.server.api.prometheus.MessageMemory;
import tocsin.server.api.prometheus.OtlpResource;
import tocsin.server.api.prometheus.OtlpWrite;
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
import tocsin.server.api.scopes.ScopedAcks;
import tocsin.server.api.scopes.ScopedAlerting;
import tocsin.server.api.scopes.ScopedOutbox;
import tocsin.server.api.scopes.ScopedSilences;
import tocsin.server.api.scopes.TeamRouting;
import tocsin.server.api.silences.PolicyResource;
import tocsin.server.api.silences.RecurringResource;
import tocsin.server.api.tocsin.AckService;
import tocsin.server.api.tocsin.AcksResource;
import tocsin.server.api.tocsin.ClusterResource;
import tocsin.server.api.tocsin.EvaluationsResource;
import tocsin.server.api.tocsin.ExplainResource;
import tocsin.server.api.tocsin.HistoryResource;
import tocsin.server.api.tocsin.Inbox;
import tocsin.server.api.tocsin.NoiseResource;
import tocsin.server.api.tocsin.OutboxResource;
import tocsin.server.api.tocsin.OutboxService;
import tocsin.server.api.tocsin.PeerProgress;
import tocsin.server.api.tocsin.ReceiversResource;
import tocsin.server.api.tocsin.ReplayResource;
import tocsin.server.api.tocsin.RuleStatusService;
import tocsin.server.api.tocsin.RuleStatusService.Quarantined;
import tocsin.server.api.tocsin.ScopedRuleStatus;
import tocsin.server.api.tocsin.ShadowResource;
import tocsin.server.api.tocsin.ShadowRulesResource;
import tocsin.server.backup.BackupResource;
import tocsin.server.backup.BackupSource;
import tocsin.server.explain.ExplainService;
import tocsin.server.flags.Options;
import tocsin.server.http.ClientWatch;
import tocsin.server.http.Errors;
import tocsin.server.http.MetricsPage;
import tocsin.server.http.OlderMembers;
import tocsin.server.metrics.RunbooksMetric;
import tocsin.server.openapi.OpenApiResource;
import tocsin.server.reload.ConfigPart;
import tocsin.server.replay.Replays;
import tocsin.server.storages.Forwarding;
import tocsin.server.ui.UserInterface;
import tocsin.server.ui.actions.MessageActions;
import tocsin.server.ui.actions.SlackResource;
import tocsin.server.ui.editor.RuleEditor;
import tocsin.server.ui.page.TeamPicker;
import tocsin.server.ui.rules.ReplayPage;
import tocsin.server.ui.status.Build;
import tocsin.server.ui.status.Received;
import tocsin.version.Version;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;

/// All HTTP resources of a member: the Alertmanager, Prometheus and Tocsin APIs, and the web UI.
record HttpRoutes(
        PrometheusRegistry registry,
        ConfigPart config,
        StorePart store,
        SampleIngestion ingestion,
        StoragesPart storages,
        MeshPart mesh,
        PipelinePart pipeline,
        SilencesPart silences,
        RulesPart rules,
        ShadowRulesPart shadowRules,
        AlertmanagersPart alertmanagers,
        Replays replays,
        ConsolePart console,
        MemoryPart memory,
        TeamsPart teams,
        StoredConfigsPart stored,
        Settings settings) {

    /// Settings from flags and configuration files.
    ///
    /// @param adminApi whether samples may be deleted, and snapshots taken
    /// @param matchers how matchers are read
    /// @param otlp stores OTLP requests; empty if the receiver is disabled
    /// @param query the lookback and the features
    /// @param clients detects disconnected clients
    record Settings(
            boolean adminApi,
            MatcherParser.Mode matchers,
            AlertBounds bounds,
            ProcessView process,
            Optional<OtlpWrite> otlp,
            Options.Query query,
            ClientWatch clients) {}

    /// All resources.
    ///
    /// @param externalUrl where people reach this installation
    List<Object> pages(String externalUrl) {
        var conventions = new Conventions();
        var promConventions = new PromConventions();
        var inbox = new Inbox(pipeline.loop());
        List<Object> pages = new ArrayList<>();
        pages.add(new Errors(List.of(conventions, promConventions)));
        pages.add(new OlderMembers(mesh::peersWithoutScopes));
        pages.add(conventions);
        pages.add(promConventions);
        pages.addAll(alertmanagerApi());
        OutboxService outbox =
                new ScopedOutbox(
                        new PipelineOutboxService(pipeline, routing(), externalUrl), routing());
        pages.add(new OutboxResource(outbox));
        pages.add(new ReceiversResource(outbox));
        Forwarding forwarding = storages.forwarding();
        pages.add(forwarding);
        pages.addAll(prometheusApi(forwarding));
        pages.addAll(stored.resources(rules::groups));
        pages.add(inbox);
        var making =
                new MemberReplayFactory(
                        config,
                        storages.queries().limits(),
                        storages::forReplay,
                        recorded(),
                        alertmanagers::labelled,
                        externalUrl);
        pages.addAll(
                UserInterface.pages(
                        shown(inbox, outbox, making),
                        Optional.of(shadowRules.shadow()),
                        ruleEditor(making)));
        pages.add(
                new ClusterResource(
                        mesh::inDetail,
                        () -> mesh.view().status(),
                        rules::members,
                        Version.TOCSIN));
        pages.add(new EvaluationsResource(ruleStatus()));
        pages.add(new ReplayResource(replays, making, InstantSource.system()));
        pages.add(new ShadowResource(pipeline.shadow()));
        pages.add(new ShadowRulesResource(shadowRules.shadow()));
        pages.add(slackActions());
        pages.add(
                new BackupResource(
                        new BackupSource(
                                store.dataDirectory(),
                                DataFormat.VERSION,
                                mesh::snapshot,
                                store.store()),
                        mesh::view));
        pages.add(new OpenApiResource(externalUrl));
        RunbooksMetric.register(registry, externalUrl);
        pages.add(new MetricsPage(registry));
        return pages;
    }

    private TeamRouting routing() {
        return new TeamRouting(
                () -> pipeline.config().pipeline().route(), () -> config.teams().inForce());
    }

    private Alerting alerting() {
        return new ScopedAlerting(new PipelineAlerting(pipeline), routing(), teams.quotas());
    }

    private AckService acks() {
        return new ScopedAcks(new PipelineAckService(pipeline));
    }

    private List<Object> alertmanagerApi() {
        Alerting alerting = alerting();
        ExplainService explain = explainService();
        var parser = new MatcherParser(settings.matchers(), "api");
        Function<String, Matcher> matchers = parser::one;
        var metrics = new ApiMetrics(registry);
        List<Object> pages = new ArrayList<>();
        pages.add(new AlertsResource(alerting, matchers));
        pages.add(
                new AlertPostHandler(
                        alerting,
                        parser::accepts,
                        settings.bounds(),
                        pipeline.pipeline().pool(),
                        metrics));
        pages.add(new GroupsResource(alerting, matchers));
        pages.add(new SilencesResource(alerting, matchers, parser::accepts));
        pages.add(new SilenceResource(alerting));
        pages.add(new RecurringResource(new ScopedSilences(silences.service()), matchers));
        pages.add(new PolicyResource(silences.service()));
        pages.add(new AcksResource(acks(), alerting, matchers));
        pages.add(new ExplainResource(explain, matchers));
        pages.add(new NoiseResource(explain.source(), matchers));
        pages.add(new HistoryResource(explain.source(), matchers));
        pages.add(new StatusResource(alerting, mesh::view, matchers, Version.ALERTMANAGER));
        return pages;
    }

    private SlackResource slackActions() {
        var actions = new MessageActions(alerting(), acks(), routing().root());
        return new SlackResource(
                () -> pipeline.config().pipeline().receivers(),
                () -> routing().receiverScopes(config.serverReceivers()),
                actions,
                pipeline.shadow().isPresent(),
                registry);
    }

    private List<Object> prometheusApi(Forwarding forwarding) {
        var queries =
                new QueryHandlers(
                        storages.engine(),
                        forwarding::forward,
                        settings.clients(),
                        InstantSource.system());
        var messages = new MessageMemory(memory.budget(), registry);
        return List.of(
                queries.instantHandler(),
                queries.rangeHandler(),
                new FormatResource(storages.queries()::parse),
                new ParseResource(storages.queries()::parse),
                new SeriesResource(storages.source(), Parser::selector, store.metadata()),
                new ExemplarsResource(store.exemplars(), storages.queries()::parse),
                new RulesResource(rules::groups, Parser::selector),
                new WriteResource(ingestion.remoteWrite(), messages),
                new OtlpResource(settings.otlp(), messages),
                new FederateResource(
                        store.federation(
                                () -> config.own().externalLabels(), settings.query().lookback()),
                        Parser::selector),
                new BlocksResource(store::blocks),
                new ReadResource(store.remoteRead(() -> config.own().externalLabels()), messages),
                new AdminResource(
                        settings.adminApi() ? Optional.of(ingestion.admin()) : Optional.empty(),
                        Parser::selector),
                new TargetsResource(alertmanagers::view),
                new FeaturesResource(
                        storages.queries().language(),
                        settings.query().features(),
                        settings.adminApi(),
                        settings.otlp().isPresent()),
                new PromStatusResource(settings.process(), store.store()));
    }

    private Optional<RuleEditor> ruleEditor(MemberReplayFactory making) {
        var data =
                new LoadedRuleSource(
                        ruleStatus(), storages.consoleQueries(), config, alertmanagers);
        var trials = new MemberTrials(config, data, store.metadata(), making);
        return stored.api().map(configs -> new RuleEditor(configs, trials, replays));
    }

    private ExplainService explainService() {
        return new ExplainService(
                new RequestExplainSource(recorded()),
                new LoadedRuleSource(
                        ruleStatus(), storages.consoleQueries(), config, alertmanagers));
    }

    private PipelineExplainSource recorded() {
        return new PipelineExplainSource(pipeline, memory.budget().pool(MemoryUse.QUERIES));
    }

    private ScopedRuleStatus ruleStatus() {
        return new ScopedRuleStatus(allRules());
    }

    private RuleStatusService allRules() {
        return new RuleStatusService() {
            @Override
            public List<RuleGroupView> groups() throws InterruptedException {
                return rules.groups();
            }

            @Override
            public List<List<String>> cycles() throws InterruptedException {
                return rules.cycles();
            }

            @Override
            public List<RuleMemberView> members() {
                return rules.members();
            }

            @Override
            public List<Quarantined> quarantined() {
                return config.quarantined();
            }
        };
    }

    private UserInterface.Ports shown(
            Inbox inbox, OutboxService outbox, MemberReplayFactory making) {
        var versions = new LinkedHashMap<String, String>();
        versions.put("Tocsin", Version.TOCSIN);
        versions.put("Alertmanager API", Version.ALERTMANAGER);
        versions.put("Prometheus API", Version.PROMETHEUS);
        versions.put("Java", System.getProperty("java.version"));
        return new UserInterface.Ports(
                alerting(),
                pipeline.shadow(),
                mesh::view,
                () -> PeerProgress.of(mesh.inDetail()),
                ruleStatus(),
                new ReplayPage.Replaying(replays, making),
                storages.consoleQueries().forRequests(),
                explainService(),
                acks(),
                routing()::visibleRoot,
                () -> inbox.notifications().stream().map(HttpRoutes::received).toList(),
                outbox,
                new MatcherParser(settings.matchers(), "ui")::list,
                new Build(
                        settings.process().started(), versions, config::refused, memory::problems),
                new ScopedSilences(silences.service()),
                console.notebooks(),
                teams,
                this::teamNames,
                console.checks());
    }

    private Optional<TeamPicker.Teams> teamNames() {
        Scopes scopes = config.scopes();
        var names = new TreeSet<>(scopes.teams().keySet());
        config.teams()
                .inForce()
                .documents()
                .forEach(each ->
                        each.document().owner().ifPresent(owner -> names.addAll(owner.values())));
        return names.isEmpty() && !scopes.enabled()
                ? Optional.empty()
                : Optional.of(new TeamPicker.Teams(scopes.label(), names));
    }

    private static Received received(Inbox.Entry entry) {
        return new Received(
                entry.at(), entry.receiver(), entry.status(), entry.title(), entry.body());
    }
}
