package tocsin.memory;

import java.util.concurrent.RejectedExecutionException;

/// A reservation does not fit into the memory budget.
public final class MemoryLimitException extends RejectedExecutionException {
  private static final long serialVersionUID = 1L;

  private final boolean temporary;
  private final boolean tooLarge;

  MemoryLimitException(MemoryPool pool, long needed) {
    super(
        "not enough memory: at least "
            + MemoryPool.size(needed)
            + " are needed, "
            + obstacle(pool, needed));
    temporary = needed <= pool.capacity() / 4 * 3;
    tooLarge = needed > pool.idleCapacity() / 4 * 3;
  }

  private static String obstacle(MemoryPool pool, long needed) {
    long capacity = Math.min(pool.capacity(), pool.idleCapacity());
    return needed > capacity / 4 * 3
        ? "over the limit of %s for a single use of the budget for %s"
            .formatted(MemoryPool.size(capacity / 4 * 3), pool.use().label())
        : "and other work is using too much of the budget of %s for %s"
            .formatted(MemoryPool.size(capacity), pool.use().label());
  }

  /// Whether the reservation will fit once concurrent work has ended.
  public boolean isTemporary() {
    return temporary;
  }

  /// Whether the reservation is too large even for an idle member.
  public boolean isTooLarge() {
    return tooLarge;
  }
}
