package tocsin.storage.ingest;

import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.ha.HaTracker;
import tocsin.storage.ha.ReplicaFilter;
import tocsin.storage.local.LocalStore;

import java.io.IOException;
import java.time.InstantSource;
import java.util.function.Supplier;

/// Takes messages of remote write, already decompressed, of both versions.
///
/// Each sample stands for itself in both: what can be stored is, and the rest is named. Upstream
/// rolls a whole message of version 1 back for one bad sample, and so loses the good ones with it,
/// for a sender does not send it again.
public final class RemoteWriteReceiver {
    private final LocalStore store;
    private final InstantSource clock;
    private final IngestMetrics metrics;
    private final Metadata metadata;
    private final boolean zerosAtStarts;
    private final Supplier<ReplicaFilter> filters;

    /// Writes into a store.
    public RemoteWriteReceiver(
            LocalStore store, InstantSource clock, IngestMetrics metrics, Metadata metadata) {
        this(store, clock, metrics, metadata, false, () -> ReplicaFilter.NONE);
    }

    private RemoteWriteReceiver(
            LocalStore store,
            InstantSource clock,
            IngestMetrics metrics,
            Metadata metadata,
            boolean zerosAtStarts,
            Supplier<ReplicaFilter> filters) {
        this.filters = filters;
        this.zerosAtStarts = zerosAtStarts;
        this.store = store;
        this.clock = clock;
        this.metrics = metrics;
        this.metadata = metadata;
    }

    /// The same, which stores a zero where a counter began: `created-timestamp-zero-ingestion`.
    public RemoteWriteReceiver withZerosAtStarts() {
        return new RemoteWriteReceiver(store, clock, metrics, metadata, true, filters);
    }

    /// Returns a receiver that deduplicates HA pairs.
    public RemoteWriteReceiver withHaTracker(HaTracker tracker) {
        return new RemoteWriteReceiver(
                store, clock, metrics, metadata, zerosAtStarts, tracker::filter);
    }

    /// Takes a `prometheus.WriteRequest`. Blocks until it is as safe as the store promises.
    public WriteOutcome writeV1(byte[] message) {
        return write(tally -> new WriteRequestV1(message, metrics, metadata).into(tally));
    }

    /// Takes an `io.prometheus.write.v2.Request`. Blocks until it is as safe as the store promises.
    public WriteOutcome writeV2(byte[] message) {
        return write(tally -> new WriteRequestV2(message, metrics, metadata).into(tally));
    }

    @FunctionalInterface
    private interface Message {
        void into(Tally tally) throws IOException;
    }

    private WriteOutcome write(Message message) {
        var batch = store.batch();
        var tally = new Tally(batch, clock.instant().toEpochMilli(), zerosAtStarts, filters.get());
        try {
            try {
                message.into(tally);
            } catch (CorruptDataException e) {
                tally.reasons.add(String.valueOf(e.getMessage()));
            }
            if (tally.newest != Long.MIN_VALUE) {
                metrics.lag(clock.millis() - tally.newest);
            }
            batch.commit();
            metrics.exemplars(tally.exemplars);
            return tally.outcome();
        } catch (IOException e) {
            return new WriteOutcome.Failed(String.valueOf(e.getMessage()));
        }
    }
}
