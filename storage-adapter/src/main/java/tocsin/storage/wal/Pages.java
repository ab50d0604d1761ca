package tocsin.storage.wal;

import io.airlift.compress.v3.snappy.SnappyJavaCompressor;
import tocsin.storage.codec.ByteOut;

/// Buffers records as WAL pages. Not thread-safe.
final class Pages {
  private static final int MIN_COMPRESSED_BYTES = 128;

  private final SnappyJavaCompressor snappy = new SnappyJavaCompressor();
  private final int segmentBytes;
  private byte[] packed = new byte[1024];
  private ByteOut waiting = new ByteOut(1 << 16);
  private long position;

  Pages(int segmentBytes) {
    this.segmentBytes = segmentBytes;
  }

  /// The number of buffered bytes.
  int waiting() {
    return waiting.size();
  }

  /// Where in its segment the next record begins.
  long position() {
    return position;
  }

  /// Returns the buffer and replaces it with `empty`.
  ByteOut take(ByteOut empty) {
    ByteOut taken = waiting;
    waiting = empty.clear();
    return taken;
  }

  void newSegment() {
    position = 0;
  }

  /// Adds a record, and returns false if it does not fit into the segment.
  boolean add(byte[] record, int length) {
    byte[] bytes = record;
    int size = length;
    int flag = 0;
    if (length >= MIN_COMPRESSED_BYTES) {
      int limit = snappy.maxCompressedLength(length);
      if (packed.length < limit) {
        packed = new byte[limit + (limit >> 1)];
      }
      int compressed = snappy.compress(record, 0, length, packed, 0, packed.length);
      if (compressed < length) {
        bytes = packed;
        size = compressed;
        flag = WalFormat.SNAPPY;
      }
    }
    if (size > room()) {
      return false;
    }
    fragments(bytes, size, flag);
    return true;
  }

  private long room() {
    long inPage = WalFormat.PAGE - position % WalFormat.PAGE - WalFormat.HEADER;
    long pages = segmentBytes / WalFormat.PAGE - position / WalFormat.PAGE - 1;
    return inPage + pages * (WalFormat.PAGE - WalFormat.HEADER);
  }

  private void fragments(byte[] bytes, int size, int flag) {
    int at = 0;
    boolean first = true; // the first fragment is empty if only its header fits
    do {
      int inPage = (int) (WalFormat.PAGE - position % WalFormat.PAGE) - WalFormat.HEADER;
      int part = Math.min(size - at, inPage);
      boolean last = at + part == size;
      int type =
          first
              ? (last ? WalFormat.FULL : WalFormat.FIRST)
              : (last ? WalFormat.LAST : WalFormat.MIDDLE);
      waiting.u8(type | flag).u16(part).u32(ByteOut.crc(bytes, at, part));
      waiting.raw(bytes, at, part);
      position += WalFormat.HEADER + part;
      int left = (int) (WalFormat.PAGE - position % WalFormat.PAGE);
      if (left < WalFormat.HEADER) {
        for (int i = 0; i < left; i++) {
          waiting.u8(0);
        }
        position += left;
      }
      at += part;
      first = false;
    } while (at < size);
  }
}
