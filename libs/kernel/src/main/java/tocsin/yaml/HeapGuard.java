package tocsin.yaml;

import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongConsumer;

/// Ends a parse that no budget limits, as in a command or at a start, before it exhausts the heap.
/// It measures the heap, so that an estimate refuses nothing that would fit.
final class HeapGuard implements LongConsumer {
  private static final Runtime RUNTIME = Runtime.getRuntime();
  private static final long LIMIT = RUNTIME.maxMemory() / 4 * 3;

  /// Ordinary files are charged less than this, and load even if the heap is nearly full.
  private long nextLook = LIMIT / 8;

  private long charged;

  @Override
  public void accept(long bytes) {
    charged += bytes;
    if (charged < nextLook) {
      return;
    }
    nextLook = charged + LIMIT / 32;
    if (!fits(bytes)) {
      RUNTIME.gc();
      if (!fits(bytes)) {
        throw new RejectedExecutionException(
            "reading it needs more than three quarters of the heap of %d MiB; split large files, or increase the heap"
                .formatted(RUNTIME.maxMemory() >> 20));
      }
    }
  }

  private static boolean fits(long bytes) {
    return RUNTIME.totalMemory() - RUNTIME.freeMemory() + bytes <= LIMIT;
  }
}
