package tocsin.storage.head;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import tocsin.storage.chunk.Chunk;
import tocsin.storage.codec.ByteOut;
import tocsin.storage.codec.CorruptDataException;

/// An append-only file of chunks, each followed by its checksum, and read through a memory map.
final class ChunkFile {
  private static final int CHECKSUM = 4;
  private static final int WINDOW = 1 << 20;

  private final Path path;
  private final int number;
  private final Arena arena = Arena.ofShared();
  private final FileChannel channel;
  private final MemorySegment bytes;
  private int used;
  private long maxTime = Long.MIN_VALUE;
  private volatile boolean unsynced;

  /// The chunks to verify: offset in the high 32 bits, size in the low ones.
  private long[] claims = new long[0];

  private int claimed;

  private ChunkFile(Path path, int number, FileChannel channel, long size) throws IOException {
    this.path = path;
    this.number = number;
    this.channel = channel;
    this.bytes = channel.map(FileChannel.MapMode.READ_ONLY, 0, size, arena);
  }

  /// Creates a sparse file of its full length, so that it is mapped only once.
  static ChunkFile create(Path folder, int number, int size) throws IOException {
    Path path = folder.resolve(String.valueOf(number));
    FileChannel channel =
        FileChannel.open(
            path, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW);
    try {
      channel.write(ByteBuffer.allocate(1), size - 1L);
      return new ChunkFile(path, number, channel, size);
    } catch (IOException e) {
      abandon(channel, path);
      throw e;
    } catch (UnsupportedOperationException e) {
      abandon(channel, path);
      throw new IOException("the file system does not support memory-mapped files", e);
    }
  }

  private static void abandon(FileChannel channel, Path path) throws IOException {
    channel.close();
    Files.deleteIfExists(path);
  }

  /// Opens a file that an earlier process wrote.
  static ChunkFile reopen(Path folder, int number) throws IOException {
    Path path = folder.resolve(String.valueOf(number));
    FileChannel channel = FileChannel.open(path, StandardOpenOption.READ);
    try {
      return new ChunkFile(path, number, channel, channel.size());
    } catch (IOException | UnsupportedOperationException e) {
      channel.close();
      throw new IOException("chunks of an earlier process cannot be mapped", e);
    }
  }

  /// The size of chunks in a file.
  static long requiredBytes(List<Chunk> chunks) {
    return chunks.stream().mapToLong(chunk -> chunk.size() + CHECKSUM).sum();
  }

  int number() {
    return number;
  }

  MemorySegment bytes() {
    return bytes;
  }

  int used() {
    return used;
  }

  long maxTime() {
    return maxTime;
  }

  /// Reserves space for chunks and returns its offset.
  int take(List<Chunk> chunks, long requiredBytes) {
    int at = used;
    used += (int) requiredBytes;
    for (Chunk chunk : chunks) {
      maxTime = Math.max(maxTime, chunk.maxTime());
    }
    return at;
  }

  /// Writes chunks into their reserved space.
  void write(List<Chunk> chunks, int at, Chunk[] moved) throws IOException {
    var left = new ByteOut((int) requiredBytes(chunks));
    for (int i = 0; i < moved.length; i++) {
      Chunk chunk = chunks.get(i);
      int from = left.size();
      moved[i] = chunk.in(bytes, at + from, chunk.size());
      left.raw(chunk.data()).crcSince(from);
    }
    var buffer = ByteBuffer.wrap(left.array(), 0, left.size());
    unsynced = true;
    while (buffer.hasRemaining()) {
      channel.write(buffer, at + (long) buffer.position());
    }
  }

  /// Syncs through a new channel, because an interrupted writer may have closed the shared one.
  void sync() throws IOException {
    if (unsynced) {
      unsynced = false;
      try (FileChannel own = FileChannel.open(path, StandardOpenOption.WRITE)) {
        own.force(true);
      } catch (IOException e) {
        unsynced = true;
        throw e;
      }
    }
  }

  /// A chunk that an earlier process wrote, to be verified later.
  Chunk claim(Chunk described, int at, int size) throws CorruptDataException {
    if (at < 0 || size < 0 || at + (long) size + CHECKSUM > bytes.byteSize()) {
      throw new CorruptDataException("a chunk beyond the end of " + path);
    }
    if (claimed == claims.length) {
      claims = Arrays.copyOf(claims, Math.max(1024, 2 * claimed));
    }
    claims[claimed++] = (long) at << 32 | size;
    used = Math.max(used, at + size + CHECKSUM);
    maxTime = Math.max(maxTime, described.maxTime());
    return described.in(bytes, at, size);
  }

  /// Verifies checksums without the memory map, which would keep the pages resident.
  void verify() throws IOException {
    Arrays.sort(claims, 0, claimed);
    var window = ByteBuffer.allocate(WINDOW);
    long from = 0;
    window.limit(0);
    for (int i = 0; i < claimed; i++) {
      long at = claims[i] >>> 32;
      int size = (int) claims[i];
      if (at + size + CHECKSUM > from + window.limit()) {
        from = at;
        window = filled(window, at, size + CHECKSUM);
      }
      int begin = (int) (at - from);
      if (ByteOut.crc(window.array(), begin, size) != window.getInt(begin + size)) {
        throw new CorruptDataException("the checksum of a chunk in " + path + " is wrong");
      }
    }
    claims = new long[0];
    claimed = 0;
  }

  private ByteBuffer filled(ByteBuffer window, long from, int least) throws IOException {
    ByteBuffer fit = window.capacity() < least ? ByteBuffer.allocate(least) : window.clear();
    int got = 0;
    while (fit.hasRemaining() && got >= 0) {
      got = channel.read(fit, from + fit.position());
    }
    if (fit.position() < least) {
      throw new CorruptDataException(path + " ends inside a chunk");
    }
    return fit.flip();
  }

  /// Unmaps and closes the file, and optionally deletes it.
  void close(boolean delete) throws IOException {
    arena.close();
    channel.close();
    if (delete) {
      Files.deleteIfExists(path);
    }
  }
}
