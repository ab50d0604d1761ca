package tocsin.memory;

import java.util.concurrent.atomic.AtomicLong;

/// The memory of one request, evaluation or cache. One thread at a time may grow it, and any may
/// close it.
public final class MemoryLease implements AutoCloseable {
  /// Growing by at least this fraction keeps loops of small reservations off the budget's lock.
  private static final int GROWTH_DIVISOR = 16;

  private final MemoryPool pool;
  private final AtomicLong reserved = new AtomicLong();
  private long size;

  MemoryLease(MemoryPool pool) {
    this.pool = pool;
  }

  /// The bytes requested so far.
  public long size() {
    return size;
  }

  /// Whether other uses need the memory, so that a cache should release it.
  public boolean shouldYield() {
    return pool.available() == 0;
  }

  /// Reserves more bytes, and returns whether they fit.
  public boolean tryGrow(long bytes) {
    long held = reserved.get();
    if (size + bytes > held) {
      long more = Math.max(size + bytes - held, held / GROWTH_DIVISOR);
      if (!pool.tryGrowLease(held, more)) {
        pool.countRejection();
        return false;
      }
      reserved.addAndGet(more);
    }
    size += bytes;
    return true;
  }

  /// Reserves more bytes.
  ///
  /// @throws MemoryLimitException if they do not fit
  public void grow(long bytes) {
    if (!tryGrow(bytes)) {
      throw new MemoryLimitException(pool, size + bytes);
    }
  }

  /// Accounts for bytes that are already allocated, even above the limit.
  public void add(long bytes) {
    pool.resizeLease(bytes);
    reserved.addAndGet(bytes);
    size += bytes;
  }

  /// Releases everything. The lease may be used again.
  @Override
  public void close() {
    size = 0;
    pool.resizeLease(-reserved.getAndSet(0));
  }
}
