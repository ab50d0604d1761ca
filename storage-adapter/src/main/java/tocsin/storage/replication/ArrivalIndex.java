package tocsin.storage.replication;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.storage.codec.ByteIn;
import tocsin.storage.codec.ByteOut;
import tocsin.storage.replication.Protocol.Source;

/// Answers "what is the oldest sample that this store received after that cursor?", which is where
/// a peer's copy must start. Timestamps alone cannot say, because senders lag and backfill.
/// Thread-safe.
final class ArrivalIndex {
  private static final Logger LOG = LoggerFactory.getLogger(ArrivalIndex.class);
  private static final int MAX_ENTRIES = 512;
  private static final int MAX_SOURCES = 32;
  private static final long RESOLUTION_MILLIS = 5_000;

  /// The margin that lets the file stay valid between saves.
  private static final long SLACK_MILLIS = 60_000;

  private final ReentrantLock lock = new ReentrantLock();
  private final ReentrantLock saving = new ReentrantLock();
  private final StateFile file;
  private final long storeId;
  private final long startTime;
  private final LongSupplier nanos;
  private final long startNanos;

  /// Ascending in both fields.
  private final List<Entry> entries = new ArrayList<>();

  /// The last arrival from each peer's store, oldest first.
  private final List<Source> sources = new ArrayList<>();

  private long activeSeconds;
  private long lastActiveSecond;

  /// No sample that arrived after the last save is older. A restart relies on this.
  private long floor = Long.MAX_VALUE;

  private long oldestSinceSave = Long.MAX_VALUE;

  /// The oldest sample that arrived after the previous entry and up to `time`.
  private record Entry(long time, long oldest) {}

  ArrivalIndex(StateFile file, Instant now, LongSupplier nanos, RandomGenerator random)
      throws IOException {
    this.nanos = nanos;
    startNanos = nanos.getAsLong();
    this.file = file;
    ByteIn in = file.read().orElse(null);
    if (in == null) {
      storeId = random.nextLong(1, Long.MAX_VALUE);
      startTime = now.toEpochMilli();
      return;
    }
    Cursor saved = Cursor.read(in);
    storeId = saved.storeId();
    activeSeconds = saved.activeSeconds();
    startTime = Math.max(now.toEpochMilli(), saved.time() + SLACK_MILLIS);
    floor = in.varint();
    for (int left = in.count(2); left > 0; left--) {
      entries.add(new Entry(in.varint(), in.varint()));
    }
    add(startTime, floor);
  }

  private long time() {
    return startTime + TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong() - startNanos);
  }

  Cursor cursor() {
    lock.lock();
    try {
      return new Cursor(storeId, time(), activeSeconds);
    } finally {
      lock.unlock();
    }
  }

  /// Records the arrival of samples, of which none is older than `oldest`.
  void record(long oldest, boolean fromClient) {
    boolean belowFloor;
    lock.lock();
    try {
      long time = time();
      add(time, oldest);
      if (fromClient && time / 1000 != lastActiveSecond) {
        lastActiveSecond = time / 1000;
        activeSeconds++;
      }
      oldestSinceSave = Math.min(oldestSinceSave, oldest);
      belowFloor = oldest < floor;
    } finally {
      lock.unlock();
    }
    if (belowFloor) {
      save();
    }
  }

  /// Records that samples have just arrived from a peer's store. At the limit, the store that has
  /// been silent for longest is forgotten.
  void recordSource(long peerStoreId) {
    lock.lock();
    try {
      sources.removeIf(source -> source.storeId() == peerStoreId);
      sources.add(new Source(peerStoreId, time()));
      if (sources.size() > MAX_SOURCES) {
        sources.removeFirst();
      }
    } finally {
      lock.unlock();
    }
  }

  List<Source> sources() {
    lock.lock();
    try {
      return List.copyOf(sources);
    } finally {
      lock.unlock();
    }
  }

  private void add(long time, long timestamp) {
    long oldest = timestamp;
    while (!entries.isEmpty()
        && (entries.getLast().oldest() >= oldest
            || entries.getLast().time() / RESOLUTION_MILLIS == time / RESOLUTION_MILLIS)) {
      oldest = Math.min(oldest, entries.removeLast().oldest());
    }
    entries.add(new Entry(time, oldest));
    if (entries.size() > MAX_ENTRIES) {
      joinClosestEntries(time);
    }
  }

  /// Loses precision where it matters least relative to age. That can only make a copy start
  /// earlier.
  private void joinClosestEntries(long now) {
    int best = 1;
    double smallest = Double.MAX_VALUE;
    for (int i = 1; i + 1 < entries.size(); i++) {
      long end = entries.get(i + 1).time();
      double span = (double) (end - entries.get(i - 1).time()) / (now - end + 1);
      if (span < smallest) {
        smallest = span;
        best = i;
      }
    }
    Entry removed = entries.remove(best);
    entries.set(best, new Entry(entries.get(best).time(), removed.oldest()));
  }

  /// A lower bound for the samples that arrived since `overlap` before the cursor. It is
  /// `Long.MAX_VALUE` if none arrived, and `Long.MIN_VALUE` for a cursor of another store.
  long oldestSince(Cursor cursor, Duration overlap) {
    if (cursor.storeId() != storeId) {
      return Long.MIN_VALUE;
    }
    lock.lock();
    try {
      long since = Math.min(cursor.time(), time()) - overlap.toMillis();
      return entries.stream()
          .filter(entry -> entry.time() >= since)
          .mapToLong(Entry::oldest)
          .findFirst()
          .orElse(Long.MAX_VALUE);
    } finally {
      lock.unlock();
    }
  }

  /// A lower bound for all samples whose arrival it has recorded.
  long oldest() {
    lock.lock();
    try {
      return entries.isEmpty() ? Long.MAX_VALUE : entries.getFirst().oldest();
    } finally {
      lock.unlock();
    }
  }

  void save() {
    saving.lock();
    try {
      file.write(this::write);
    } catch (IOException e) {
      // The WAL is on the same disk, and reports the failure to operators.
      LOG.atDebug().addKeyValue("err", e).log("Saving the arrival index failed");
    } finally {
      saving.unlock();
    }
  }

  private void write(ByteOut out) {
    lock.lock();
    try {
      if (oldestSinceSave != Long.MAX_VALUE) {
        floor = Math.max(oldestSinceSave, Long.MIN_VALUE + SLACK_MILLIS) - SLACK_MILLIS;
        oldestSinceSave = Long.MAX_VALUE;
      }
      cursor().write(out);
      out.varint(floor).uvarint(entries.size());
      entries.forEach(entry -> out.varint(entry.time()).varint(entry.oldest()));
    } finally {
      lock.unlock();
    }
  }
}
