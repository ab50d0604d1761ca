package tocsin.storage.otlp;

import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tocsin.cluster.PeerChannel;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.memory.MemoryPool;
import tocsin.reason.Reason;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.ha.HaTracker;
import tocsin.storage.ha.ReplicaFilter;
import tocsin.storage.head.Batch;
import tocsin.storage.ingest.Metadata;
import tocsin.storage.ingest.RejectionListener;
import tocsin.storage.local.LocalStore;

/// Stores decompressed OTLP requests. Valid points are stored, and rejected ones are reported.
/// Prometheus instead rejects a whole request for one out-of-order point, and only logs that it
/// drops delta metrics, which are added up here.
public final class OtlpReceiver {
  /// The mesh capability of members that convert deltas together.
  public static final String DELTA_CAPABILITY = "otlp-deltas";

  private final LocalStore store;
  private final InstantSource clock;
  private final Supplier<OtlpTranslation> rules;
  private final OtlpMetrics metrics;
  private final Metadata metadata;
  private final Features features;

  private final CountedPoints counted = new CountedPoints();

  /// The optional behaviour.
  ///
  /// @param peers null if this member converts on its own
  private record Features(
      Function<Optional<Scope>, ReplicaFilter> filters,
      boolean zerosAtStarts,
      @Nullable DeltaPeers peers,
      RejectionListener listener) {}

  /// Creates a receiver for a store.
  ///
  /// @param rules supplies the current translation settings
  public OtlpReceiver(
      LocalStore store,
      InstantSource clock,
      Supplier<OtlpTranslation> rules,
      OtlpMetrics metrics,
      Metadata metadata) {
    this(
        store,
        clock,
        rules,
        metrics,
        metadata,
        new Features(_ -> ReplicaFilter.NONE, false, null, RejectionListener.NONE));
  }

  private OtlpReceiver(
      LocalStore store,
      InstantSource clock,
      Supplier<OtlpTranslation> rules,
      OtlpMetrics metrics,
      Metadata metadata,
      Features features) {
    this.features = features;
    this.store = store;
    this.clock = clock;
    this.rules = rules;
    this.metrics = metrics;
    this.metadata = metadata;
  }

  /// Returns a receiver that deduplicates HA pairs.
  public OtlpReceiver withHaTracker(HaTracker tracker) {
    return with(
        new Features(
            tracker::timedFilter, features.zerosAtStarts(), features.peers(), features.listener()));
  }

  /// Returns a receiver that reports what it does not store.
  public OtlpReceiver withListener(RejectionListener listener) {
    return with(
        new Features(features.filters(), features.zerosAtStarts(), features.peers(), listener));
  }

  /// Returns a receiver that stores a zero at each counter's start time, for
  /// `created-timestamp-zero-ingestion`.
  public OtlpReceiver withZerosAtStarts() {
    return with(new Features(features.filters(), true, features.peers(), features.listener()));
  }

  /// Returns a receiver that adds up delta points together with the members that replicate its
  /// store, and starts serving them. Call it after the other options.
  ///
  /// @param channel reaches the members that have [#DELTA_CAPABILITY]
  /// @param settled whether this member has found its peers, or has stopped waiting for them
  /// @param memory for forwarded requests
  /// @param executor runs the requests of peers, which block
  public OtlpReceiver withSharedTotals(
      String self,
      PeerChannel channel,
      BooleanSupplier settled,
      MemoryPool memory,
      Executor executor) {
    var peers = new DeltaPeers(self, channel, settled, memory, metrics);
    OtlpReceiver receiver =
        with(
            new Features(features.filters(), features.zerosAtStarts(), peers, features.listener()));
    peers.serve(receiver::writeHere, new StoredTotals(store), executor);
    return receiver;
  }

  private OtlpReceiver with(Features other) {
    return new OtlpReceiver(store, clock, rules, metrics, metadata, other);
  }

  /// Stores an `ExportMetricsServiceRequest`, and blocks until it is committed.
  public OtlpOutcome write(byte[] message) {
    return write(message, Optional.empty());
  }

  /// Like [#write(byte[])], for a sender that may have a scope. Its label is set. Points of other
  /// teams make the request [OtlpOutcome.Unreadable], after the others have been stored.
  public OtlpOutcome write(byte[] message, Optional<Scope> sender) {
    var request = new DeltaMessages.Request.Convert(message, sender);
    DeltaPeers peers = features.peers();
    return peers != null && OtlpRequestReader.hasDeltas(message)
        ? peers.route(request, this::writeHere)
        : writeHere(request);
  }

  private DeltaBatch deltas(Batch batch) {
    DeltaPeers peers = features.peers();
    return new DeltaBatch(
        batch,
        new StoredTotals(store),
        counted,
        peers == null ? DeltaBatch.PeerTotals.NONE : peers.totals());
  }

  private OtlpOutcome writeHere(DeltaMessages.Request.Convert request) {
    Optional<Scope> sender = request.sender();
    RejectionListener listener = sender.map(features.listener()::of).orElse(features.listener());
    OtlpTranslation now = rules.get();
    var batch = store.batch();
    var writer =
        new OtlpPointWriter(
            batch,
            features.filters().apply(sender),
            now,
            clock.millis(),
            features.zerosAtStarts(),
            listener,
            sender);
    DeltaBatch deltas = deltas(batch);
    var reader =
        new OtlpRequestReader(
            request.message(),
            now,
            writer,
            deltas,
            sender.map(metadata::of).orElse(metadata),
            listener);
    String broken = "";
    try {
      try {
        reader.read();
      } catch (CorruptDataException e) {
        broken = String.valueOf(e.getMessage());
        listener.rejected(Reason.WRITE_FAILED, Labels.EMPTY, broken);
      }
      deltas.flush();
      batch.commit();
    } catch (IOException e) {
      return failed(String.valueOf(e.getMessage()), listener);
    }
    Optional<String> retry = batch.retryReason();
    if (retry.isPresent()) {
      return failed(retry.get(), listener);
    }
    metrics.read(reader.stored(), reader.rejected());
    if (broken.isEmpty()) {
      broken = writer.outsideScope();
    }
    return broken.isEmpty()
        ? new OtlpOutcome.Read(reader.rejected(), String.join("\n", reader.reasons()))
        : new OtlpOutcome.Unreadable(broken);
  }

  private static OtlpOutcome failed(String message, RejectionListener listener) {
    listener.rejected(Reason.WRITE_FAILED, Labels.EMPTY, message);
    return new OtlpOutcome.Failed(message);
  }
}
