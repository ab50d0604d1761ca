package tocsin.server.wiring;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

import org.jspecify.annotations.Nullable;

import tocsin.config.Storages;
import tocsin.durable.DiskThread;
import tocsin.durable.DurableLog;
import tocsin.labels.Labels;
import tocsin.loop.LoopThread;
import tocsin.rules.SampleSink;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.lifecycle.StartException;
import tocsin.server.storages.SenderTransport;
import tocsin.storage.remote.RemoteWriteMetrics;
import tocsin.storage.remote.RemoteWriteSettings;
import tocsin.storage.remote.RemoteWriteSink;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/// The remote write queues, by storage name. A queue stays open across reloads: it follows a
/// changed URL, and keeps the old one if its storage is removed. One thread at a time.
final class OutgoingResults {
    private static final int LOOP_LIMIT = 100_000;

    private final Path folder;
    private final Supplier<Labels> external;

    /// Keeps the shutdown order for queues that a reload opens.
    private final Lifecycle lifecycle = new Lifecycle();

    private final PrometheusRegistry registry;
    private final Map<String, RemoteWriteSink> sinks = new HashMap<>();
    private @Nullable Shared shared;

    /// Created with the first queue.
    private record Shared(
            LoopThread loop, ExecutorService io, DiskThread disk, RemoteWriteMetrics metrics) {}

    OutgoingResults(
            Path folder,
            Supplier<Labels> external,
            Lifecycle lifecycle,
            PrometheusRegistry registry) {
        this.folder = folder;
        this.external = external;
        lifecycle.opened("remote write", this.lifecycle);
        this.registry = registry;
    }

    /// Opens a storage's queue, or updates its settings.
    SampleSink to(String name, Storages.Write write, SenderTransport transport)
            throws StartException {
        var settings =
                new RemoteWriteSettings(
                        name,
                        write.url(),
                        external,
                        write.timeout(),
                        write.samplesPerSend(),
                        write.shards().min(),
                        write.shards().max(),
                        write.mostPending());

        RemoteWriteSink known = sinks.get(name);
        if (known == null) {
            known = open(settings, transport);
            sinks.put(name, known);
        } else {
            known.use(settings, transport);
        }
        return known;
    }

    private RemoteWriteSink open(RemoteWriteSettings settings, SenderTransport transport)
            throws StartException {
        Shared with = shared();
        Path own = folder.resolve(settings.name());
        try {
            return lifecycle.opened(
                    "remote write to " + settings.name(),
                    RemoteWriteSink.start(
                            settings,
                            DurableLog.open(own, with.disk()),
                            with.loop(),
                            with.io(),
                            transport,
                            with.metrics()));
        } catch (IOException e) {
            throw new StartException("cannot open the queue in " + own + ": " + e, e);
        }
    }

    private Shared shared() {
        Shared there = shared;
        if (there == null) {
            DiskThread disk = lifecycle.opened("remote write disk", new DiskThread("remote-write"));
            LoopThread loop =
                    lifecycle.opened(
                            "remote write loop", new LoopThread("remote-write", LOOP_LIMIT));
            ExecutorService io =
                    lifecycle.opened(
                            "remote write io",
                            Executors.newThreadPerTaskExecutor(
                                    Thread.ofVirtual().name("remote-write-", 0).factory()));
            there = new Shared(loop, io, disk, new RemoteWriteMetrics(registry));
            shared = there;
        }
        return there;
    }
}
