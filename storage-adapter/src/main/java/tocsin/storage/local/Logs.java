package tocsin.storage.local;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongPredicate;
import tocsin.durable.PendingWrites;
import tocsin.storage.head.Head;
import tocsin.storage.head.HeadImage.Ends;
import tocsin.storage.wal.Checkpoint;
import tocsin.storage.wal.Wal;
import tocsin.storage.wal.WalMetrics;
import tocsin.storage.wal.WalReplay;
import tocsin.storage.wal.WalSettings;

/// The two logs of a store, as in Prometheus: `wal`, and `wbl` for out-of-order samples.
final class Logs implements AutoCloseable {
  private static final int SEGMENT = 128 << 20;

  private final One main;
  private final One late;

  private record One(Path folder, Wal wal, WalMetrics metrics) {
    static One open(Path folder, StoreSettings settings, WalMetrics metrics, PendingWrites pending)
        throws IOException {
      var own = new WalSettings(folder, SEGMENT, settings.syncBeforeAnswer());
      return new One(folder, Wal.open(own, metrics, pending), metrics);
    }

    WalReplay reader() {
      return new WalReplay(folder, metrics);
    }

    void replay(Replay into, Optional<Integer> from) throws IOException {
      if (from.isPresent()) {
        reader().readFrom(from.get(), into);
      } else {
        reader().read(into);
      }
    }

    long bytesFrom(int segment) throws IOException {
      return wal.bytesFrom(segment);
    }

    void settle() throws IOException {
      wal.await(wal.last());
      wal.sync();
    }

    void shorten(int segment, LongPredicate live, long from) throws IOException {
      new Checkpoint(folder, metrics).write(segment, live, from);
    }
  }

  private Logs(One main, One late) {
    this.main = main;
    this.late = late;
  }

  static Logs open(StoreSettings settings, PrometheusRegistry registry, PendingWrites pending)
      throws IOException {
    Path folder = settings.folder();
    One main = One.open(folder.resolve("wal"), settings, new WalMetrics(registry), pending);
    One late = One.open(folder.resolve("wbl"), settings, WalMetrics.late(registry), pending);
    return new Logs(main, late);
  }

  static void checkFormat(Path folder, Optional<Ends> snapshot) throws IOException {
    WalReplay.checkFormat(folder.resolve("wal"), snapshot.map(Ends::main));
    WalReplay.checkFormat(folder.resolve("wbl"), snapshot.map(Ends::late));
  }

  Head.Logs sinks() {
    return new Head.Logs(main.wal(), late.wal());
  }

  /// Replays both logs, from the end of a snapshot if there is one.
  void replay(Replay into, Optional<Ends> from) throws IOException {
    main.replay(into, from.map(Ends::main));
    late.replay(into.late(), from.map(Ends::late));
  }

  /// Whether all segments from these on exist.
  boolean continueFrom(Ends ends) {
    try {
      return main.reader().goesOnFrom(ends.main()) && late.reader().goesOnFrom(ends.late());
    } catch (IOException e) {
      return false;
    }
  }

  /// The total size of the segments from these on.
  long bytesFrom(Ends ends) throws IOException {
    return main.bytesFrom(ends.main()) + late.bytesFrom(ends.late());
  }

  /// Starts new segments, so that the current ones can be checkpointed.
  Ends endSegments() throws IOException {
    return new Ends(main.wal().endSegment(), late.wal().endSegment());
  }

  /// Replaces the segments before `ends` with checkpoints.
  ///
  /// @param live tests whether to keep a series
  /// @param from the oldest sample to keep
  void shorten(Ends ends, LongPredicate live, long from) throws IOException {
    main.shorten(ends.main(), live, from);
    late.shorten(ends.late(), live, from);
  }

  /// Flushes and syncs both logs.
  void settle() throws IOException {
    main.settle();
    late.settle();
  }

  void sync() throws IOException {
    main.wal().sync();
    late.wal().sync();
  }

  Optional<String> error() {
    return main.wal().error().or(late.wal()::error);
  }

  boolean needSync() {
    return main.wal().needsSync() || late.wal().needsSync();
  }

  @Override
  public void close() throws IOException {
    try {
      main.wal().close();
    } finally {
      late.wal().close();
    }
  }
}
