package tocsin.server.cli.rules;

import tocsin.config.Storages;
import tocsin.config.Storages.Source;
import tocsin.http.HttpSender;
import tocsin.http.HttpSettings;
import tocsin.http.Network;
import tocsin.labels.Scope;
import tocsin.memory.MemoryPool;
import tocsin.promql.parse.ParserOptions;
import tocsin.promql.source.SeriesSource;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.replay.internal.RemoteSource;
import tocsin.storage.read.RemoteReadSource;
import tocsin.storage.remote.QuerySettings;
import tocsin.storage.remote.QuerySettings.PartialAnswers;
import tocsin.storage.remote.RemoteExpressions;
import tocsin.storage.remote.Transport;

import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/// Opens the storages that the groups of one replay read, for the command and for the server.
///
/// @param onDisk gives the embedded store or a `folder` storage by its name
/// @param memory limits the responses
public record ReplayStorages(
        Storages storages,
        Function<String, SeriesSource> onDisk,
        Network network,
        MemoryPool memory) {
    /// The storage of each of `groups`.
    ///
    /// @throws IllegalArgumentException if an `http_config` is unusable
    public Function<RuleGroupSpec, SeriesSource> open(List<RuleGroupSpec> groups) {
        Map<Key, SeriesSource> opened = new HashMap<>();
        groups.forEach(group ->
                opened.computeIfAbsent(keyOf(group), key -> open(key.storage(), key.tenant())));
        return group -> Objects.requireNonNull(opened.get(keyOf(group)));
    }

    /// @param tenant present for a team's part of a multi-tenant storage
    private record Key(String storage, Optional<Scope> tenant) {}

    private Key keyOf(RuleGroupSpec group) {
        String name = storages.of(group);
        boolean multiTenant =
                storages.named(name).filter(Storages.Storage::multiTenant).isPresent();
        return new Key(name, multiTenant ? group.scope() : Optional.empty());
    }

    private SeriesSource open(String name, Optional<Scope> tenant) {
        return storages.named(name)
                .map(storage ->
                        switch (storage.source()) {
                            case Source.Query query -> query(query, tenant);
                            case Source.Read read -> read(read, tenant);
                            case Source.Folder _ -> onDisk.apply(name);
                        })
                .orElseGet(() -> onDisk.apply(name));
    }

    private SeriesSource query(Source.Query query, Optional<Scope> tenant) {
        var settings =
                new QuerySettings(
                        query.urls(),
                        query.timeout(),
                        query.acceptsPartial() ? PartialAnswers.ACCEPT : PartialAnswers.FAIL);
        var server =
                new RemoteExpressions(
                        settings, transport(query.http()), ParserOptions.SERVER, memory);
        return tenant.map(server::historyOfTenant).orElseGet(server::history);
    }

    private SeriesSource read(Source.Read read, Optional<Scope> tenant) {
        var settings =
                new RemoteReadSource.Settings(
                        read.urls(), read.timeout(), read.chunks(), read.sampleLimit());
        Transport transport = transport(read.http());
        return RemoteSource.of(
                new RemoteReadSource(
                        settings,
                        tenant.map(transport::forTenants).orElse(transport),
                        InstantSource.system()),
                tenant.isPresent());
    }

    private Transport transport(HttpSettings http) {
        return new ReplayTransport(new HttpSender(http, network, memory));
    }
}
