package tocsin.storage.local;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.loop.EventLoop;

/// Calls a store's `sync` within a second of a write and its `maintain` every minute, never
/// concurrently. A failure is logged once and retried.
///
/// After the clock jumps forward, maintenance pauses for an hour. A wrong clock would otherwise
/// expire blocks irreversibly.
///
/// Start it after opening the store, and close it before the store.
public final class Housekeeping implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Housekeeping.class);
  private static final Duration SYNC = Duration.ofSeconds(1);
  private static final Duration MAINTAIN = Duration.ofMinutes(1);
  private static final Duration PAUSE_AFTER_JUMP = Duration.ofHours(1);
  private static final Duration JUMP = Duration.ofMinutes(10);

  private final LocalStore store;
  private final EventLoop loop;
  private final Executor io;
  private long maintained;

  /// Wall time minus monotonic time, when the clock was last trusted.
  private Duration offset;

  private long jumpedAt;
  private boolean clockJumped;
  private boolean closed;
  private String lastError = "";

  /// The last error of `maintain`. Only one task at a time accesses it.
  private String maintenanceError = "";

  private Housekeeping(LocalStore store, EventLoop loop, Executor io) {
    this.store = store;
    this.loop = loop;
    this.io = io;
    this.maintained = loop.monotonicNanos();
    this.offset = offset();
  }

  /// Starts the periodic tasks.
  ///
  /// @param io runs the blocking work
  public static Housekeeping start(LocalStore store, EventLoop loop, Executor io) {
    var housekeeping = new Housekeeping(store, loop, io);
    loop.after(SYNC, housekeeping::tick);
    return housekeeping;
  }

  private void tick() {
    if (closed) {
      return;
    }
    Instant now = loop.now();
    long monotonic = loop.monotonicNanos();
    boolean due = monotonic - maintained >= MAINTAIN.toNanos() && isClockTrusted(monotonic);
    if (due) {
      maintained = monotonic;
    } else if (!store.needsSync()) {
      loop.after(SYNC, this::tick);
      return;
    }
    io.execute(() -> {
      String failure = work(due, now);
      loop.execute(() -> done(failure));
    });
  }

  private Duration offset() {
    Instant now = loop.now();
    return Duration.ofSeconds(now.getEpochSecond(), now.getNano())
        .minusNanos(loop.monotonicNanos());
  }

  private boolean isClockTrusted(long monotonic) {
    Duration offsetNow = offset();
    boolean ahead = offsetNow.minus(offset).compareTo(JUMP) > 0;
    if (ahead && !clockJumped) {
      jumpedAt = monotonic;
    }
    clockJumped = ahead && monotonic - jumpedAt < PAUSE_AFTER_JUMP.toNanos();
    if (!clockJumped) {
      offset = offsetNow;
    }
    return !clockJumped;
  }

  private String work(boolean maintain, Instant now) {
    try {
      store.sync();
      if (maintain) {
        maintenanceError = maintained(now);
      }
      return maintenanceError;
    } catch (IOException | RuntimeException e) {
      return String.valueOf(e);
    }
  }

  private String maintained(Instant now) {
    try {
      store.maintain(now);
      return "";
    } catch (IOException | RuntimeException e) {
      return String.valueOf(e);
    }
  }

  private void done(String failure) {
    if (!failure.equals(lastError)) {
      lastError = failure;
      if (failure.isEmpty()) {
        LOG.info("TSDB maintenance has recovered");
      } else {
        LOG.atError().addKeyValue("err", failure).log("TSDB maintenance failed");
      }
    }
    if (!closed) {
      loop.after(SYNC, this::tick);
    }
  }

  /// Stops scheduling tasks.
  @Override
  public void close() {
    loop.execute(() -> closed = true);
  }
}
