package tocsin.storage.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.storage.head.Head;
import tocsin.storage.head.HeadImage;
import tocsin.storage.head.HeadImage.Ends;

/// Writes a head snapshot at shutdown, and whenever the WAL after the last one reaches a quarter of
/// its size.
///
/// A failure is logged and only slows the next start. Calls must not overlap each other or a
/// deletion.
final class HeadSnapshots {
  private static final Logger LOG = LoggerFactory.getLogger(HeadSnapshots.class);
  private static final long MIN_WAL_BYTES = 32 << 20;
  private static final long FIRST_IMAGE = 64 << 20;

  private final Path folder;
  private final Head head;
  private final Logs logs;
  private final HeadImage image;
  private Optional<Ends> newest = Optional.empty();
  private boolean failed;

  HeadSnapshots(Path folder, Head head, Logs logs) {
    this.folder = folder;
    this.head = head;
    this.logs = logs;
    this.image = new HeadImage(folder);
  }

  /// Restores an empty head from the snapshot, if any, and the WAL.
  ///
  /// @return the finished replay
  Replay read() throws IOException {
    var behind = new Replay(head);
    newest = image.read(head, logs::continueFrom, behind::resumed);
    newest.ifPresent(ends ->
        LOG.atInfo()
            .addKeyValue("series", head.seriesCount())
            .addKeyValue("goesOnWithSegment", ends.main())
            .log("Head snapshot loaded"));
    // Discard the series ids from a snapshot that failed to load.
    Replay replay = newest.isPresent() ? behind : new Replay(head);
    logs.replay(replay, newest);
    replay.done();
    return replay;
  }

  void renewIfLong() {
    try {
      long behind = newest.isPresent() ? logs.bytesFrom(newest.get()) : Long.MAX_VALUE;
      if (behind >= Math.max(MIN_WAL_BYTES, image.size() / 4)) {
        renew();
      }
    } catch (IOException e) {
      logFailure(e);
    }
  }

  /// Writes a snapshot unless the WAL is unchanged since the last one.
  void renewIfOld() {
    try {
      if (newest.isEmpty() || logs.bytesFrom(newest.get()) > 0) {
        renew();
      }
    } catch (IOException e) {
      logFailure(e);
    }
  }

  /// Whether a valid snapshot was read or written.
  boolean exists() {
    return newest.isPresent();
  }

  /// Writes a snapshot, and returns whether that succeeded.
  boolean renew() {
    if (head.unloadedBytes() > 0) {
      return false; // It would lack the series that were not loaded.
    }
    try {
      long requiredBytes = 2 * Math.max(FIRST_IMAGE, image.size());
      if (Files.getFileStore(folder).getUsableSpace() < requiredBytes) {
        throw new IOException("less than " + (requiredBytes >> 20) + " MiB are free");
      }
      Ends ends = logs.endSegments();
      image.write(head, ends, logs::settle);
      newest = Optional.of(ends);
      failed = false;
    } catch (IOException e) {
      logFailure(e);
    }
    return !failed;
  }

  private void logFailure(IOException cause) {
    if (!failed) {
      failed = true;
      LOG.atWarn()
          .addKeyValue("folder", folder)
          .addKeyValue("err", cause)
          .log("Writing the head snapshot failed; the next start will replay more of" + " the WAL");
    }
  }
}
