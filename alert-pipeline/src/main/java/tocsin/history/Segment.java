package tocsin.history;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;

/// An append-only file of one member's events, and its index. Every copy is a prefix of the
/// original, so any member can pass it on. Writes are not synced: a power cut can lose the last
/// seconds, unless a peer has them. Thread-safe.
final class Segment {
  private static final int TRANSFER_BYTES = 256 << 10;

  /// Identifies a segment in the cluster.
  record Id(String member, long number) {}

  /// A block to read. Times are in epoch milliseconds.
  record Span(Segment segment, int offset, int length, long oldest, long newest) {}

  final Id id;
  private final Path file;
  private final DeliveryStats deliveries;
  private final ReentrantLock lock = new ReentrantLock();
  private final List<BlockIndex> blocks = new ArrayList<>();
  private volatile int length;
  private volatile long oldest = Long.MAX_VALUE;
  private volatile long newest;
  private volatile boolean hasUnreadable;
  private boolean deleted;

  Segment(Id id, Path file, DeliveryStats deliveries) {
    this.id = id;
    this.file = file;
    this.deliveries = deliveries;
  }

  /// Indexes the file up to its first damaged record. Call it before sharing the segment.
  void load() throws IOException {
    byte[] bytes = new byte[Math.toIntExact(Files.size(file))];
    read(0, bytes.length, bytes);
    index(bytes);
  }

  /// Appends whole records. Does nothing if the segment no longer ends at `offset`.
  ///
  /// @param knownNewest the time of the original's newest event, which protects a partial copy from
  ///   retention
  void append(int offset, byte[] records, long knownNewest) throws IOException {
    lock.lock();
    try {
      if (deleted || offset != length) {
        return;
      }
      newest = Math.max(newest, knownNewest);
      try (var out = new RandomAccessFile(file.toFile(), "rw")) {
        if (out.length() > offset) {
          out.setLength(offset); // a crash or a full disk left part of a record
        }
        out.seek(offset);
        out.write(records);
      }
      index(records);
      if (length != offset + records.length) {
        throw new IOException("received a damaged record for " + file);
      }
    } finally {
      lock.unlock();
    }
  }

  private void index(byte[] bytes) {
    int end = length;
    int firstChanged = Math.max(0, blocks.size() - 1);
    for (var record = new Records(bytes, bytes.length);
        record.next() && record.hasValidChecksum(); ) {
      if (blocks.isEmpty() || blocks.getLast().length >= BlockIndex.BLOCK_BYTES) {
        blocks.add(new BlockIndex(end));
      }
      BlockIndex block = blocks.getLast();
      block.length += record.size();
      end += record.size();
      try {
        record.parse();
        block.add(record);
        deliveries.add(record);
      } catch (IllegalArgumentException _) {
        markUnreadable();
      }
    }
    for (BlockIndex block : blocks.subList(firstChanged, blocks.size())) {
      oldest = Math.min(oldest, block.oldest);
      newest = Math.max(newest, block.newest);
    }
    length = end;
  }

  List<Span> spans(Predicate<BlockIndex> wanted) {
    lock.lock();
    try {
      return blocks.stream()
          .filter(wanted)
          .map(block -> new Span(this, block.offset, block.length, block.oldest, block.newest))
          .toList();
    } finally {
      lock.unlock();
    }
  }

  /// The next whole records for a peer whose copy ends at `offset`.
  byte[] tail(int offset) throws IOException {
    List<Span> spans = spans(block -> block.offset - offset < TRANSFER_BYTES);
    int end = spans.isEmpty() ? 0 : spans.getLast().offset() + spans.getLast().length();
    byte[] bytes = new byte[Math.max(0, end - offset)];
    read(offset, bytes.length, bytes);
    return bytes;
  }

  void read(int offset, int count, byte[] into) throws IOException {
    try (var in = new RandomAccessFile(file.toFile(), "r")) {
      in.seek(offset);
      in.readFully(into, 0, count);
    }
  }

  void dropFilters() {
    lock.lock();
    try {
      blocks.forEach(BlockIndex::dropFilter);
    } finally {
      lock.unlock();
    }
  }

  void delete() throws IOException {
    lock.lock();
    try {
      deleted = true;
      Files.deleteIfExists(file);
    } finally {
      lock.unlock();
    }
  }

  void markUnreadable() {
    hasUnreadable = true;
  }

  boolean hasUnreadable() {
    return hasUnreadable;
  }

  int length() {
    return length;
  }

  long oldest() {
    return oldest;
  }

  long newest() {
    return newest;
  }
}
