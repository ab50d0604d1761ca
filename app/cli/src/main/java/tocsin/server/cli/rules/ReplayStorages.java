package tocsin.server.cli.rules;

import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import tocsin.config.settings.ShadowRules;
import tocsin.config.settings.Storages;
import tocsin.config.settings.Storages.Source;
import tocsin.config.storages.PlainRules;
import tocsin.http.HttpSender;
import tocsin.http.Network;
import tocsin.labels.Scope;
import tocsin.memory.MemoryPool;
import tocsin.promql.WithoutOwnSeries;
import tocsin.promql.parse.ParserOptions;
import tocsin.promql.source.SeriesSource;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.replay.OpaqueSource;
import tocsin.rules.replay.RemoteSource;
import tocsin.server.rulecheck.CheckTarget;
import tocsin.server.rulecheck.OpaqueTarget;
import tocsin.server.shadow.rules.PrometheusRules;
import tocsin.server.shadow.rules.ServerClient;
import tocsin.storage.read.RemoteReadSource;
import tocsin.storage.remote.QuerySettings;
import tocsin.storage.remote.QuerySettings.PartialAnswers;
import tocsin.storage.remote.RemoteExpressions;
import tocsin.storage.remote.Transport;

/// Opens the storages that the groups of one replay or check read, for the command and for the
/// server.
///
/// @param onDisk gives the embedded store or a `folder` storage by its name
/// @param prometheus the server of `--prometheus.url`
/// @param memory limits the responses
/// @param onUnauthorized runs when a storage responds with 401
public record ReplayStorages(
    Storages storages,
    Function<String, SeriesSource> onDisk,
    Optional<Source.Query> prometheus,
    Network network,
    ParserOptions syntax,
    MemoryPool memory,
    Runnable onUnauthorized) {
  /// The storage of each of `groups`.
  ///
  /// @throws IllegalArgumentException if an `http_config` is unusable
  public Function<RuleGroupSpec, SeriesSource> open(List<RuleGroupSpec> groups) {
    Map<Key, SeriesSource> opened = new HashMap<>();
    // A replay asks at each evaluation, and finding a key may parse the group.
    var known = new IdentityHashMap<RuleGroupSpec, SeriesSource>();
    groups.forEach(group -> known.put(group, opened.computeIfAbsent(keyOf(group), this::open)));
    return group -> Objects.requireNonNullElseGet(known.get(group), () -> opened.get(keyOf(group)));
  }

  /// The rules of that Prometheus.
  public PrometheusRules prometheusRules() throws IOException {
    Source.Query query = prometheus.orElseThrow();
    return new ServerClient(
            new ShadowRules.Server(query.urls(), List.of(), query.timeout(), query.http()),
            new HttpSender(query.http(), network, memory))
        .rules();
  }

  /// Its samples.
  public SeriesSource prometheusSamples() {
    return server(prometheus.orElseThrow(), network, syntax, memory, onUnauthorized).history();
  }

  /// @param tenant present for a team's part of a multi-tenant storage
  /// @param opaque present for a group that only the storage can evaluate
  private record Key(String storage, Optional<Scope> tenant, Optional<RuleGroupSpec> opaque) {}

  /// Evaluates the expressions of a group once each, if only its storage can do that.
  ///
  /// @throws IllegalArgumentException if an `http_config` is unusable
  public Optional<CheckTarget> opaqueTarget(RuleGroupSpec group, Instant at) {
    Key key = keyOf(group);
    return key.opaque().isPresent() && open(key) instanceof OpaqueSource source
        ? Optional.of(new OpaqueTarget(source.expressions(), at))
        : Optional.empty();
  }

  private Key keyOf(RuleGroupSpec group) {
    String name = storages.of(group);
    boolean multiTenant = storages.named(name).filter(Storages.Storage::multiTenant).isPresent();
    boolean plain =
        group.rules().stream().allMatch(rule -> PlainRules.isPlain(storages, group, rule));
    return new Key(
        name,
        multiTenant ? group.scope() : Optional.empty(),
        plain ? Optional.empty() : Optional.of(group));
  }

  private SeriesSource open(Key key) {
    String name = key.storage();
    return storages
        .named(name)
        .map(storage ->
            switch (storage.source()) {
              case Source.Query query -> query(query, key);
              case Source.Read read -> read(read, key.tenant());
              case Source.Folder _ -> onDisk.apply(name);
            })
        .orElseGet(() -> new WithoutOwnSeries(onDisk.apply(name)));
  }

  static RemoteExpressions server(
      Source.Query query,
      Network network,
      ParserOptions syntax,
      MemoryPool memory,
      Runnable onUnauthorized) {
    var settings =
        new QuerySettings(
            query.urls(),
            query.timeout(),
            query.acceptsPartial() ? PartialAnswers.ACCEPT : PartialAnswers.FAIL);
    return new RemoteExpressions(
        settings,
        new ReplayTransport(new HttpSender(query.http(), network, memory), onUnauthorized),
        syntax,
        memory);
  }

  private SeriesSource query(Source.Query query, Key key) {
    RemoteExpressions server = server(query, network, syntax, memory, onUnauthorized);
    if (key.opaque().isPresent()) {
      return (key.tenant().isPresent() ? server.withTenants() : server)
          .in(query.language())
          .historyOfGroup(key.opaque().get());
    }
    return key.tenant().map(server::historyOfTenant).orElseGet(server::history);
  }

  private SeriesSource read(Source.Read read, Optional<Scope> tenant) {
    var settings =
        new RemoteReadSource.Settings(
            read.urls(), read.timeout(), read.chunks(), read.sampleLimit());
    Transport transport =
        new ReplayTransport(new HttpSender(read.http(), network, memory), onUnauthorized);
    return RemoteSource.of(
        new RemoteReadSource(
            settings, tenant.map(transport::forTenants).orElse(transport), InstantSource.system()),
        tenant.isPresent());
  }
}
