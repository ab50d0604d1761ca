package tocsin.storage.disk;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;

/// A file on a [FaultyDisk]. A failed write stores half of its bytes, as on a full disk.
final class FaultyChannel extends FileChannel {
  private final FileChannel file;
  private final Path path;
  private final Object identity;
  private final FaultyDisk disk;

  FaultyChannel(FileChannel file, Path path, FaultyDisk disk) throws IOException {
    this.file = file;
    this.path = path;
    this.identity = FaultyDisk.identity(path);
    this.disk = disk;
  }

  private void remember(long position, long length) throws IOException {
    disk.written(identity, Unsynced.Write.of(path, position, length));
  }

  @Override
  public int write(ByteBuffer from) throws IOException {
    return write(from, file.position());
  }

  @Override
  public int write(ByteBuffer from, long position) throws IOException {
    remember(position, from.remaining());
    try {
      disk.change();
    } catch (IOException e) {
      ByteBuffer half = from.slice(from.position(), from.remaining() / 2);
      file.write(half, position);
      throw e;
    }
    int written = file.write(from, position);
    file.position(position + written);
    return written;
  }

  @Override
  public long write(ByteBuffer[] from, int offset, int length) throws IOException {
    long written = 0;
    for (int i = offset; i < offset + length; i++) {
      written += write(from[i]);
    }
    return written;
  }

  @Override
  public void force(boolean metaData) throws IOException {
    disk.change();
    disk.synced(identity);
  }

  @Override
  public FileChannel truncate(long size) throws IOException {
    disk.change();
    remember(size, Integer.MAX_VALUE);
    file.truncate(size);
    return this;
  }

  @Override
  public long transferFrom(ReadableByteChannel from, long position, long count) throws IOException {
    disk.change();
    remember(position, count);
    return file.transferFrom(from, position, count);
  }

  @Override
  public int read(ByteBuffer into) throws IOException {
    return file.read(into);
  }

  @Override
  public long read(ByteBuffer[] into, int offset, int length) throws IOException {
    return file.read(into, offset, length);
  }

  @Override
  public int read(ByteBuffer into, long position) throws IOException {
    return file.read(into, position);
  }

  @Override
  public long position() throws IOException {
    return file.position();
  }

  @Override
  public FileChannel position(long position) throws IOException {
    file.position(position);
    return this;
  }

  @Override
  public long size() throws IOException {
    return file.size();
  }

  @Override
  public long transferTo(long position, long count, WritableByteChannel into) throws IOException {
    return file.transferTo(position, count, into);
  }

  @Override
  public MappedByteBuffer map(MapMode mode, long position, long size) throws IOException {
    return file.map(mode, position, size);
  }

  @Override
  public MemorySegment map(MapMode mode, long offset, long size, Arena arena) throws IOException {
    return file.map(mode, offset, size, arena);
  }

  @Override
  public FileLock lock(long position, long size, boolean shared) throws IOException {
    return file.lock(position, size, shared);
  }

  @Override
  public FileLock tryLock(long position, long size, boolean shared) throws IOException {
    return file.tryLock(position, size, shared);
  }

  @Override
  protected void implCloseChannel() throws IOException {
    file.close();
  }
}
