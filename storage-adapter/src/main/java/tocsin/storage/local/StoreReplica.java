package tocsin.storage.local;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import tocsin.storage.block.Block;
import tocsin.storage.head.HeadReplica;
import tocsin.storage.local.BlockDamage.FoundBy;

/// The operations of a [LocalStore] that only replication uses. Thread-safe.
public final class StoreReplica {
  private final StoreSettings settings;
  private final HeadReplica head;
  private final Blocks blocks;
  private final Compactor compactor;
  private final boolean startedFromSnapshot;

  StoreReplica(
      StoreSettings settings,
      HeadReplica head,
      Blocks blocks,
      Compactor compactor,
      boolean startedFromSnapshot) {
    this.settings = settings;
    this.head = head;
    this.blocks = blocks;
    this.compactor = compactor;
    this.startedFromSnapshot = startedFromSnapshot;
  }

  /// The store's settings.
  public StoreSettings settings() {
    return settings;
  }

  /// Which blocks the store keeps.
  public Retention retention() {
    return compactor.retention();
  }

  /// The store's head.
  public HeadReplica head() {
    return head;
  }

  /// The current blocks, oldest first.
  public List<Block> blocks() {
    return blocks.all();
  }

  /// Moves all samples before `end` from the head to blocks.
  public void flushHead(long end, Instant now) throws IOException {
    compactor.flushHead(end, now);
  }

  /// Moves a downloaded block into the store. It must end no later than [HeadReplica#start],
  /// because a restart skips the WAL up to the end of the newest block.
  public void install(Path downloaded) throws IOException {
    compactor.install(downloaded);
  }

  /// Tries to persist what [HeadReplica#merge] added, and returns whether that succeeded.
  public boolean snapshotHead() {
    return compactor.tryWriteSnapshot();
  }

  /// If false, the head lacks what an earlier process added with [HeadReplica#merge].
  public boolean startedFromSnapshot() {
    return startedFromSnapshot;
  }

  /// The store's damaged blocks.
  public StoreIntegrity integrity() {
    return new Integrity();
  }

  private final class Integrity implements StoreIntegrity {
    @Override
    public List<BlockDamage> damaged() {
      return blocks.damaged();
    }

    @Override
    public void verify(String block, FoundBy occasion) throws IOException {
      blocks.verify(blocks.named(block).stream().toList(), occasion);
    }

    @Override
    public void verifyAll(FoundBy occasion) throws IOException {
      blocks.verify(blocks.all(), occasion);
    }

    @Override
    public void setAside(BlockDamage damage, Instant now) throws IOException {
      compactor.setAside(damage, now);
    }
  }
}
