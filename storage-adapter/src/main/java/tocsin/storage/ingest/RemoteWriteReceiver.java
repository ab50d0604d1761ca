package tocsin.storage.ingest;

import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.reason.Reason;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.ha.HaTracker;
import tocsin.storage.ha.ReplicaFilter;
import tocsin.storage.local.LocalStore;

/// Stores decompressed remote write 1.0 and 2.0 requests.
///
/// Valid samples are stored even if others are rejected. Prometheus rolls back a whole 1.0 request
/// instead, which loses the valid samples because the sender does not retry.
public final class RemoteWriteReceiver {
  private final LocalStore store;
  private final InstantSource clock;
  private final IngestMetrics metrics;
  private final Metadata metadata;
  private final boolean zerosAtStarts;
  private final Function<Optional<Scope>, ReplicaFilter> filters;
  private final RejectionListener listener;
  private final Optional<Scope> scope;

  /// Writes into a store.
  public RemoteWriteReceiver(
      LocalStore store, InstantSource clock, IngestMetrics metrics, Metadata metadata) {
    this(
        store,
        clock,
        metrics,
        metadata,
        false,
        _ -> ReplicaFilter.NONE,
        RejectionListener.NONE,
        Optional.empty());
  }

  private RemoteWriteReceiver(
      LocalStore store,
      InstantSource clock,
      IngestMetrics metrics,
      Metadata metadata,
      boolean zerosAtStarts,
      Function<Optional<Scope>, ReplicaFilter> filters,
      RejectionListener listener,
      Optional<Scope> scope) {
    this.scope = scope;
    this.listener = listener;
    this.filters = filters;
    this.zerosAtStarts = zerosAtStarts;
    this.store = store;
    this.clock = clock;
    this.metrics = metrics;
    this.metadata = metadata;
  }

  /// Returns a receiver that stores a zero at each counter's start time, for
  /// `created-timestamp-zero-ingestion`.
  public RemoteWriteReceiver withZerosAtStarts() {
    return new RemoteWriteReceiver(store, clock, metrics, metadata, true, filters, listener, scope);
  }

  /// Returns a receiver that deduplicates HA pairs.
  public RemoteWriteReceiver withHaTracker(HaTracker tracker) {
    return new RemoteWriteReceiver(
        store, clock, metrics, metadata, zerosAtStarts, tracker::timedFilter, listener, scope);
  }

  /// Returns a receiver that reports what it does not store.
  public RemoteWriteReceiver withListener(RejectionListener other) {
    return new RemoteWriteReceiver(
        store, clock, metrics, metadata, zerosAtStarts, filters, other, scope);
  }

  /// Returns the receiver for a sender with a scope. It sets the scope's label, and rejects the
  /// series of other teams. Call it after the other options.
  public RemoteWriteReceiver confinedTo(Scope sender) {
    return new RemoteWriteReceiver(
        store,
        clock,
        metrics,
        metadata.of(sender),
        zerosAtStarts,
        filters,
        listener.of(sender),
        Optional.of(sender));
  }

  /// Stores a `prometheus.WriteRequest`, and blocks until it is committed.
  public WriteOutcome writeV1(byte[] message) {
    return write(appender -> new WriteRequestV1(message, metrics, metadata, scope).into(appender));
  }

  /// Stores an `io.prometheus.write.v2.Request`, and blocks until it is committed.
  public WriteOutcome writeV2(byte[] message) {
    return write(appender -> new WriteRequestV2(message, metrics, metadata, scope).into(appender));
  }

  @FunctionalInterface
  private interface Message {
    void into(RequestAppender appender) throws IOException;
  }

  private WriteOutcome write(Message message) {
    var batch = store.batch();
    var appender =
        new RequestAppender(
            batch, clock.instant().toEpochMilli(), zerosAtStarts, filters.apply(scope), listener);
    try {
      try {
        message.into(appender);
      } catch (CorruptDataException e) {
        appender.reasons.add(String.valueOf(e.getMessage()));
        listener.rejected(Reason.WRITE_FAILED, Labels.EMPTY, String.valueOf(e.getMessage()));
      }
      if (appender.newest != Long.MIN_VALUE) {
        metrics.lag(clock.millis() - appender.newest);
      }
      batch.commit();
      metrics.exemplars(appender.exemplars);
      return batch.retryReason().map(this::failed).orElseGet(appender::outcome);
    } catch (IOException e) {
      return failed(String.valueOf(e.getMessage()));
    }
  }

  private WriteOutcome failed(String message) {
    listener.rejected(Reason.WRITE_FAILED, Labels.EMPTY, message);
    return new WriteOutcome.Failed(message);
  }
}
