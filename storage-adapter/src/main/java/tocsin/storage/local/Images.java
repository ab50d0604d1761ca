package tocsin.storage.local;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.storage.head.Head;
import tocsin.storage.head.HeadImage;
import tocsin.storage.head.HeadImage.Ends;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Renews the image of the head: when the log behind it is a quarter as long as the image, so that
/// the end of the log that a start reads is short, and at an orderly end.
///
/// Whatever goes wrong is told and costs time at the next start, nothing else. Called by one thread
/// at a time, and by none while something is deleted.
final class Images {
    private static final Logger LOG = LoggerFactory.getLogger(Images.class);
    private static final long LEAST_LOG = 32 << 20;
    private static final long FIRST_IMAGE = 64 << 20;

    private final Path folder;
    private final Head head;
    private final Logs logs;
    private final HeadImage image;
    private Optional<Ends> newest = Optional.empty();
    private boolean failed;

    Images(Path folder, Head head, Logs logs) {
        this.folder = folder;
        this.head = head;
        this.logs = logs;
        this.image = new HeadImage(folder);
    }

    /// Fills an empty head from the image, if there is one, and the log behind it.
    ///
    /// @return what was read of the log
    Replay read() throws IOException {
        var behind = new Replay(head);
        newest = image.read(head, logs::goOnFrom, behind::resumed);
        newest.ifPresent(ends ->
                LOG.atInfo()
                        .addKeyValue("series", head.seriesCount())
                        .addKeyValue("goesOnWithSegment", ends.main())
                        .log("Image of the head read"));
        // What an image that broke off told of series holds no more.
        Replay replay = newest.isPresent() ? behind : new Replay(head);
        logs.replay(replay, newest);
        replay.done();
        return replay;
    }

    /// Renews it when it is worth it.
    void renewIfLong() {
        try {
            long behind = newest.isPresent() ? logs.bytesFrom(newest.get()) : Long.MAX_VALUE;
            if (behind >= Math.max(LEAST_LOG, image.size() / 4)) {
                renew();
            }
        } catch (IOException e) {
            tell(e);
        }
    }

    /// Renews it, unless nothing was written since.
    void renewIfOld() {
        try {
            if (newest.isEmpty() || logs.bytesFrom(newest.get()) > 0) {
                renew();
            }
        } catch (IOException e) {
            tell(e);
        }
    }

    /// Whether a valid snapshot was read or written.
    boolean exists() {
        return newest.isPresent();
    }

    /// Writes a snapshot, and returns whether that succeeded.
    boolean renew() {
        try {
            long room = 2 * Math.max(FIRST_IMAGE, image.size());
            if (Files.getFileStore(folder).getUsableSpace() < room) {
                throw new IOException("less than " + (room >> 20) + " MiB are free");
            }
            Ends ends = logs.endSegments();
            image.write(head, ends, logs::settle);
            newest = Optional.of(ends);
            failed = false;
        } catch (IOException e) {
            tell(e);
        }
        return !failed;
    }

    private void tell(IOException why) {
        if (!failed) {
            failed = true;
            LOG.atWarn()
                    .addKeyValue("folder", folder)
                    .addKeyValue("why", why)
                    .log(
                            "The image of the head is not renewed; the next start reads more of the"
                                    + " log");
        }
    }
}
