package tocsin.server.wiring;

import com.codahale.metrics.health.HealthCheckRegistry;
import com.google.common.base.Throwables;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.config.TocsinFile;
import tocsin.http.Destinations;
import tocsin.http.Network;
import tocsin.loop.LoopThread;
import tocsin.memory.MemoryBudget;
import tocsin.server.api.alertmanager.AlertBounds;
import tocsin.server.api.prometheus.OtlpWrite;
import tocsin.server.api.prometheus.ProcessView;
import tocsin.server.flags.HostPort;
import tocsin.server.flags.Options;
import tocsin.server.http.ClientWatch;
import tocsin.server.http.ControlPages;
import tocsin.server.http.DurabilityCheck;
import tocsin.server.http.HttpServer;
import tocsin.server.http.HttpSettings;
import tocsin.server.http.WebSecurity;
import tocsin.server.http.security.LiveWebConfig;
import tocsin.server.http.security.ProbeServer;
import tocsin.server.http.security.SecurityEnvironment;
import tocsin.server.kubernetes.DirectoryWatch;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.lifecycle.StartException;
import tocsin.server.metrics.GaugeReading;
import tocsin.server.metrics.LoopMetrics;
import tocsin.server.metrics.ProcessMetrics;
import tocsin.server.metrics.RequestMetrics;
import tocsin.server.metrics.SelfScrape;
import tocsin.server.reload.ConfigPart;
import tocsin.server.replay.Replays;
import tocsin.version.Version;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;

/// Starts a member's components in order, and connects them.
public final class Assembly {
    private static final Logger LOG = LoggerFactory.getLogger(Assembly.class);

    private final SelfScraping scraping;
    private final ConfigPart config;
    private final StoragesPart storages;
    private final PipelinePart pipeline;
    private final SilencesPart silences;
    private final RulesPart rules;
    private final ShadowRulesPart shadowRules;
    private final AlertmanagersPart alertmanagers;
    private final HttpServer http;
    private final LoadRecorder loads;

    /// Serializes reloads and the end of start-up.
    private final ReentrantLock loading = new ReentrantLock();

    private boolean hasBegun;

    private Assembly(
            SelfScraping scraping,
            ConfigPart config,
            StoragesPart storages,
            PipelinePart pipeline,
            SilencesPart silences,
            RulesPart rules,
            ShadowRulesPart shadowRules,
            AlertmanagersPart alertmanagers,
            HttpServer http) {
        this.scraping = scraping;
        this.alertmanagers = alertmanagers;
        this.storages = storages;
        this.config = config;
        this.pipeline = pipeline;
        this.silences = silences;
        this.rules = rules;
        this.shadowRules = shadowRules;
        this.http = http;
        this.loads = new LoadRecorder(config, pipeline.history());
    }

    /// Opens a member; its components are registered with `lifecycle`, even if this fails.
    public static Assembly open(Options options, Lifecycle lifecycle)
            throws StartException, InterruptedException {
        var registry = new PrometheusRegistry();
        var process = new ProcessMetrics(registry, Version.TOCSIN, Version.ALERTMANAGER);
        Network network = lifecycle.opened("network", new Network(networkRules()));
        WebSecurity security = security(options, network, registry);
        String external = externalUrl(options, security.tls().isPresent());
        // Locked and checked first, because loading rule files can write to the data directory.
        DataDirectory home = lifecycle.opened("home", DataDirectory.open(options.storage().path()));
        var config = new ConfigPart(options, external, network, process);
        TocsinFile.Read own = config.accept(config.read()).own();
        security.watchScopes(config::rolesHaveScopes);
        lifecycle.opened("kubernetes", DirectoryWatch.open(options.kubernetes(), config.teams()));
        var budget = new MemoryBudget(options.memory().budget(), options.memory().limits());
        StorePart store = StorePart.open(options, home, budget, lifecycle, registry);
        MeshPart mesh = MeshPart.open(options, home, lifecycle, registry);
        var ingestion = new SampleIngestion(options, store, mesh, lifecycle, registry);
        Optional<OtlpWrite> otlp = ingestion.openOtlp(options, config::own, store, mesh, registry);
        var storages =
                StoragesPart.open(
                        options, config::own, external, store, ingestion, lifecycle, registry);

        var stored =
                StoredConfigsPart.open(
                        options.web().configApi(), mesh, config.teams(), lifecycle, registry);

        // The pipeline must recover with the routes of all teams, or their groups would be lost.
        ConfigPart.Loaded first = config.updateTeams();
        var telemetry =
                lifecycle.opened(
                        "telemetry",
                        new Telemetry(
                                options, first.routing(), Assembly::hostName, network, registry));
        PipelinePart pipeline =
                PipelinePart.create(
                        options, first.routing(), telemetry, mesh, budget, lifecycle, registry);
        ingestion.rejections().recordIn(pipeline.history().disk()::add);
        var elsewhere = AlertmanagersPart.open(options, own, lifecycle, registry);
        elsewhere.recordIn(pipeline.history().rejectedAlerts());
        var silences = SilencesPart.open(pipeline, mesh, external, own.silences());
        var alerts = new RuleAlertSink(pipeline, elsewhere);
        var joined = new RulesPart.Joined(storages.rules(), mesh, alerts, ingestion, budget);
        RulesPart rules = RulesPart.open(joined, own, external, lifecycle, registry);
        var shadowed = new ShadowedRules(rules, storages, config);
        var shadowRules = ShadowRulesPart.open(mesh, shadowed, own, budget, lifecycle, registry);
        var memory = new MemoryPart(budget, mesh.view().name(), alerts, lifecycle);
        memory.start(store.store(), registry);
        ConsolePart console = ConsolePart.open(mesh, pipeline.modes(), lifecycle);
        LoopMetrics.register(registry, lifecycle.open(LoopThread.class));
        Replays replays = lifecycle.opened("replays", new Replays());
        var reloading = new Reloading();
        HttpRoutes.Settings settings =
                routeSettings(options, config, otlp, registry, watch(lifecycle));
        var routes =
                new HttpRoutes(
                        registry,
                        config,
                        store,
                        ingestion,
                        storages,
                        mesh,
                        pipeline,
                        silences,
                        rules,
                        shadowRules,
                        elsewhere,
                        replays,
                        console,
                        memory,
                        TeamsPart.open(config, store.store(), pipeline, rules, registry),
                        stored,
                        settings);
        var readiness = new HealthCheckRegistry();
        readiness.register("durability", new DurabilityCheck(mesh::trouble));
        List<Object> pages = pages(routes, external, new ControlPages(reloading, readiness));
        String prefix = settings(options.web()).prefix();
        pages.add(new RequestMetrics(prefix, registry));
        pages.add(new RefusedRequests(prefix, pipeline.history().rejectedAlerts()));
        pages.add(telemetry.requestHandler());
        stored.mount(prefix).ifPresent(pages::add);
        HttpServer http =
                lifecycle.opened(
                        "http",
                        listen(
                                settings(options.web()).withMemory(budget),
                                security,
                                pages,
                                registry));
        if (options.web().probeListen().isPresent()) {
            lifecycle.opened("probes", probes(options.web().probeListen().get(), readiness));
        }
        SelfScraping scraping = scraping(store, registry, http, own.selfScrape());
        var assembly =
                new Assembly(
                        scraping,
                        config,
                        storages,
                        pipeline,
                        silences,
                        rules,
                        shadowRules,
                        elsewhere,
                        http);
        assembly.loads.started();
        reloading.of = assembly;
        config.teams()
                .onChange(
                        lifecycle.opened("teams", new TeamUpdates(assembly::updateTeams))
                                ::schedule);
        assembly.beginOnceSettled(options, mesh, ingestion, lifecycle);
        http.addresses().forEach(address -> announce(address, security));
        return assembly;
    }

    private void beginOnceSettled(
            Options options, MeshPart mesh, SampleIngestion ingestion, Lifecycle lifecycle) {
        var stopped = new AtomicBoolean();
        lifecycle.opened("settling", () -> stopped.set(true));
        mesh.whenSettled(
                () -> {
                    ingestion.membershipSettled();
                    begin(options);
                },
                stopped::get);
    }

    private static List<Object> pages(HttpRoutes routes, String external, ControlPages control) {
        List<Object> pages = new ArrayList<>(routes.pages(external));
        pages.add(control);
        return pages;
    }

    private static HttpRoutes.Settings routeSettings(
            Options options,
            ConfigPart config,
            Optional<OtlpWrite> otlp,
            PrometheusRegistry registry,
            ClientWatch clients) {
        var process =
                new ProcessView(
                        Version.PROMETHEUS,
                        Instant.now(),
                        options.flags(),
                        config::ruleEngineYaml,
                        options.storage().samples().retention(),
                        new GaugeReading(registry)::value);
        return new HttpRoutes.Settings(
                options.web().adminApi(),
                options.matchers(),
                bounds(options.alerts().size()),
                process,
                otlp,
                options.query(),
                clients);
    }

    private static AlertBounds bounds(Options.AlertSize size) {
        return new AlertBounds(
                size.maxLabels(), size.maxNameBytes(), size.maxValueBytes(), size.maxBytes());
    }

    private static ClientWatch watch(Lifecycle lifecycle) throws StartException {
        try {
            return lifecycle.opened("clients", ClientWatch.open());
        } catch (IOException e) {
            throw new StartException("connections cannot be watched: " + e.getMessage());
        }
    }

    /// Starts evaluation and delivery, once the peers' state has arrived.
    private void begin(Options options) {
        loading.lock();
        try {
            updateTeams();
            silences.start();
            pipeline.open(options);
            hasBegun = true;
            config.current().ifPresent(rules::use);
            shadowRules.rulesLoaded();
        } finally {
            loading.unlock();
        }
    }

    /// Some receivers check for Alertmanager's user agent.
    private static Network.Rules networkRules() {
        return new Network.Rules(
                Destinations.DEFAULT,
                Network.Limits.DEFAULT,
                "Alertmanager/" + Version.ALERTMANAGER,
                System.getenv(),
                InstantSource.system());
    }

    private static SelfScraping scraping(
            StorePart store, PrometheusRegistry registry, HttpServer http, Duration interval) {
        int port = http.addresses().getFirst().getPort();
        String instance = new HostPort(hostName(), port).toString();
        SelfScraping scraping = store.scraping(new SelfScrape(registry, "tocsin", instance));
        scraping.every(interval);
        return scraping;
    }

    /// Lets the routes be created before the assembly that they reload.
    private static final class Reloading implements ControlPages.Reloading {
        private volatile @Nullable Assembly of;

        @Override
        public void reload() throws ControlPages.ReloadException {
            Assembly assembly = of;
            if (assembly == null) {
                throw new ControlPages.ReloadException("the member is still starting");
            }
            try {
                assembly.load();
            } catch (StartException e) {
                refused(e);
                throw new ControlPages.ReloadException(String.valueOf(e.getMessage()));
            }
        }
    }

    private static WebSecurity security(
            Options options, Network network, PrometheusRegistry registry) throws StartException {
        if (options.web().configFile().isEmpty()) {
            return WebSecurity.open(externalUrl(options, false));
        }
        try {
            var environment =
                    new SecurityEnvironment(
                            settings(options.web()).prefix(),
                            tls -> externalUrl(options, tls),
                            network,
                            new SecureRandom());
            return LiveWebConfig.open(options.web().configFile().get(), environment, registry);
        } catch (IllegalArgumentException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
    }

    private static String externalUrl(Options options, boolean encrypted) {
        return options.web()
                .externalUrl()
                .map(url -> url.replaceAll("/+$", ""))
                .orElseGet(() ->
                        (encrypted ? "https://" : "http://")
                                + new HostPort(
                                        hostName(), options.web().listen().getFirst().port()));
    }

    static String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "localhost";
        }
    }

    private static HttpSettings settings(Options.Web web) {
        return new HttpSettings(
                web.listen().stream().map(Assembly::socketAddress).toList(),
                HttpSettings.normalizedPrefix(
                        web.routePrefix()
                                .or(() -> web.externalUrl().map(url -> URI.create(url).getPath()))
                                .orElse("")),
                HttpSettings.getConcurrency(web.getConcurrency()),
                web.timeout());
    }

    private static HttpServer listen(
            HttpSettings settings,
            WebSecurity security,
            List<Object> pages,
            PrometheusRegistry metrics)
            throws StartException {

        try {
            return HttpServer.start(settings, security, pages, metrics);
        } catch (Exception e) {
            throw new StartException(
                    "cannot listen on "
                            + settings.listen()
                            + ": "
                            + Throwables.getRootCause(e).getMessage(),
                    e);
        }
    }

    private static ProbeServer probes(HostPort address, HealthCheckRegistry readiness)
            throws StartException {
        try {
            var server = ProbeServer.start(socketAddress(address), readiness);
            LOG.atInfo().addKeyValue("port", server.port()).log("Serving health probes");
            return server;
        } catch (IOException e) {
            throw new StartException(
                    "--web.probe-listen-address: cannot listen on %s: %s"
                            .formatted(address, Throwables.getRootCause(e).getMessage()),
                    e);
        }
    }

    private static InetSocketAddress socketAddress(HostPort address) {
        return address.isEveryInterface()
                ? new InetSocketAddress(address.port())
                : new InetSocketAddress(address.host(), address.port());
    }

    private static void announce(InetSocketAddress address, WebSecurity security) {
        String host =
                address.getAddress().isAnyLocalAddress()
                        ? "[::]"
                        : new HostPort(address.getAddress().getHostAddress(), 0).host();
        LOG.atInfo().addKeyValue("address", host + ":" + address.getPort()).log("Listening on");
        boolean encrypted = security.tls().isPresent();
        LOG.atInfo()
                .addKeyValue("http2", encrypted && security.http2())
                .addKeyValue("address", host + ":" + address.getPort())
                .log(encrypted ? "TLS is enabled." : "TLS is disabled.");
    }

    /// Reloads the configuration. If it is invalid, the previous one stays active.
    public void reload() {
        try {
            load();
        } catch (StartException e) {
            refused(e);
        }
    }

    private static void refused(StartException e) {
        LOG.atError()
                .addKeyValue("err", e.getMessage())
                .log("Loading configuration file failed; the previous configuration stays active");
    }

    private void load() throws StartException {
        loading.lock();
        try {
            ConfigPart.Loaded read = config.read();
            var following = shadowRules.prepare(read.own());
            storages.use(read.own().storages());
            alertmanagers.use(read.own());
            ConfigPart.Loaded loaded = config.accept(read);
            scraping.every(loaded.own().selfScrape());
            pipeline.use(loaded.routing());
            silences.use(loaded.own().silences());
            shadowRules.use(following);
            if (hasBegun) {
                rules.use(loaded);
                shadowRules.rulesLoaded();
            }
            loads.loaded();
        } catch (StartException e) {
            config.refuse();
            loads.failed(String.valueOf(e.getMessage()));
            throw e;
        } finally {
            loading.unlock();
        }
    }

    /// Applies the newest rules and routes of teams. Parts whose input is the same are left alone.
    private void updateTeams() {
        loading.lock();
        try {
            ConfigPart.Loaded before = config.current().orElseThrow();
            ConfigPart.Loaded after = config.updateTeams();
            boolean rerouted =
                    after.hash() != before.hash()
                            || !after.routing()
                                    .pipeline()
                                    .inhibitRules()
                                    .equals(before.routing().pipeline().inhibitRules());
            if (rerouted) {
                pipeline.use(after.routing());
            }
            if (hasBegun && (rerouted || !after.rules().equals(before.rules()))) {
                rules.use(after);
                shadowRules.rulesLoaded();
            }
        } finally {
            loading.unlock();
        }
    }

    /// Whether a configuration file has changed since it was last read.
    public boolean filesChanged() {
        return config.hasChanged();
    }

    /// The addresses listened on.
    public List<InetSocketAddress> addresses() {
        return http.addresses();
    }
}
