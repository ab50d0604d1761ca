package tocsin.server.reload;

import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongConsumer;
import tocsin.memory.MemoryPool;

/// Limits the memory for parsing the files of one reload. It is outside the memory budget, so that
/// an overloaded member can load the rules or routes that end the overload.
final class ReloadAllowance implements LongConsumer {
  private final long limit = Runtime.getRuntime().maxMemory() / 5 * 3;
  private long reserved;

  @Override
  public void accept(long bytes) {
    if (reserved + bytes > limit) {
      throw new RejectedExecutionException(
          "reading it needs more than "
              + MemoryPool.size(limit)
              + "; split large files, or increase the heap");
    }
    reserved += bytes;
  }
}
