package tocsin.server.cli.rules;

import tocsin.config.Storages;
import tocsin.config.Storages.Source;
import tocsin.http.HttpSender;
import tocsin.http.HttpSettings;
import tocsin.http.Network;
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
        Map<String, SeriesSource> byName = new HashMap<>();
        groups.forEach(group -> byName.computeIfAbsent(nameOf(group), this::open));
        return group -> Objects.requireNonNull(byName.get(nameOf(group)));
    }

    private String nameOf(RuleGroupSpec group) {
        return storages.of(group.file(), group.name());
    }

    private SeriesSource open(String name) {
        return storages.all().stream()
                .filter(storage -> storage.name().equals(name))
                .findFirst()
                .map(storage ->
                        switch (storage.source()) {
                            case Source.Query query -> query(query);
                            case Source.Read read -> read(read);
                            case Source.Folder _ -> onDisk.apply(name);
                        })
                .orElseGet(() -> onDisk.apply(name));
    }

    private SeriesSource query(Source.Query query) {
        var settings =
                new QuerySettings(
                        query.urls(),
                        query.timeout(),
                        query.acceptsPartial() ? PartialAnswers.ACCEPT : PartialAnswers.FAIL);
        return new RemoteExpressions(
                        settings, transport(query.http()), ParserOptions.SERVER, memory)
                .history();
    }

    private SeriesSource read(Source.Read read) {
        var settings =
                new RemoteReadSource.Settings(
                        read.urls(), read.timeout(), read.chunks(), read.sampleLimit());
        return RemoteSource.of(
                new RemoteReadSource(settings, transport(read.http()), InstantSource.system()));
    }

    private Transport transport(HttpSettings http) {
        return new ReplayTransport(new HttpSender(http, network, memory));
    }
}
