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
                        + " are needed, and all "
                        + pool.use().label()
                        + " together may use "
                        + MemoryPool.size(pool.capacity()));
        temporary = needed <= pool.capacity() / 4 * 3;
        tooLarge = needed > pool.idleCapacity() / 4 * 3;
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
