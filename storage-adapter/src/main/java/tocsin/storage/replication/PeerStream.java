package tocsin.storage.replication;

import java.io.IOException;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import tocsin.storage.head.SampleOrigin;
import tocsin.storage.replication.Protocol.Changes;
import tocsin.storage.replication.Protocol.Poll;
import tocsin.storage.replication.Protocol.Source;

/// Follows one peer's stream, and tracks the gaps that a copy must fill. One thread calls [#poll];
/// the other methods are thread-safe.
final class PeerStream {
  private final String peer;
  private final LocalReplica local;
  private final ReplicationClient client;
  private final ReplicationSettings settings;
  private final ReplicationMetrics metrics;
  private final AtomicReference<Gap> gap = new AtomicReference<>(new Gap(0, Need.REPAIR));
  private long position;

  /// Every change from here to [#position] is stored.
  private long storedFrom;

  private volatile @Nullable PeerSeries series;
  private volatile Cursor cursor = Cursor.NONE;
  private volatile List<Source> sources = List.of();
  private final AtomicBoolean storeReplaced = new AtomicBoolean();
  private final AtomicBoolean answered = new AtomicBoolean();

  /// Every change that the peer had at this time is applied.
  private volatile long currentNanos;

  private volatile long answeredNanos;

  /// Whether the last response had all the changes that the peer had, and is stored.
  private volatile boolean wasLevel;

  /// What must be copied from the peer, in ascending urgency.
  enum Need {
    /// The stream has delivered everything since the last copy.
    NOTHING,
    /// At most a few batches are missing, so this member still counts as complete.
    REPAIR,
    /// This member was away, and is incomplete until the copy ends.
    CATCH_UP
  }

  /// A need with a serial number, so that a copy does not close a gap that opened after it began.
  record Gap(long serial, Need need) {}

  PeerStream(
      String peer,
      LocalReplica local,
      ReplicationClient client,
      ReplicationSettings settings,
      ReplicationMetrics metrics) {
    this.peer = peer;
    this.local = local;
    this.client = client;
    this.settings = settings;
    this.metrics = metrics;
    currentNanos = local.nanos();
  }

  String peer() {
    return peer;
  }

  Gap gap() {
    return gap.get();
  }

  void require(Need need) {
    gap.updateAndGet(
        open -> new Gap(open.serial() + 1, Collections.max(List.of(open.need(), need))));
  }

  void close(Gap copied) {
    gap.compareAndSet(copied, new Gap(copied.serial(), Need.NOTHING));
  }

  /// Null until the peer has responded.
  @Nullable PeerSeries series() {
    return series;
  }

  Cursor cursor() {
    return cursor;
  }

  /// Whether the peer has, past this member's cursor, received samples from a store other than
  /// these. Only a copy brings such samples here.
  boolean hasSourceOutside(Set<Long> storeIds) {
    long copied = local.progress().cursor(peer).time();
    return sources.stream()
        .anyMatch(source -> source.time() >= copied && !storeIds.contains(source.storeId()));
  }

  /// Returns true once after the peer has come back with an empty disk.
  boolean takeStoreReplaced() {
    return storeReplaced.getAndSet(false);
  }

  /// Whether the peer has answered since the last call.
  boolean takeAnswered() {
    return answered.getAndSet(false);
  }

  boolean isCurrent() {
    return local.nanos() - currentNanos < settings.peerTimeout().toNanos();
  }

  /// Whether it is not current for lack of answers alone, and for less time than failure detection
  /// takes. A peer that outlasts that is running, and may be the only one with a write.
  boolean isSilent() {
    return !isCurrent()
        && wasLevel
        && local.nanos() - answeredNanos < settings.silenceLimit().toNanos();
  }

  /// Whether this stream's peer has received samples from another's, well after that one last
  /// answered this member.
  boolean hasHeardMoreOf(PeerStream other) {
    long sinceMillis = TimeUnit.NANOSECONDS.toMillis(answeredNanos - other.answeredNanos);
    long since = cursor.time() - sinceMillis + 2 * settings.pollInterval().toMillis();
    return sources.stream()
        .anyMatch(source -> source.storeId() == other.cursor.storeId() && source.time() > since);
  }

  /// Fetches and applies the next changes.
  void poll(boolean withRecorded) throws IOException, InterruptedException {
    PeerSeries known = series;
    long sentNanos = local.nanos();
    Changes response =
        client.poll(
            peer,
            new Poll(
                local.name(),
                known == null ? 0 : known.streamId(),
                position,
                withRecorded,
                storedFrom));
    wasLevel = false;
    if (response.gap()) {
      require(missedWrites(response.cursor()) ? Need.CATCH_UP : Need.REPAIR);
    }
    if (known == null || known.streamId() != response.streamId()) {
      known = new PeerSeries(peer, response.streamId(), local, client, metrics);
      series = known;
    }
    long unresolved = known.unresolved();
    apply(response.changes(), known);
    boolean skipped = known.unresolved() != unresolved;
    if (skipped && !local.rejected().exist()) {
      // The peer has moved the series to a block. Rejected series are copied once they fit.
      require(Need.REPAIR);
    }
    if (skipped || response.gap()) {
      storedFrom = response.next();
    }
    if (!response.changes().isEmpty()) {
      local.arrivals().recordSource(response.cursor().storeId());
    }
    if (!cursor.equals(Cursor.NONE) && cursor.storeId() != response.cursor().storeId()) {
      storeReplaced.set(true);
    }
    position = response.next();
    sources = response.sources();
    cursor = response.cursor();
    answeredNanos = local.nanos();
    answered.set(true);
    wasLevel = response.backlogMillis() == 0;
    currentNanos = sentNanos - TimeUnit.MILLISECONDS.toNanos(response.backlogMillis());
  }

  /// Distinguishes an absence of this member from one of the peer, which received nothing
  /// meanwhile.
  private boolean missedWrites(Cursor now) {
    Cursor copied = local.progress().cursor(peer);
    long tolerance = settings.peerTimeout().toSeconds();
    return copied.storeId() == now.storeId()
        ? now.activeSeconds() - copied.activeSeconds() > tolerance
        : now.activeSeconds() > Math.min(tolerance, local.arrivals().cursor().activeSeconds());
  }

  private void apply(List<Change> changes, PeerSeries ids)
      throws IOException, InterruptedException {
    var pending = new EnumMap<SampleOrigin, StreamedSamples>(SampleOrigin.class);
    for (Change change : changes) {
      switch (change) {
        case Change.Samples samples ->
            pending.computeIfAbsent(samples.origin(), _ -> new StreamedSamples()).add(samples);
        case Change.Delete(DeleteRequest request) -> {
          commit(pending, ids);
          local.deletions().apply(List.of(request));
        }
      }
    }
    commit(pending, ids);
  }

  private void commit(Map<SampleOrigin, StreamedSamples> pending, PeerSeries ids)
      throws IOException, InterruptedException {
    for (var samples : pending.entrySet()) {
      samples.getValue().commit(ids, local.head().batch(samples.getKey()), local.corrections());
    }
    pending.clear();
  }
}
