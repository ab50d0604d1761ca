package tocsin.storage.block;

import java.time.Instant;
import java.util.random.RandomGenerator;
import tocsin.storage.Ulid;

/// Generates block names.
public final class BlockNames {
  private BlockNames() {}

  /// Returns a unique name that sorts by time.
  public static String next(Instant now, RandomGenerator random) {
    return Ulid.next(now.toEpochMilli(), random);
  }
}
