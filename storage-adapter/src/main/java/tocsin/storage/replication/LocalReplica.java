package tocsin.storage.replication;

import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.random.RandomGenerator;
import tocsin.loop.BlockingScheduler;
import tocsin.storage.head.HeadReplica;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.StoreIntegrity;
import tocsin.storage.local.StoreReplica;

/// This member's store, with the replication state that is kept in its directory.
record LocalReplica(
    String name,
    StoreReplica store,
    ArrivalIndex arrivals,
    DeletionLog deletions,
    CopyProgress progress,
    RejectedSeries rejected,
    CorrectionOrder corrections,
    InstantSource clock,
    BlockingScheduler scheduler) {
  private static final String DIRECTORY = "replication";

  static LocalReplica open(
      String name,
      LocalStore store,
      InstantSource clock,
      BlockingScheduler scheduler,
      RandomGenerator random)
      throws IOException {
    Path directory = store.replica().settings().folder().resolve(DIRECTORY);
    return new LocalReplica(
        name,
        store.replica(),
        new ArrivalIndex(
            new StateFile(directory.resolve("arrivals")),
            clock.instant(),
            scheduler::monotonicNanos,
            random),
        new DeletionLog(new StateFile(directory.resolve("deletions")), store, clock),
        new CopyProgress(new StateFile(directory.resolve("progress")), store),
        new RejectedSeries(store.replica().head()),
        new CorrectionOrder(clock),
        clock,
        scheduler);
  }

  long nanos() {
    return scheduler.monotonicNanos();
  }

  StoreIntegrity integrity() {
    return store.integrity();
  }

  HeadReplica head() {
    return store.head();
  }

  /// Where unfinished copies of blocks are kept.
  Path downloads() {
    return store.settings().folder().resolve(DIRECTORY).resolve("downloads");
  }

  /// Moves samples to blocks until the head starts no earlier than a peer's. A peer whose clock is
  /// ahead cannot make this member reject current samples.
  void alignHead(long peerStart) throws IOException {
    store.flushHead(
        peerStart > clock.millis() ? head().start() : Math.max(head().start(), peerStart),
        clock.instant());
  }
}
