package tocsin.storage.otlp;

import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.ha.HaTracker;
import tocsin.storage.ha.ReplicaFilter;
import tocsin.storage.ingest.Metadata;
import tocsin.storage.local.LocalStore;

import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;

/// Stores decompressed OTLP requests. Valid points are stored, and rejected ones are reported.
/// Prometheus instead rejects a whole request for one out-of-order point, and only logs that it
/// drops delta metrics.
public final class OtlpReceiver {
    private final LocalStore store;
    private final InstantSource clock;
    private final Supplier<OtlpTranslation> rules;
    private final OtlpMetrics metrics;
    private final Metadata metadata;
    private final Supplier<ReplicaFilter> filters;

    /// Creates a receiver for a store.
    ///
    /// @param rules supplies the current translation settings
    public OtlpReceiver(
            LocalStore store,
            InstantSource clock,
            Supplier<OtlpTranslation> rules,
            OtlpMetrics metrics,
            Metadata metadata) {
        this(store, clock, rules, metrics, metadata, () -> ReplicaFilter.NONE);
    }

    private OtlpReceiver(
            LocalStore store,
            InstantSource clock,
            Supplier<OtlpTranslation> rules,
            OtlpMetrics metrics,
            Metadata metadata,
            Supplier<ReplicaFilter> filters) {
        this.filters = filters;
        this.store = store;
        this.clock = clock;
        this.rules = rules;
        this.metrics = metrics;
        this.metadata = metadata;
    }

    /// Returns a receiver that deduplicates HA pairs.
    public OtlpReceiver withHaTracker(HaTracker tracker) {
        return new OtlpReceiver(store, clock, rules, metrics, metadata, tracker::timedFilter);
    }

    /// Stores an `ExportMetricsServiceRequest`, and blocks until it is committed.
    public OtlpOutcome write(byte[] message) {
        OtlpTranslation now = rules.get();
        var batch = store.batch();
        var writer = new OtlpPointWriter(batch, filters.get(), now, clock.instant().toEpochMilli());
        var reader = new OtlpRequestReader(message, now, writer, metadata);
        String broken = "";
        try {
            try {
                reader.read();
            } catch (CorruptDataException e) {
                broken = String.valueOf(e.getMessage());
            }
            batch.commit();
        } catch (IOException e) {
            return new OtlpOutcome.Failed(String.valueOf(e.getMessage()));
        }
        Optional<String> retry = batch.retryReason();
        if (retry.isPresent()) {
            return new OtlpOutcome.Failed(retry.get());
        }
        metrics.read(reader.stored(), reader.rejected());
        return broken.isEmpty()
                ? new OtlpOutcome.Read(reader.rejected(), String.join("\n", reader.reasons()))
                : new OtlpOutcome.Unreadable(broken);
    }
}
