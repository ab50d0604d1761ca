package tocsin.storage.wal;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.durable.PendingWrites;
import tocsin.storage.codec.ByteOut;

/// Writes the WAL with group commit: the first waiter writes for all. After a failure the records
/// stay buffered and are retried at the same offset, so samples never precede their series record.
public final class Wal implements LogSink, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Wal.class);
  private static final int MAX_BUFFERED_BYTES = 64 << 20;

  private final WalSettings settings;
  private final WalMetrics metrics;
  private final PendingWrites pending;
  private volatile Optional<String> lastError = Optional.empty();

  /// Guards the buffer.
  private final ReentrantLock adding = new ReentrantLock();

  private final Pages pages;
  private long added;

  /// Guards the file. Acquired before `adding`.
  private final ReentrantLock writing = new ReentrantLock();

  /// Not a channel, which would close permanently when a writer is interrupted by its timeout.
  private RandomAccessFile file;

  private int number;
  private long offset;
  private volatile boolean unsynced;
  private ByteOut inFlight = new ByteOut(1 << 16);
  private int flushed;
  private volatile long written;

  private Wal(WalSettings settings, WalMetrics metrics, PendingWrites pending, int number)
      throws IOException {
    this.pending = pending;
    this.settings = settings;
    this.metrics = metrics;
    this.number = number;
    this.pages = new Pages(settings.segmentBytes());
    this.file = open(number);
  }

  /// Starts a segment after the existing ones.
  ///
  /// @throws IOException if the directory cannot be written
  public static Wal open(WalSettings settings, WalMetrics metrics) throws IOException {
    return open(settings, metrics, new PendingWrites(System::nanoTime));
  }

  /// The same for a log that shares its disk with others.
  ///
  /// @throws IOException if the directory cannot be written
  public static Wal open(WalSettings settings, WalMetrics metrics, PendingWrites pending)
      throws IOException {
    Files.createDirectories(settings.folder());
    List<Integer> segments = WalFormat.segments(settings.folder());
    List<Integer> checkpoints = WalFormat.checkpoints(settings.folder());
    int next = segments.isEmpty() ? 0 : afterOrIn(settings, segments.getLast());
    if (!checkpoints.isEmpty()) {
      next = Math.max(next, checkpoints.getLast() + 1);
    }
    return new Wal(settings, metrics, pending, next);
  }

  /// Reuses an empty segment, so that a crash loop does not exhaust the inodes.
  private static int afterOrIn(WalSettings settings, int last) throws IOException {
    return Files.size(WalFormat.segment(settings.folder(), last)) == 0 ? last : last + 1;
  }

  private RandomAccessFile open(int segment) throws IOException {
    Path path = WalFormat.segment(settings.folder(), segment);
    var opened = new RandomAccessFile(path.toFile(), "rw");
    boolean interrupted = Thread.interrupted();
    try {
      syncFolder(settings.folder());
    } catch (IOException e) {
      opened.close();
      throw e;
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
    metrics.segment(segment);
    return opened;
  }

  static void syncFolder(Path folder) throws IOException {
    try (FileChannel directory = FileChannel.open(folder, StandardOpenOption.READ)) {
      directory.force(true);
    }
  }

  @Override
  public long append(ByteOut record) throws IOException {
    while (true) {
      adding.lock();
      try {
        if (pages.waiting() > MAX_BUFFERED_BYTES) {
          throw new IOException(
              "the WAL in "
                  + settings.folder()
                  + " cannot be written, and its 64 MiB buffer is full");
        }
        if (pages.add(record.array(), record.size())) {
          return ++added;
        }
      } finally {
        adding.unlock();
      }
      nextSegment(record.size());
    }
  }

  /// Ends the segment, unless another thread did meanwhile.
  private void nextSegment(int recordBytes) throws IOException {
    if (recordBytes > settings.segmentBytes() / 2) {
      throw new IOException("oversized WAL record of " + recordBytes + " bytes");
    }
    withFile(() -> {
      adding.lock();
      try {
        if (pages.position() > settings.segmentBytes() / 2) {
          drain();
          cut();
        }
      } finally {
        adding.unlock();
      }
    });
  }

  private interface FileOperation {
    void run() throws IOException;
  }

  /// Runs an operation with the file lock, unless the disk hangs.
  private void withFile(FileOperation operation) throws IOException {
    try (var _ = pending.begin()) {
      writing.lock();
      try {
        operation.run();
      } finally {
        writing.unlock();
      }
    } catch (IOException e) {
      lastError = Optional.of(String.valueOf(e.getMessage()));
      throw e;
    }
  }

  /// Requires both locks and an empty buffer.
  private void cut() throws IOException {
    RandomAccessFile next = open(number + 1);
    force();
    file.close();
    file = next;
    number++;
    offset = 0;
    pages.newSegment();
  }

  /// Ends the segment, so that it can be checkpointed.
  ///
  /// @return the number of the new segment
  public int endSegment() throws IOException {
    writing.lock();
    try {
      adding.lock();
      try {
        drain();
        if (offset > 0) {
          cut();
        }
        return number;
      } finally {
        adding.unlock();
      }
    } finally {
      writing.unlock();
    }
  }

  /// The total size of the segments from `segment` on.
  public long bytesFrom(int segment) throws IOException {
    long bytes = 0;
    for (int each : WalFormat.segments(settings.folder())) {
      bytes += each < segment ? 0 : Files.size(WalFormat.segment(settings.folder(), each));
    }
    return bytes;
  }

  @Override
  public long last() {
    adding.lock();
    try {
      return added;
    } finally {
      adding.unlock();
    }
  }

  @Override
  public void await(long position) throws IOException {
    if (written >= position) {
      return;
    }
    withFile(() -> {
      if (written < position) {
        drain();
        if (settings.syncBeforeAnswer()) {
          force();
        }
      }
    });
  }

  /// Writes the buffer. Requires the file lock.
  private void drain() throws IOException {
    long upTo;
    if (flushed == inFlight.size()) {
      adding.lock();
      try {
        inFlight = pages.take(inFlight);
        flushed = 0;
        upTo = added;
      } finally {
        adding.unlock();
      }
      write();
      written = upTo;
    } else {
      // Retry the failed write first.
      write();
      drain();
    }
  }

  private void write() throws IOException {
    try {
      int count = inFlight.size() - flushed;
      long before = offset / WalFormat.PAGE;
      if (count > 0) {
        // A partial write is repeated at the same offset.
        unsynced = true;
        file.seek(offset);
        file.write(inFlight.array(), flushed, count);
        offset += count;
        flushed += count;
      }
      metrics.flushed(offset / WalFormat.PAGE - before);
    } catch (IOException e) {
      metrics.failed();
      throw new IOException(
          "the WAL in " + settings.folder() + " cannot be written: " + e.getMessage(), e);
    }
  }

  /// Syncs the written records to disk. After a failure, it first retries the buffered ones.
  public void sync() throws IOException {
    if (needsSync()) {
      withFile(() -> {
        if (lastError.isPresent()) {
          drain();
        }
        force();
        lastError = Optional.empty();
      });
    }
  }

  /// Requires the file lock.
  private void force() throws IOException {
    if (unsynced) {
      long started = System.nanoTime();
      file.getFD().sync();
      unsynced = false;
      metrics.synced((System.nanoTime() - started) / 1e9);
    }
  }

  /// Whether [#sync] has anything to do. It does not block.
  public boolean needsSync() {
    return unsynced || lastError.isPresent();
  }

  /// Why the log cannot be written, until a [#sync] succeeds. It does not block.
  public Optional<String> error() {
    return lastError.or(pending::error);
  }

  /// Flushes, syncs and closes the log.
  @Override
  public void close() throws IOException {
    writing.lock();
    try {
      drain();
      force();
    } catch (IOException e) {
      LOG.warn("Flushing the WAL failed", e);
      throw e;
    } finally {
      file.close();
      writing.unlock();
    }
  }
}
