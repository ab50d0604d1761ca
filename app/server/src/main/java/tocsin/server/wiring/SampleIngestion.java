package tocsin.server.wiring;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.cluster.PeerChannel;
import tocsin.config.TocsinFile;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.loop.LoopThread;
import tocsin.memory.MemoryUse;
import tocsin.mesh.wire.Lane;
import tocsin.metering.internal.RequestMemory;
import tocsin.rules.SampleCoverage;
import tocsin.server.api.prometheus.OtlpWrite;
import tocsin.server.api.prometheus.RemoteWrite;
import tocsin.server.api.prometheus.TsdbAdmin;
import tocsin.server.flags.Options;
import tocsin.server.http.RequestScope;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.lifecycle.StartException;
import tocsin.storage.ha.HaTracker;
import tocsin.storage.ingest.IngestMetrics;
import tocsin.storage.ingest.Metadata;
import tocsin.storage.ingest.RemoteWriteReceiver;
import tocsin.storage.ingest.WriteOutcome;
import tocsin.storage.local.LocalStore;
import tocsin.storage.otlp.OtlpMetrics;
import tocsin.storage.otlp.OtlpReceiver;
import tocsin.storage.replication.ReplicationSettings;
import tocsin.storage.replication.SampleReplication;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Everything that changes the embedded store on behalf of clients and peers: remote write, OTLP,
/// deletions, HA deduplication and replication.
final class SampleIngestion implements SampleCoverage {
    private static final Logger LOG = LoggerFactory.getLogger(SampleIngestion.class);
    private static final int LOOP_LIMIT = 100_000;
    private static final String ZEROS_AT_STARTS = "created-timestamp-zero-ingestion";
    private final LocalStore store;
    private final Metadata metadata;
    private final HaTracker pairs;
    private final SampleRejections rejections;
    private final RemoteWriteReceiver receiver;
    private final Optional<SampleReplication> replication;
    private volatile boolean settled;

    SampleIngestion(
            Options options,
            StorePart part,
            MeshPart mesh,
            Lifecycle lifecycle,
            PrometheusRegistry registry)
            throws StartException {
        store = part.store();
        metadata = part.metricMetadata();
        rejections = new SampleRejections(store, options.replication().pairs().replicaLabel());
        LoopThread loop =
                lifecycle.opened("HA tracker loop", new LoopThread("ha-tracker", LOOP_LIMIT));
        pairs =
                loop.ask(() ->
                                new HaTracker(
                                        options.replication().pairs(),
                                        mesh.replication(),
                                        loop,
                                        markers ->
                                                part.io()
                                                        .execute(
                                                                () -> part.store().append(markers)),
                                        registry))
                        .join();
        var plain =
                new RemoteWriteReceiver(
                                store,
                                InstantSource.system(),
                                new IngestMetrics(registry),
                                metadata)
                        .withHaTracker(pairs)
                        .withListener(rejections);
        receiver =
                options.query().features().contains(ZEROS_AT_STARTS)
                        ? plain.withZerosAtStarts()
                        : plain;
        replication = replicate(options, store, mesh, registry);
        replication.ifPresent(started -> lifecycle.opened("sample replication", started));
        if (options.cluster().peers().isEmpty()) {
            membershipSettled();
        }
    }

    private static Optional<SampleReplication> replicate(
            Options options, LocalStore store, MeshPart mesh, PrometheusRegistry registry)
            throws StartException {
        Optional<PeerChannel> streams = mesh.channel(SampleReplication.CAPABILITY, Lane.SAMPLES);
        if (!options.replication().enabled() || streams.isEmpty()) {
            return Optional.empty();
        }
        var peers =
                new SampleReplication.Peers(
                        mesh.view().name(),
                        streams.get(),
                        mesh.channel(SampleReplication.CAPABILITY, Lane.BULK).orElseThrow(),
                        !options.cluster().peers().isEmpty());
        try {
            return Optional.of(
                    SampleReplication.start(
                            store,
                            peers,
                            ReplicationSettings.withCopyRate(options.replication().catchUpRate()),
                            InstantSource.system(),
                            new SecureRandom(),
                            registry));
        } catch (IOException e) {
            throw new StartException("cannot start sample replication: " + e.getMessage(), e);
        }
    }

    SampleRejections rejections() {
        return rejections;
    }

    void membershipSettled() {
        settled = true;
        replication.ifPresent(SampleReplication::membershipSettled);
    }

    @Override
    public long completeSince() {
        return replication.isPresent() ? replication.get().completeSince() : ALL;
    }

    RemoteWrite remoteWrite() {
        return (protocol, message) -> {
            RemoteWriteReceiver own = receiver;
            Optional<Scope> sender = RequestScope.current();
            if (sender.isPresent()) {
                // It copies the request.
                RequestMemory.charge(message.length);
                own = receiver.confinedTo(sender.get());
            }
            return outcome(
                    switch (protocol) {
                        case V1 -> own.writeV1(message);
                        case V2 -> own.writeV2(message);
                    });
        };
    }

    /// Opens the OTLP endpoint, if it is enabled. Peers forward to it as soon as they see this
    /// member, so this must follow the mesh closely.
    Optional<OtlpWrite> openOtlp(
            Options options,
            Supplier<TocsinFile.Read> own,
            StorePart part,
            MeshPart mesh,
            PrometheusRegistry registry) {
        if (!options.web().otlpReceiver()) {
            return Optional.empty();
        }
        OtlpReceiver otlp =
                new OtlpReceiver(
                                store,
                                InstantSource.system(),
                                () -> OtlpRules.of(own.get().otlp(), options.query().lookback()),
                                new OtlpMetrics(registry),
                                metadata)
                        .withHaTracker(pairs)
                        .withListener(rejections);
        if (options.query().features().contains(ZEROS_AT_STARTS)) {
            otlp = otlp.withZerosAtStarts();
        }
        Optional<PeerChannel> peers =
                OtlpIngestion.sharesDeltas(options)
                        ? mesh.channel(OtlpReceiver.DELTA_CAPABILITY, Lane.BULK)
                        : Optional.empty();
        if (peers.isPresent()) {
            otlp =
                    otlp.withDeltaConversion(
                            mesh.self(),
                            peers.get(),
                            () -> settled,
                            part.memory().pool(MemoryUse.REQUESTS),
                            part.io());
        } else if (OtlpIngestion.convertsDeltas(options)) {
            otlp = otlp.withDeltaConversion();
        }
        return Optional.of(new OtlpIngestion(otlp));
    }

    TsdbAdmin admin() {
        return new TsdbAdmin() {
            @Override
            public void delete(List<Matcher> matchers, long from, long to) throws IOException {
                int series =
                        replication.isPresent()
                                ? replication.get().delete(matchers, from, to)
                                : store.delete(matchers, from, to);
                LOG.atInfo()
                        .addKeyValue("matchers", matchers)
                        .addKeyValue("from", from)
                        .addKeyValue("to", to)
                        .addKeyValue("series", series)
                        .log("Samples deleted");
            }

            @Override
            public void cleanTombstones() throws IOException {
                store.cleanTombstones(Instant.now());
            }

            @Override
            public String snapshot(boolean withHead) throws IOException {
                return store.snapshot(withHead, Instant.now());
            }
        };
    }

    private static RemoteWrite.Outcome outcome(WriteOutcome outcome) {
        return switch (outcome) {
            case WriteOutcome.Written(long samples, long histograms, long exemplars) ->
                    new RemoteWrite.Outcome.Written(samples, histograms, exemplars);
            case WriteOutcome.Refused(var reasons, long samples, long histograms, long exemplars) ->
                    new RemoteWrite.Outcome.Refused(reasons, samples, histograms, exemplars);
            case WriteOutcome.Failed(String reason) -> new RemoteWrite.Outcome.Failed(reason);
        };
    }
}
