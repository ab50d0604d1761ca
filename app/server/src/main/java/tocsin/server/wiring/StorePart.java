package tocsin.server.wiring;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

import tocsin.durable.NewerFormatException;
import tocsin.labels.Labels;
import tocsin.loop.LoopThread;
import tocsin.memory.MemoryBudget;
import tocsin.promql.internal.ScopedSource;
import tocsin.promql.source.SourceException;
import tocsin.rules.SampleSink;
import tocsin.server.api.prometheus.ExemplarSource;
import tocsin.server.api.prometheus.Federation;
import tocsin.server.api.prometheus.ListedSeries;
import tocsin.server.api.prometheus.MetadataSource;
import tocsin.server.api.prometheus.RemoteRead;
import tocsin.server.flags.Options;
import tocsin.server.http.RequestScope;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.lifecycle.StartException;
import tocsin.server.metrics.SelfScrape;
import tocsin.storage.block.BlockMeta;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.head.Exemplars;
import tocsin.storage.ingest.Metadata;
import tocsin.storage.local.Housekeeping;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.StoreSettings;
import tocsin.storage.match.ValueTest;
import tocsin.storage.read.ReadRefusedException;
import tocsin.storage.read.RemoteReadServer;
import tocsin.storage.read.internal.Exposition;
import tocsin.storage.read.internal.FederatedSample;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/// The embedded store, and the loop that schedules its maintenance.
public final class StorePart {

    private static final int LOOP_LIMIT = 1_000;

    private final Path dataDirectory;
    private final LocalStore store;
    private final LoopThread loop;
    private final Executor io;
    private final Metadata metadata;
    private final MemoryBudget memory;

    private StorePart(
            Path dataDirectory,
            LocalStore store,
            LoopThread loop,
            Executor io,
            MemoryBudget memory) {
        this.memory = memory;
        this.metadata = new Metadata(memory);
        this.store = store;
        this.dataDirectory = dataDirectory;
        this.loop = loop;
        this.io = io;
    }

    /// Opens the store and replays its WAL.
    public static StorePart open(
            Options options,
            DataDirectory home,
            MemoryBudget memory,
            Lifecycle lifecycle,
            PrometheusRegistry registry)
            throws StartException {
        var folder = home.folder().resolve("samples");
        Options.Samples samples = options.storage().samples();
        StoreSettings settings =
                StoreSettings.of(folder)
                        .withRetention(samples.retention(), samples.bytes())
                        .withLateWindow(samples.lateWindow())
                        .withExemplars(samples.exemplars());
        LocalStore store;
        try {
            store =
                    lifecycle.opened(
                            "store",
                            LocalStore.openChecked(settings, registry, new SecureRandom(), memory));
        } catch (NewerFormatException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new StartException("cannot open the store in " + folder + ": " + e, e);
        }
        LoopThread loop = lifecycle.opened("store loop", new LoopThread("store", LOOP_LIMIT));
        ExecutorService io =
                lifecycle.opened(
                        "store io",
                        Executors.newThreadPerTaskExecutor(
                                Thread.ofVirtual().name("store-", 0).factory()));
        lifecycle.opened("housekeeping", Housekeeping.start(store, loop, io));
        return new StorePart(home.folder(), store, loop, io, memory);
    }

    MemoryBudget memory() {
        return memory;
    }

    Executor io() {
        return io;
    }

    Metadata metricMetadata() {
        return metadata;
    }

    /// Creates the self-scrape, which starts when its interval is set.
    public SelfScraping scraping(SelfScrape metrics) {
        return new SelfScraping(loop, io, store.ownMetrics(loop::now), metrics);
    }

    /// The store, as source and as sink.
    public LocalStore store() {
        return store;
    }

    /// The sink for rule results and the self-scrape.
    public SampleSink own() {
        return store.own(loop::now);
    }

    /// The remote read endpoint.
    ///
    /// @param external the labels to add to every series
    public RemoteRead remoteRead(Supplier<Labels> external) {
        var server =
                new RemoteReadServer(
                        store, external, RemoteReadServer.Limits.DEFAULT, ListedSeries.MEMORY);
        return message -> {
            try {
                return switch (RequestScope.current()
                        .map(server::confinedTo)
                        .orElse(server)
                        .read(message)) {
                    case RemoteReadServer.Answer.Samples(byte[] samples) ->
                            new RemoteRead.Outcome.Samples(samples);
                    case RemoteReadServer.Answer.Chunks chunks ->
                            new RemoteRead.Outcome.Chunks(chunks::writeTo);
                };
            } catch (CorruptDataException | ReadRefusedException e) {
                return new RemoteRead.Outcome.Refused(String.valueOf(e.getMessage()));
            } catch (SourceException e) {
                return new RemoteRead.Outcome.Failed(String.valueOf(e.getMessage()));
            }
        };
    }

    /// The federation endpoint.
    ///
    /// @param external the labels to add to every series
    /// @param lookback how old a series' newest sample may be
    Federation federation(Supplier<Labels> external, Duration lookback) {
        return (selectors, accepted) -> {
            long now = loop.now().toEpochMilli();
            List<FederatedSample> samples =
                    FederatedSample.select(
                            ScopedSource.of(store, RequestScope.current()),
                            selectors,
                            now - lookback.toMillis(),
                            now,
                            ListedSeries.MEMORY);
            Exposition format = Exposition.negotiate(accepted);
            return new Federation.Page(
                    format.contentType(), out -> format.write(samples, external.get(), out));
        };
    }

    List<Map<String, Object>> blocks() {
        return store.blocks().stream().map(StorePart::fields).toList();
    }

    private static Map<String, Object> fields(BlockMeta block) {
        BlockMeta.Stats stats = block.stats();
        return Map.of(
                "ulid", block.ulid(),
                "minTime", block.minTime(),
                "maxTime", block.maxTime(),
                "stats",
                        Map.of(
                                "numSamples",
                                stats.samples(),
                                "numSeries",
                                stats.series(),
                                "numChunks",
                                stats.chunks(),
                                "numTombstones",
                                stats.tombstones()),
                "compaction", Map.of("level", block.level(), "sources", block.sources()),
                "version", 1);
    }

    /// The metric metadata from senders.
    public MetadataSource metadata() {
        return () -> {
            var all = new LinkedHashMap<String, List<MetadataSource.Description>>();
            RequestScope.current()
                    .map(metadata::all)
                    .orElseGet(metadata::all)
                    .forEach((metric, descriptions) ->
                            all.put(
                                    metric,
                                    descriptions.stream()
                                            .map(each ->
                                                    new MetadataSource.Description(
                                                            each.type(), each.unit(), each.help()))
                                            .toList()));
            return all;
        };
    }

    /// The exemplars that are kept.
    public ExemplarSource exemplars() {
        return (selections, from, to) ->
                store
                        .exemplars()
                        .find(selections.stream().map(ValueTest::of).toList(), from, to)
                        .stream()
                        .filter(of ->
                                RequestScope.current()
                                        .map(scope -> scope.contains(of.series()))
                                        .orElse(true))
                        .map(StorePart::shown)
                        .toList();
    }

    private static ExemplarSource.OfSeries shown(Exemplars.OfSeries of) {
        return new ExemplarSource.OfSeries(
                of.series(),
                of.exemplars().stream()
                        .map(each ->
                                new ExemplarSource.Exemplar(
                                        each.labels(), each.value(), each.timestampMillis()))
                        .toList());
    }

    Path dataDirectory() {
        return dataDirectory;
    }
}
