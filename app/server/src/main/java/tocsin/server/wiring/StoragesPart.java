package tocsin.server.wiring;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.config.Storages;
import tocsin.config.Storages.Source;
import tocsin.config.Storages.Storage;
import tocsin.config.TocsinFile;
import tocsin.config.rules.RuleTemplates;
import tocsin.config.rules.TemplateQueries;
import tocsin.http.HttpSender;
import tocsin.http.HttpSettings;
import tocsin.http.Network;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.memory.MemoryUse;
import tocsin.promql.eval.Engine;
import tocsin.promql.internal.PartitionedSource;
import tocsin.promql.internal.ScopedSource;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;
import tocsin.rules.Expressions;
import tocsin.rules.SampleCoverage;
import tocsin.rules.SampleSink;
import tocsin.rules.promql.EmbeddedStoreExpressions;
import tocsin.rules.promql.PromqlExpressions;
import tocsin.server.cli.rules.ReplayStorages;
import tocsin.server.flags.Options;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.lifecycle.StartException;
import tocsin.server.storages.ConfinableQueries;
import tocsin.server.storages.ConsoleQueries;
import tocsin.server.storages.EngineQueries;
import tocsin.server.storages.Forwarding;
import tocsin.server.storages.PartitionedStorage;
import tocsin.server.storages.QueryPart;
import tocsin.server.storages.RemoteQueries;
import tocsin.server.storages.RoutedStorages;
import tocsin.server.storages.RoutedStorages.Served;
import tocsin.server.storages.SenderTransport;
import tocsin.server.storages.UnlabelledSource;
import tocsin.storage.local.DataFolder;
import tocsin.storage.read.RecordedSeriesOverlay;
import tocsin.storage.read.RemoteReadSource;
import tocsin.storage.remote.QuerySettings;
import tocsin.storage.remote.QuerySettings.PartialAnswers;
import tocsin.storage.remote.RemoteExpressions;
import tocsin.storage.replication.CoverageWarnings;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;

/// Opens the storages in `tocsin.yml` and routes rules and API queries to them. A reload reopens
/// only those that changed.
public final class StoragesPart {
    private static final Logger LOG = LoggerFactory.getLogger(StoragesPart.class);
    private static final Network.Limits LIMITS =
            new Network.Limits(Duration.ofSeconds(10), Duration.ofMinutes(5), 256 << 20);

    private final StorePart store;
    private final SeriesSource localForApi;
    private final Supplier<TocsinFile.Read> own;
    private final String externalUrl;
    private final QueryPart queries;
    private final Engine engine;
    private final Network network;
    private final OutgoingResults outgoing;
    private final RoutedStorages rules = new RoutedStorages();
    private final Served local;
    private final ConsoleQueries console = new ConsoleQueries();

    /// Serialises reloads.
    private final ReentrantLock loading = new ReentrantLock();

    private final Map<String, Open> open = new LinkedHashMap<>();
    private volatile SeriesSource source;
    private volatile Optional<Forwarding.Target> forwarding = Optional.empty();

    private record Open(Storage as, Side side, Served served) {}

    /// The read side of a storage.
    ///
    /// @param served builds the interfaces for rules, given their sink
    /// @param source present if queries are evaluated locally
    /// @param target present if they are evaluated remotely
    private record Side(
            Function<SampleSink, Served> served,
            Optional<SeriesSource> source,
            Optional<Forwarding.Target> target) {}

    private StoragesPart(
            Options options,
            Supplier<TocsinFile.Read> own,
            String externalUrl,
            StorePart store,
            SampleCoverage coverage,
            Lifecycle lifecycle,
            PrometheusRegistry registry) {
        this.store = store;
        this.own = own;
        this.externalUrl = externalUrl;
        this.queries = QueryPart.of(options, own, store.memory());
        this.localForApi = new CoverageWarnings(store.store(), coverage);
        this.source = localForApi;
        this.engine = queries.engine(new ReadByApi(), registry);
        this.network = lifecycle.opened("storages' network", Networks.open(LIMITS));
        this.outgoing =
                new OutgoingResults(
                        options.storage().path().resolve("remote-write"),
                        this::external,
                        lifecycle,
                        registry);
        this.local = embedded(engine.over(store.store(), queries.ruleLimits()));
    }

    /// Delegates to the storage that the API currently reads.
    private final class ReadByApi implements PartitionedSource {
        @Override
        public SeriesSource partOf(Scope scope) {
            return ScopedSource.of(source, scope);
        }

        @Override
        public boolean hasScopeLabel() {
            return !(source instanceof PartitionedSource parts) || parts.hasScopeLabel();
        }

        @Override
        public Selector prepare(List<Matcher> matchers) {
            return source.prepare(matchers);
        }

        @Override
        public Optional<Set<String>> names(long fromExclusive, long toInclusive)
                throws SourceException {
            return source.names(fromExclusive, toInclusive);
        }

        @Override
        public Optional<Set<String>> values(String name, long fromExclusive, long toInclusive)
                throws SourceException {
            return source.values(name, fromExclusive, toInclusive);
        }
    }

    /// Opens all storages.
    ///
    /// @param own the current `tocsin.yml`
    /// @throws StartException if one cannot be opened
    public static StoragesPart open(
            Options options,
            Supplier<TocsinFile.Read> own,
            String externalUrl,
            StorePart store,
            SampleCoverage coverage,
            Lifecycle lifecycle,
            PrometheusRegistry registry)
            throws StartException {
        var part =
                new StoragesPart(options, own, externalUrl, store, coverage, lifecycle, registry);
        part.use(own.get().storages());
        return part;
    }

    private Labels external() {
        return own.get().externalLabels();
    }

    /// Applies a new configuration.
    ///
    /// @throws StartException if a storage cannot be opened; nothing is changed
    public void use(Storages storages) throws StartException {
        loading.lock();
        try {
            Map<String, Side> fresh = new LinkedHashMap<>();
            for (Storage each : storages.all()) {
                Open known = open.get(each.name());
                if (known == null || !known.as().equals(each)) {
                    fresh.put(each.name(), side(each));
                }
            }
            for (Storage each : storages.all()) {
                Side side = fresh.get(each.name());
                if (side != null) {
                    open.put(each.name(), new Open(each, side, side.served().apply(sink(each))));
                    LOG.atInfo().addKeyValue("storage", each.name()).log("Storage opened");
                }
            }
            open.values().removeIf(known -> !storages.all().contains(known.as()));
            route(storages);
        } finally {
            loading.unlock();
        }
    }

    private void route(Storages storages) {
        Map<String, Served> served = new LinkedHashMap<>();
        served.put(Storages.LOCAL, local);
        open.forEach((name, each) -> served.put(name, each.served()));
        rules.use(storages, served);
        Optional<Side> asked = Optional.ofNullable(open.get(storages.api())).map(Open::side);
        source = asked.flatMap(Side::source).orElse(localForApi);
        forwarding = asked.flatMap(Side::target);
        routeConsole(storages);
    }

    private void routeConsole(Storages storages) {
        Map<String, ConfinableQueries> byName = new LinkedHashMap<>();
        byName.put(Storages.LOCAL, new EngineQueries(engine.over(localForApi)));
        open.forEach((name, each) -> {
            each.side()
                    .source()
                    .ifPresent(from -> byName.put(name, new EngineQueries(engine.over(from))));
            each.side().target().ifPresent(target -> byName.put(name, new RemoteQueries(target)));
        });
        if (forwarding.isEmpty()) {
            // Queries of the default storage share the API's concurrency limit.
            byName.put(storages.api(), new EngineQueries(engine));
        }
        console.use(storages, byName);
    }

    /// Rules have their own concurrency and memory limits, so that ad-hoc queries cannot delay
    /// them.
    private Served served(Engine apart, SampleSink sink) {
        return new Served(new PromqlExpressions(apart), sink, templates(apart));
    }

    private Served embedded(Engine apart) {
        return new Served(
                new EmbeddedStoreExpressions(
                        apart,
                        () ->
                                own.get()
                                        .evaluation()
                                        .operation()
                                        .lateDataTolerance()
                                        .orElse(apart.lookback())),
                store.own(),
                templates(apart));
    }

    private RuleTemplates templates(Engine apart) {
        return new RuleTemplates(TemplateQueries.of(apart), externalUrl, this::external);
    }

    private SampleSink sink(Storage storage) throws StartException {
        return storage.write().isPresent()
                ? outgoing.to(
                        storage,
                        storage.write().get(),
                        transport(storage.write().get().http(), MemoryUse.REQUESTS))
                : store.own();
    }

    private Side side(Storage storage) throws StartException {
        if (storage.write().isPresent()) {
            var _ = transport(storage.write().get().http(), MemoryUse.REQUESTS);
        }
        return switch (storage.source()) {
            case Source.Query query -> pushed(query, storage.multiTenant());
            case Source.Read read ->
                    evaluated(
                            remoteRead(storage, read, MemoryUse.RULE_EVALUATION),
                            remoteRead(storage, read, MemoryUse.QUERIES));
            case Source.Folder(Path folder) -> {
                SeriesSource opened = withRecordedSeries(storage, folder(folder), store.store());
                yield evaluated(opened, opened);
            }
        };
    }

    private static SeriesSource folder(Path folder) throws StartException {
        try {
            return DataFolder.open(folder);
        } catch (IOException e) {
            throw new StartException("cannot read the data folder " + folder + ": " + e, e);
        }
    }

    private SeriesSource remoteRead(Storage storage, Source.Read read, MemoryUse use)
            throws StartException {
        var settings =
                new RemoteReadSource.Settings(
                        read.urls(), read.timeout(), read.chunks(), read.sampleLimit());
        SenderTransport transport = transport(read.http(), use);
        InstantSource clock = InstantSource.system();
        var all = new RemoteReadSource(settings, transport, clock);
        Function<Scope, SeriesSource> parts =
                storage.multiTenant()
                        ? scope ->
                                withRecordedSeries(
                                        storage,
                                        new RemoteReadSource(
                                                settings, transport.forTenants(scope), clock),
                                        UnlabelledSource.of(store.store(), scope))
                        : scope ->
                                withRecordedSeries(
                                        storage,
                                        all.confinedTo(scope),
                                        ScopedSource.of(store.store(), scope));
        return new PartitionedStorage(
                withRecordedSeries(storage, all, store.store()), parts, !storage.multiTenant());
    }

    private SenderTransport transport(HttpSettings http, MemoryUse use) throws StartException {
        try {
            return new SenderTransport(new HttpSender(http, network, store.memory().pool(use)));
        } catch (IllegalArgumentException e) {
            throw new StartException("storages: " + e.getMessage(), e);
        }
    }

    private Side evaluated(SeriesSource forRules, SeriesSource forApi) {
        return new Side(
                sink -> served(engine.over(forRules, queries.ruleLimits()), sink),
                Optional.of(forApi),
                Optional.empty());
    }

    private SeriesSource withRecordedSeries(
            Storage storage, SeriesSource external, SeriesSource recorded) {
        return storage.write().isPresent()
                ? external
                : new RecordedSeriesOverlay(
                        external, recorded, () -> rules.recordedNames(storage.name()));
    }

    private Side pushed(Source.Query query, boolean multiTenant) throws StartException {
        SenderTransport transport = transport(query.http(), MemoryUse.QUERIES);
        var settings =
                new QuerySettings(
                        query.urls(),
                        query.timeout(),
                        query.acceptsPartial() ? PartialAnswers.ACCEPT : PartialAnswers.FAIL);
        var remote =
                new RemoteExpressions(
                        settings,
                        transport(query.http(), MemoryUse.RULE_EVALUATION),
                        queries.language(),
                        store.memory().pool(MemoryUse.RULE_EVALUATION));
        Expressions expressions = multiTenant ? remote.withTenants() : remote;
        var target =
                new Forwarding.Target(
                        query.urls(),
                        query.timeout(),
                        (method, at, headers, body) ->
                                transport.ask(
                                        new HttpSender.Request(
                                                method, at, body, headers, query.timeout())),
                        multiTenant,
                        queries.language());
        var templates =
                new RuleTemplates(TemplateQueries.of(expressions), externalUrl, this::external);
        return new Side(
                sink -> new Served(expressions, sink, templates),
                Optional.empty(),
                Optional.of(target));
    }

    /// The components that rules use.
    public RoutedStorages rules() {
        return rules;
    }

    /// The current storages, for one replay.
    ReplayStorages forReplay() {
        loading.lock();
        try {
            Map<String, SeriesSource> onDisk = new LinkedHashMap<>();
            open.forEach(
                    (name, each) -> each.side().source().ifPresent(from -> onDisk.put(name, from)));
            return new ReplayStorages(
                    own.get().storages(),
                    name -> onDisk.getOrDefault(name, store.store()),
                    network,
                    store.memory().pool(MemoryUse.QUERIES));
        } finally {
            loading.unlock();
        }
    }

    /// The query settings.
    public QueryPart queries() {
        return queries;
    }

    /// The engine for the API and the web UI.
    public Engine engine() {
        return engine;
    }

    /// The series that the API reads.
    public SeriesSource source() {
        return engine.source();
    }

    /// Proxies API requests while the API reads a query storage.
    public Forwarding forwarding() {
        return new Forwarding(() -> forwarding);
    }

    /// Runs the web UI's queries.
    public ConsoleQueries consoleQueries() {
        return console;
    }
}
