package tocsin.mesh;

import io.prometheus.metrics.core.datapoints.GaugeDataPoint;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.durable.RecordLog;
import tocsin.loop.EventLoop;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Trait;
import tocsin.replica.NewerVersionException;
import tocsin.replica.ReplicatedMap.Watcher;
import tocsin.replica.Replication;
import tocsin.replica.Stamp;
import tocsin.replica.Versioned;

/// The local entries, log and digest of a map. Confined to the map's loop.
final class ReplicaStore<K, V> {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaStore.class);

  /// How long superseded records may stay in a log that is too small to be compacted for its size.
  /// Without this, each quiet map would grow for weeks, and one that has shrunk would keep its log.
  private static final Duration COMPACTION_INTERVAL = Duration.ofHours(1);

  private final MapSchema<K, V> schema;
  private final EventLoop loop;
  private final HybridClock clock;
  private final RecordLog log;
  private final MeshMetrics metrics;
  private final GaugeDataPoint entriesGauge;
  private final Contents<K, V> contents;
  private final EntryEncoder<K, V> encoder;
  private final ExpiryWatermark horizon;
  private final Optional<Instant> restoredFrom;
  private final LogWriter<K> logWriter;
  private final List<Watcher<K, V>> watchers = new ArrayList<>();

  private long newest;
  private long changes;

  /// The batches of [#writeAhead] that the disk has not answered.
  private int unapplied;

  /// Callers read one key several times in a row, and hashing it means encoding it.
  private @Nullable K lastRead;

  private long lastPlace;

  /// The number of records in the log, including superseded ones.
  private long logged;

  private long compactedNanos;
  private long changesAtTick = -1;

  ReplicaStore(MapSchema<K, V> schema, EventLoop loop, RecordLog log, MapReplica.Shared with) {
    this.schema = schema;
    this.loop = loop;
    this.clock = with.clock();
    this.log = log;
    this.restoredFrom = with.restoredFrom();
    this.compactedNanos = loop.monotonicNanos();
    this.metrics = with.metrics();
    this.entriesGauge = metrics.entries.labelValues(schema.name());
    this.contents = new Contents<>(schema, Long.MIN_VALUE);
    this.encoder = new EntryEncoder<>(schema);
    this.logWriter = new LogWriter<>(schema.name(), loop, log, metrics, this::toRetry);
    var recovery = new Recovery<>(schema, this::recover);
    log.recover(recovery);
    recovery.finish();
    // A map of short-lived entries is often empty, and that is as much a state as any other.
    if (newest > 0 || schema.longestAbsence().compareTo(Replication.LONGEST_ABSENCE) < 0) {
      // In a quiet map the newest write may be days old though the member ran a minute ago.
      newest = Math.max(newest, Math.min(with.lastAlive(), loop.now().toEpochMilli()));
    }
    this.horizon = new ExpiryWatermark(firstHorizon(), loop.monotonicNanos());
    contents.over(horizon.minute()).forEach(contents::remove);
    contents.digestAt(horizon.minute());
  }

  /// If the newest write or the restored backup is very old, the clock may be wrong. Expiry then
  /// starts from there, so that not everything is lost, and old alerts can still be resolved.
  private long firstHorizon() {
    long wall = ExpiryWatermark.minuteOf(loop.now());
    long left = restoredFrom.map(Instant::toEpochMilli).orElse(newest);
    return isLongAgo(left) && !schema.is(Trait.PERISHABLE) ? left / 60_000 : wall;
  }

  /// When this member last ran, in epoch milliseconds; 0 if it has no state of this map.
  long newest() {
    return newest;
  }

  /// Whether this member was away for so long that it may have entries whose deletion peers no
  /// longer remember.
  boolean wasAway() {
    return isLongAgo(newest);
  }

  private boolean isLongAgo(long millis) {
    return millis > 0 && loop.now().toEpochMilli() - millis > schema.longestAbsence().toMillis();
  }

  private void recover(Recovery.Found<K, V> found) {
    logged++;
    switch (found) {
      case Recovery.Found.Written<K, V>(StoredEntry<K, V> stored) -> {
        StoredEntry<K, V> before = contents.get(stored.place(), stored.key());
        Stamp stamp = stored.entry().stamp();
        clock.observe(stamp, loop.now().toEpochMilli());
        newest = Math.max(newest, stamp.millis());
        if (before == null) {
          contents.add(stored);
        } else {
          contents.replace(before, joined(before, stored));
        }
      }
      case Recovery.Found.Dropped<K, V>(K key, long upTo) -> {
        StoredEntry<K, V> before = find(key);
        if (before != null && before.hlc() <= upTo) {
          contents.remove(before);
        }
      }
      // Skipping the entry would let the next compaction delete it.
      case Recovery.Found.Broken<K, V>(NewerVersionException newer) ->
          throw new NewerVersionException(
              "replicated map " + schema.name() + ": " + newer.getMessage());
      case Recovery.Found.Broken<K, V>(IllegalArgumentException error) -> {
        metrics.refused.labelValues("recovery").inc();
        LOG.atWarn()
            .addKeyValue("map", schema.name())
            .addKeyValue("err", error.getMessage())
            .log("A record on disk could not be read; peers may fill the gap");
      }
    }
  }

  private StoredEntry<K, V> joined(StoredEntry<K, V> before, StoredEntry<K, V> later) {
    Versioned<V> after = schema.merge(before.entry(), later.entry());
    long place = encoder.begin(later.key());
    return new StoredEntry<>(later.key(), after, place, encoder.finish(after));
  }

  private @Nullable StoredEntry<K, V> find(K key) {
    return contents.get(encoder.begin(key), key);
  }

  @Nullable Versioned<V> get(K key) {
    if (!key.equals(lastRead)) {
      lastPlace = encoder.begin(key);
      lastRead = key;
    }
    StoredEntry<K, V> stored = contents.get(lastPlace, key);
    return stored == null ? null : stored.entry();
  }

  /// The number of merges that changed an entry.
  long changes() {
    return changes;
  }

  int size() {
    return contents.size();
  }

  void forEach(BiConsumer<K, V> each) {
    contents.all().forEach(stored -> each.accept(stored.key(), stored.value()));
  }

  void watch(Watcher<K, V> watcher) {
    watchers.add(watcher);
  }

  /// The epoch minute up to which entries have expired.
  long horizon() {
    return horizon.minute();
  }

  /// The digest at a watermark, which must not be before the local one.
  DigestTree<StoredEntry<K, V>> digestAt(long at) {
    return contents.digestAt(at);
  }

  /// Applies a local write, with a timestamp above the key's current one.
  void write(K key, V value) {
    long place = encoder.begin(key);
    StoredEntry<K, V> before = contents.get(place, key);
    long above = before == null ? 0 : before.hlc();
    Stamp stamp = clock.next(loop.now().toEpochMilli(), above);
    merge(before, place, key, new Versioned<>(value, stamp), true);
  }

  /// Logs local writes as one batch, and applies them only once they are durable. If the disk
  /// refuses them, no reader, watcher or peer has seen them.
  ///
  /// @param writes not empty
  /// @param then called on the loop with the error, if any
  void writeAhead(List<Map.Entry<K, V>> writes, Consumer<Optional<Exception>> then) {
    List<Entry.Written<K, V>> entries = writes.stream().map(this::stamped).toList();
    logged += entries.size();
    unapplied++;
    logWriter.appendAhead(
        entries.getFirst().key(),
        entries.stream().map(each -> Entry.encode(schema, each.key(), each.value())).toList(),
        failure -> {
          unapplied--;
          if (failure.isEmpty()) {
            entries.forEach(each -> merge(each.key(), each.value(), false));
          }
          then.accept(failure);
        });
  }

  private Entry.Written<K, V> stamped(Map.Entry<K, V> write) {
    StoredEntry<K, V> before = find(write.getKey());
    Stamp stamp = clock.next(loop.now().toEpochMilli(), before == null ? 0 : before.hlc());
    return new Entry.Written<>(write.getKey(), new Versioned<>(write.getValue(), stamp));
  }

  /// Merges and logs an entry, and returns whether anything changed.
  boolean merge(K key, Versioned<V> incoming) {
    return merge(key, incoming, true);
  }

  private boolean merge(K key, Versioned<V> incoming, boolean logs) {
    long place = encoder.begin(key);
    return merge(contents.get(place, key), place, key, incoming, logs);
  }

  /// Requires that the encoder has begun with this key, whose hash is `place`.
  private boolean merge(
      @Nullable StoredEntry<K, V> before, long place, K key, Versioned<V> incoming, boolean logs) {
    if (before == null && isOver(key, incoming.value())) {
      return false;
    }
    Versioned<V> after = before == null ? incoming : schema.merge(before.entry(), incoming);
    long hash = encoder.finish(after);
    if (before != null && before.hash() == hash) {
      return false;
    }
    K known = before == null ? key : before.key();
    var stored = new StoredEntry<>(known, after, place, hash);
    if (before == null) {
      contents.add(stored);
    } else {
      contents.replace(before, stored);
    }
    changes++;
    if (logs) {
      append(known, encoder.bytes());
    }
    notifyListeners(
        known, Optional.ofNullable(before).map(StoredEntry::value), Optional.of(after.value()));
    return true;
  }

  private boolean isOver(K key, V value) {
    return ExpiryWatermark.expiryMinute(schema.expiresAt(key, value)) <= horizon.minute();
  }

  /// Drops an entry that peers deleted while this member was away.
  void drop(StoredEntry<K, V> stored, long upTo) {
    if (removed(stored)) {
      append(stored.key(), Entry.encodeDropped(schema, stored.key(), upTo));
      notifyListeners(stored.key(), Optional.of(stored.value()), Optional.empty());
    }
  }

  /// Removes an entry, unless a watcher has replaced it meanwhile.
  private boolean removed(StoredEntry<K, V> stored) {
    boolean known = contents.get(stored.place(), stored.key()) == stored;
    if (known) {
      contents.remove(stored);
    }
    return known;
  }

  private void notifyListeners(K key, Optional<V> before, Optional<V> after) {
    List.copyOf(watchers).forEach(watcher -> watcher.changed(key, before, after));
  }

  private void append(K key, byte[] bytes) {
    logged++;
    logWriter.append(key, bytes);
  }

  /// The current disk error, if any.
  Optional<String> trouble() {
    return logWriter.trouble();
  }

  /// Calls back on the loop when everything merged so far is durable, or with the error.
  void whenDurable(Consumer<Optional<Exception>> then) {
    logWriter.whenDurable(then);
  }

  /// Encodes a key's entry; empty if it has expired.
  byte[] encoded(K key) {
    StoredEntry<K, V> stored = find(key);
    if (stored == null) {
      return new byte[0];
    }
    encoder.finish(stored.entry());
    return encoder.bytes();
  }

  /// A key whose first write was refused has no entry. A record that drops nothing stands in for
  /// it, so that the log notices when the disk has recovered.
  private byte[] toRetry(K key) {
    byte[] entry = encoded(key);
    return entry.length == 0 && schema.is(Trait.REFUSED_WITHOUT_DISK)
        ? Entry.encodeDropped(schema, key, 0)
        : entry;
  }

  /// All entries, encoded lazily on any thread.
  Iterable<byte[]> snapshot() {
    List<StoredEntry<K, V>> all = List.copyOf(contents.all());
    return () -> {
      Iterator<StoredEntry<K, V>> each = all.iterator();
      var ours = new EntryEncoder<>(schema);
      return new Iterator<>() {
        @Override
        public boolean hasNext() {
          return each.hasNext();
        }

        @Override
        public byte[] next() {
          StoredEntry<K, V> stored = each.next();
          ours.begin(stored.key());
          ours.finish(stored.entry());
          return ours.bytes();
        }
      };
    };
  }

  /// Runs expiry, retries and compaction.
  void tick() {
    forget();
    logWriter.tick();
    // A snapshot would lack the writes that are logged but not applied.
    if (unapplied == 0 && ((isHalfOver() && log.isWorthCompacting()) || isCompactionDue())) {
      compactedNanos = loop.monotonicNanos();
      logged = contents.size();
      log.compact(snapshot());
    }
    entriesGauge.set(contents.size());
    changesAtTick = changes();
  }

  /// Whether [#tick] has only periodic work.
  boolean isIdle() {
    return changesAtTick == changes() && logWriter.isIdle();
  }

  private boolean isCompactionDue() {
    return logged > contents.size()
        && loop.monotonicNanos() - compactedNanos >= COMPACTION_INTERVAL.toNanos()
        && log.canCompact();
  }

  /// Whether half of the log is superseded. During a storm of new alerts, compaction would free
  /// nothing.
  private boolean isHalfOver() {
    return logged >= 2L * contents.size();
  }

  /// Removes expired entries, once a minute.
  private void forget() {
    if (horizon.advance(loop.now(), loop.monotonicNanos())) {
      removeExpired();
    }
  }

  /// Expires what a peer that kept running has expired, as far as this member's clock agrees. After
  /// a restore, the peers have only what this member gave them.
  void expireWithPeer(long minute) {
    if (restoredFrom.isEmpty()
        && horizon.confirm(
            Math.min(minute, ExpiryWatermark.minuteOf(loop.now())), loop.monotonicNanos())) {
      removeExpired();
    }
  }

  private void removeExpired() {
    for (StoredEntry<K, V> stored : contents.over(horizon.minute())) {
      if (removed(stored)) {
        notifyListeners(stored.key(), Optional.of(stored.value()), Optional.empty());
      }
    }
  }
}
