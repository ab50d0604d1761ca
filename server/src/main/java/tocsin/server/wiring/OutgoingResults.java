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

/// The queues of results on their way out, by the name of their storage. One that was opened stays:
/// when its storage changes, what waits goes to the new place, and when its storage is gone, to
/// where it was promised. Called by one thread at a time.
final class OutgoingResults {
    private static final int LOOP_LIMIT = 100_000;

    private final Path folder;
    private final Supplier<Labels> external;

    /// Its own, so that a queue of a later reload is closed where those of the start are.
    private final Lifecycle lifecycle = new Lifecycle();

    private final PrometheusRegistry registry;
    private final Map<String, RemoteWriteSink> sinks = new HashMap<>();
    private @Nullable Shared shared;

    /// What all queues share, made when there is one.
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

    /// The queue of a storage, which sends there from now on.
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
