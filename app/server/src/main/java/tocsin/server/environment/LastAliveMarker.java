package tocsin.server.environment;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Touches a file every minute, so that the next start knows how long the member was down. The maps
/// cannot show that, because they may be idle for days.
final class LastAliveMarker implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LastAliveMarker.class);

    private final Path file;
    private final long before;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().name("pulse").daemon(true).factory());

    private LastAliveMarker(Path file, long before) {
        this.file = file;
        this.before = before;
    }

    /// Reads the previous time, and starts updating it.
    static LastAliveMarker begin(Path folder) throws IOException {
        Path file = folder.resolve("alive");
        long before = Files.exists(file) ? Files.getLastModifiedTime(file).toMillis() : 0;
        var lastAliveMarker = new LastAliveMarker(file, before);
        var _ =
                lastAliveMarker.timer.scheduleWithFixedDelay(
                        lastAliveMarker::mark, 0, 1, TimeUnit.MINUTES);
        return lastAliveMarker;
    }

    /// When the process before this one was last alive, in milliseconds since 1970; 0 when that is
    /// not known.
    long before() {
        return before;
    }

    private void mark() {
        try {
            Files.writeString(file, Instant.now() + "\n");
        } catch (IOException e) {
            LOG.atDebug().addKeyValue("file", file).log("Updating the last-alive marker failed", e);
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
