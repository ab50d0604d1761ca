package tocsin.storage.local;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import tocsin.rules.SampleCoverage;

/// The damaged blocks of a store, and the coverage that they leave. Thread-safe.
public interface StoreIntegrity extends SampleCoverage {
  /// Sorted by name. Does not block.
  List<BlockDamage> damaged();

  /// Reads a whole block, and records any damage. Does nothing if the store no longer has it.
  void verify(String block, BlockDamage.FoundBy occasion) throws IOException;

  /// Like [#verify], for every block.
  void verifyAll(BlockDamage.FoundBy occasion) throws IOException;

  /// Takes a damaged block out of the store, because intact blocks now cover its range. Its
  /// readable samples stay.
  void setAside(BlockDamage damage, Instant now) throws IOException;

  /// Whether the block with this name is known to be damaged.
  default boolean isDamaged(String block) {
    return damaged().stream().anyMatch(damage -> damage.block().equals(block));
  }

  @Override
  default long completeSince() {
    long since = ALL;
    for (BlockDamage damage : damaged()) {
      since = Math.max(since, damage.completeSince());
    }
    return since;
  }
}
