package tocsin.server.storages;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.Selector;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.config.rules.TemplateQueries;
import tocsin.config.settings.Settings;
import tocsin.config.settings.Storages;
import tocsin.config.settings.Storages.Source;
import tocsin.config.settings.Storages.Storage;
import tocsin.http.HttpSender;
import tocsin.http.HttpSettings;
import tocsin.http.Network;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryUse;
import tocsin.promql.AttributedSeries;
import tocsin.promql.HiddenLabels;
import tocsin.promql.PartitionedSource;
import tocsin.promql.ScopedSource;
import tocsin.promql.eval.Engine;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;
import tocsin.rules.Expressions;
import tocsin.rules.SampleSink;
import tocsin.rules.promql.PromqlExpressions;
import tocsin.server.cli.rules.ReplayStorages;
import tocsin.server.environment.Networks;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.member.Member;
import tocsin.server.member.environment.MemberSettings;
import tocsin.server.member.environment.StartException;
import tocsin.server.member.rules.IngestionDelays;
import tocsin.server.member.rules.RoutedStorages;
import tocsin.server.member.rules.RoutedStorages.Served;
import tocsin.server.member.samples.QueryPart;
import tocsin.server.member.samples.StorePart;
import tocsin.storage.local.DataFolder;
import tocsin.storage.read.RecordedSeriesOverlay;
import tocsin.storage.read.RemoteReadSource;
import tocsin.storage.remote.QuerySettings;
import tocsin.storage.remote.QuerySettings.PartialAnswers;
import tocsin.storage.remote.RemoteExpressions;
import tocsin.storage.replication.CoverageWarnings;

/// Opens the storages in `tocsin.yml` and routes API queries to them. A reload reopens only those
/// that changed.
public final class StoragesPart {
  private static final Logger LOG = LoggerFactory.getLogger(StoragesPart.class);
  private static final Network.Limits LIMITS =
      new Network.Limits(Duration.ofSeconds(10), Duration.ofMinutes(5), 256 << 20);
  private static final Duration PROMETHEUS_TIMEOUT = Duration.ofSeconds(30);

  private final StorePart store;
  private final SeriesSource localForApi;
  private final Supplier<Settings> own;
  private final MemoryBudget memory;
  private final QueryPart queries;
  private final Engine engine;
  private final Network network;
  private final OutgoingResults outgoing;
  private final RoutedStorages rules;
  private final IngestionDelays delays;
  private final Optional<Source.Query> prometheusQuery;
  private final Optional<RemoteQueries> prometheus;

  private final ConsoleQueries console;

  /// Serialises reloads.
  private final ReentrantLock loading = new ReentrantLock();

  private final Map<String, Open> open = new LinkedHashMap<>();
  private volatile SeriesSource source;
  private volatile Optional<Forwarding.Target> forwarding = Optional.empty();

  private record Open(Storage as, Side side, Served served, Optional<ScraperProbe> probe) {}

  /// The read side of a storage.
  ///
  /// @param served builds the interfaces for rules, given their sink
  /// @param source present if queries are evaluated locally
  /// @param target present if they are evaluated remotely
  private record Side(
      Function<SampleSink, Served> served,
      Optional<SeriesSource> source,
      Optional<Forwarding.Target> target) {}

  /// Opens nothing until [#use] is called.
  ///
  /// @param prometheusUrls those of `--prometheus.url`, which only the console, messages,
  ///   explanations and replays read
  /// @param lifecycle must be closed after the member, whose last results are still to be sent
  public StoragesPart(
      Member member,
      MemberSettings settings,
      List<URI> prometheusUrls,
      MemoryBudget memory,
      Lifecycle lifecycle,
      PrometheusRegistry registry)
      throws StartException {
    this.store = member.store();
    this.console = new ConsoleQueries(member.rules());
    this.own = member.config()::settings;
    this.memory = memory;
    this.queries = member.queries();
    this.rules = member.rules().storages();
    this.delays = member.rules().delays();
    this.localForApi =
        new AttributedSeries(
            new CoverageWarnings(store.store(), member.ingestion()), store.sources());
    this.source = localForApi;
    this.engine = queries.forApi(new ReadByApi());
    this.network = lifecycle.opened("storages' network", Networks.open(LIMITS));
    this.outgoing =
        new OutgoingResults(
            settings.directory().resolve("remote-write"),
            () -> own.get().externalLabels(),
            lifecycle,
            registry);
    var query = new Source.Query(prometheusUrls, PROMETHEUS_TIMEOUT, false, HttpSettings.DEFAULT);
    this.prometheusQuery = prometheusUrls.isEmpty() ? Optional.empty() : Optional.of(query);
    this.prometheus =
        prometheusUrls.isEmpty()
            ? Optional.empty()
            : Optional.of(new RemoteQueries(target(query, false)));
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

  /// Applies a new configuration, and returns the storages for rules, by name.
  ///
  /// @throws StartException if a storage cannot be opened; nothing is changed
  public Map<String, Served> use(Storages storages) throws StartException {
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
          open.put(each.name(), new Open(each, side, side.served().apply(sink(each)), probe(each)));
          LOG.atInfo().addKeyValue("storage", each.name()).log("Storage opened");
        }
      }
      open.values().removeIf(known -> !storages.all().contains(known.as()));
      route(storages);
      var servers = new LinkedHashMap<String, IngestionDelays.Server>();
      open.forEach((name, each) -> each.probe().ifPresent(probe -> servers.put(name, probe)));
      delays.use(servers);
      var served = new LinkedHashMap<String, Served>();
      open.forEach((name, each) -> served.put(name, each.served()));
      return served;
    } finally {
      loading.unlock();
    }
  }

  /// Empty for a folder. Prometheus has no tenants, so a multi-tenant storage is not asked.
  private Optional<ScraperProbe> probe(Storage storage) throws StartException {
    return switch (storage.source()) {
      case Source.Query query -> probe(storage, query.urls(), query.http());
      case Source.Read read -> probe(storage, ScraperProbe.serversOfRead(read.urls()), read.http());
      case Source.Folder _ -> Optional.empty();
    };
  }

  private Optional<ScraperProbe> probe(Storage storage, List<URI> servers, HttpSettings http)
      throws StartException {
    return Optional.of(
        new ScraperProbe(
            storage.multiTenant() ? List.of() : servers, transport(http, MemoryUse.QUERIES)));
  }

  private void route(Storages storages) {

    Optional<Side> asked = Optional.ofNullable(open.get(storages.api())).map(Open::side);
    source = asked.flatMap(Side::source).orElse(localForApi);
    forwarding = asked.flatMap(Side::target);
    routeConsole(storages);
  }

  private void routeConsole(Storages storages) {
    Map<String, ConfinableQueries> byName = new LinkedHashMap<>();
    byName.put(
        Storages.LOCAL,
        new EngineQueries(engine.over(localForApi).ignoring(rules.constantLabels())));
    open.forEach((name, each) -> {
      each.side()
          .source()
          .ifPresent(from -> byName.put(name, new EngineQueries(engine.over(from))));
      each.side().target().ifPresent(target -> byName.put(name, new RemoteQueries(target)));
    });
    if (forwarding.isEmpty()) {
      // Queries of the default storage share the API's concurrency limit.
      boolean local = storages.api().equals(Storages.LOCAL);
      byName.put(
          storages.api(),
          new EngineQueries(local ? engine.ignoring(rules.constantLabels()) : engine));
    }
    prometheus.ifPresent(found -> byName.put(ConsoleQueries.PROMETHEUS, found));
    console.use(storages, byName);
  }

  private Served served(Engine apart, SampleSink sink) {
    return new Served(
        new PromqlExpressions(apart), sink, rules.templatesOver(TemplateQueries.of(apart)));
  }

  private SampleSink sink(Storage storage) throws StartException {
    return storage.write().isPresent()
        ? outgoing.to(
            storage,
            storage.write().get(),
            transport(storage.write().get().http(), MemoryUse.REQUESTS))
        : storage.language().readsLogs() ? store.replicated() : store.own();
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
    InstantSource clock = store.loop()::now;
    var all = new RemoteReadSource(settings, transport, clock);
    Function<Scope, SeriesSource> parts =
        storage.multiTenant()
            ? scope ->
                withRecordedSeries(
                    storage,
                    new RemoteReadSource(settings, transport.forTenants(scope), clock),
                    recordedOfTenant(scope))
            : scope ->
                withRecordedSeries(
                    storage, all.confinedTo(scope), ScopedSource.of(store.store(), scope));
    return new PartitionedStorage(
        withRecordedSeries(storage, all, store.store()), parts, !storage.multiTenant());
  }

  /// A tenant's series in the embedded store lack its label, so that they join with those in a
  /// multi-tenant storage. Those of several tenants keep it.
  private SeriesSource recordedOfTenant(Scope scope) {
    SeriesSource series = ScopedSource.of(store.store(), scope);
    return scope.onlyValue().isPresent()
        ? new HiddenLabels(series, List.of(scope.label()))
        : series;
  }

  private SenderTransport transport(HttpSettings http, MemoryUse use) throws StartException {
    try {
      return new SenderTransport(new HttpSender(http, network, memory.pool(use)));
    } catch (IllegalArgumentException e) {
      throw new StartException("storages: " + e.getMessage(), e);
    }
  }

  private Side evaluated(SeriesSource forRules, SeriesSource forApi) {
    return new Side(
        sink -> served(queries.forRules(forRules), sink), Optional.of(forApi), Optional.empty());
  }

  private SeriesSource withRecordedSeries(
      Storage storage, SeriesSource external, SeriesSource recorded) {
    return storage.write().isPresent()
        ? external
        : new RecordedSeriesOverlay(external, recorded, () -> rules.recordedNames(storage.name()));
  }

  private Side pushed(Source.Query query, boolean multiTenant) throws StartException {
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
                memory.pool(MemoryUse.RULE_EVALUATION))
            .in(query.language());
    Expressions expressions = multiTenant ? remote.withTenants() : remote;
    Forwarding.Target target = target(query, multiTenant);
    var templates = rules.templatesOver(TemplateQueries.of(expressions));
    return new Side(
        sink -> new Served(expressions, sink, templates),
        Optional.empty(),
        query.language().readsLogs() ? Optional.empty() : Optional.of(target));
  }

  private Forwarding.Target target(Source.Query query, boolean multiTenant) throws StartException {
    SenderTransport transport = transport(query.http(), MemoryUse.QUERIES);
    return new Forwarding.Target(
        query.urls(),
        query.timeout(),
        (method, at, headers, body) ->
            transport.ask(new HttpSender.Request(method, at, body, headers, query.timeout())),
        multiTenant,
        queries.language());
  }

  /// The current storages, for one replay.
  public ReplayStorages forReplay() {
    loading.lock();
    try {
      Map<String, SeriesSource> onDisk = new LinkedHashMap<>();
      open.forEach((name, each) -> each.side().source().ifPresent(from -> onDisk.put(name, from)));
      return new ReplayStorages(
          own.get().storages(),
          name -> onDisk.getOrDefault(name, store.store()),
          prometheusQuery,
          network,
          queries.language(),
          memory.pool(MemoryUse.QUERIES),
          () -> {});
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
