package tocsin.server.environment;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor.DiscardPolicy;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.server.files.RestoreMarker;

/// Touches a file every minute, so that the next start knows how long the member was down. The maps
/// cannot show that, because they may be idle for days. Its second line is the heap in use, in MiB,
/// by which `tools/collector.sh` chooses the garbage collector. A third says if the member has only
/// alerts, by which `tools/compiler.sh` chooses the compiler and the launcher a start-up cache.
final class LastAliveMarker implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LastAliveMarker.class);

  private static final String ALERTS_ONLY = "alerts-only";

  private final Path file;
  private final long before;
  private final ScheduledExecutorService timer =
      new ScheduledThreadPoolExecutor(
          1, Thread.ofPlatform().name("pulse").daemon(true).factory(), new DiscardPolicy());

  private final LongSupplier heapBytes;

  /// The recent peak, which fades over some hours. It outlasts a restart, after which the heap is
  /// at first empty.
  private long heapMib;

  private BooleanSupplier hasOnlyAlerts;

  private LastAliveMarker(Path file, long before, LongSupplier heapBytes) throws IOException {
    this.heapBytes = heapBytes;
    List<String> stored =
        before == 0 ? List.of() : Files.readAllLines(file, StandardCharsets.ISO_8859_1);
    this.heapMib = storedHeapMib(stored);
    this.hasOnlyAlerts = () -> stored.contains(ALERTS_ONLY);
    this.file = file;
    this.before = before;
  }

  /// Reads the previous time, and starts updating it.
  static LastAliveMarker begin(Path folder, LongSupplier heapBytes) throws IOException {
    Path file = folder.resolve(RestoreMarker.ALIVE);
    long before = RestoreMarker.lastAlive(folder);
    var lastAliveMarker = new LastAliveMarker(file, before, heapBytes);
    lastAliveMarker.mark();
    var _ =
        lastAliveMarker.timer.scheduleWithFixedDelay(lastAliveMarker::mark, 1, 1, TimeUnit.MINUTES);
    return lastAliveMarker;
  }

  /// When the process before this one was last alive, in milliseconds since 1970; 0 when that is
  /// not known.
  long before() {
    return before;
  }

  /// Replaces what the file says of the work, unless this is closed.
  Future<?> judgeWorkBy(BooleanSupplier onlyAlerts) {
    return timer.submit(() -> {
      hasOnlyAlerts = onlyAlerts;
      mark();
    });
  }

  private static long storedHeapMib(List<String> lines) {
    return lines.stream()
        .filter(line -> line.matches("\\d{1,9}"))
        .mapToLong(Long::parseLong)
        .findFirst()
        .orElse(0);
  }

  private void mark() {
    heapMib = Math.max(heapBytes.getAsLong() >> 20, heapMib * 99 / 100);
    try {
      String work = hasOnlyAlerts.getAsBoolean() ? ALERTS_ONLY + "\n" : "";
      Files.writeString(file, Instant.now() + "\n" + heapMib + "\n" + work);
    } catch (IOException e) {
      LOG.atDebug().addKeyValue("file", file).log("Updating the last-alive marker failed", e);
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
