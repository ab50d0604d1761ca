package tocsin.simulation;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;

import tocsin.cluster.PeerChannel;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryPool;
import tocsin.memory.MemoryUse;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;
import tocsin.rules.SampleSink.Sample;
import tocsin.storage.block.BlockFolders;
import tocsin.storage.head.SeriesLimits;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.StoreSettings;
import tocsin.storage.replication.ReplicationSettings;
import tocsin.storage.replication.SampleReplication;
import tocsin.testkit.SimLoop;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/// A process with a real sample store and its replication, from its start to its crash.
final class SampleMember {
    private static final String METRIC = "simulated";

    /// Short blocks and a small log, so that a few minutes reach every kind of copy.
    private static final Duration BLOCK_RANGE = Duration.ofMinutes(2);

    private static final int LOG_BYTES = 1 << 10;

    /// Most of the cost of a run is in the tasks that wake up at this interval.
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    private final Path folder;
    private final SimLoop loop;
    private final SimScheduler scheduler;
    private final PrometheusRegistry registry = new PrometheusRegistry();
    private final MemoryPool seriesMemory;
    private final LocalStore store;
    private final SampleReplication replication;
    private boolean crashed;

    /// A sample. Its value is its timestamp.
    record Point(String series, long timestamp) {}

    /// How a write ended.
    enum Result {
        FAILED,
        /// The member counted a write as unreplicated while this one ran.
        MAYBE_ONE_COPY,
        TWO_COPIES
    }

    SampleMember(
            String name, Path folder, SimLoop loop, PeerChannel channel, RandomGenerator random)
            throws IOException {
        this.folder = folder;
        this.loop = loop;
        scheduler = new SimScheduler(loop);
        var memory = new MemoryBudget(64 << 20, Map.of());
        seriesMemory = memory.pool(MemoryUse.SERIES);
        var storeSettings =
                new StoreSettings(
                        folder,
                        Duration.ofDays(1),
                        0,
                        BLOCK_RANGE,
                        Duration.ZERO,
                        false,
                        0,
                        SeriesLimits.DEFAULT);
        store = LocalStore.openChecked(storeSettings, registry, random, memory);
        var defaults = ReplicationSettings.withCopyRate(1 << 20);
        replication =
                SampleReplication.start(
                        store,
                        new SampleReplication.Peers(name, channel, channel, true),
                        new ReplicationSettings(
                                defaults.pollInterval(),
                                defaults.peerTimeout(),
                                RETRY_INTERVAL,
                                defaults.copyTimeout(),
                                LOG_BYTES,
                                defaults.copyBytesPerSecond()),
                        loop::now,
                        scheduler,
                        random,
                        registry);
        loop.after(SimChannels.DETECTION, () -> scheduler.execute(replication::membershipSettled));
    }

    /// Writes a sample as a client does. A crash may keep `done` from being called.
    void write(Point point, Consumer<Result> done) {
        var sample =
                new Sample(
                        Labels.of(Labels.METRIC_NAME, METRIC, "series", point.series()),
                        point.timestamp(),
                        (double) point.timestamp());
        scheduler.execute(() -> {
            double before = unreplicatedWrites();
            try {
                if (!store.append(List.of(sample)).isEmpty()) {
                    done.accept(Result.FAILED);
                } else {
                    done.accept(
                            unreplicatedWrites() > before
                                    ? Result.MAYBE_ONE_COPY
                                    : Result.TWO_COPIES);
                }
            } catch (UncheckedIOException e) {
                if (!crashed) {
                    throw e;
                }
            }
        });
    }

    private double unreplicatedWrites() {
        var counter = registry.scrape(name -> name.contains("unreplicated_writes")).get(0);
        return ((CounterSnapshot) counter).getDataPoints().getFirst().getValue();
    }

    /// The stored samples from a time on.
    Set<Point> points(long from) {
        var points = new HashSet<Point>();
        try (var selector = store.prepare(List.of(Matcher.equal(Labels.METRIC_NAME, METRIC)))) {
            for (var series : selector.select(from - 1, Long.MAX_VALUE).series()) {
                var samples = new SampleBuffer();
                series.read(from - 1, Long.MAX_VALUE, samples);
                for (int i = 0; i < samples.size(); i++) {
                    if ((long) samples.value(i) == samples.timestamp(i)) {
                        points.add(new Point(series.labels().get("series"), samples.timestamp(i)));
                    }
                }
            }
        } catch (SourceException e) {
            throw new IllegalStateException(e);
        }
        return points;
    }

    boolean isComplete() {
        return replication.status().isComplete() && replication.status().pendingBlocks() == 0;
    }

    void cutBlocks() throws IOException {
        store.maintain(loop.now());
    }

    /// Leaves no memory for new series for a while.
    void fillMemory(Duration span) {
        long bytes = 2 * seriesMemory.limit();
        seriesMemory.add("other", bytes);
        loop.after(span, () -> seriesMemory.add("other", -bytes));
    }

    /// Ends the process. Its directory keeps nothing of what an orderly shutdown would write.
    void crash() throws IOException {
        Path image = folder.resolveSibling("crashed");
        try (var files = Files.walk(folder)) {
            for (Path file : files.toList()) {
                Files.copy(file, image.resolve(folder.relativize(file)));
            }
        }
        stop();
        BlockFolders.remove(folder);
        Files.move(image, folder);
    }

    void stop() throws IOException {
        crashed = true;
        scheduler.close();
        replication.close();
        store.close();
    }
}
