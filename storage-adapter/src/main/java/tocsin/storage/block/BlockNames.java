package tocsin.storage.block;

import tocsin.storage.Ulid;

import java.time.Instant;
import java.util.random.RandomGenerator;

/// Generates block names.
public final class BlockNames {
    private BlockNames() {}

    /// Returns a unique name that sorts by time.
    public static String next(Instant now, RandomGenerator random) {
        return Ulid.next(now.toEpochMilli(), random);
    }
}
