package tocsin.server.member.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The most peers that a member without `--cluster.peer` has had. After a restart in shadow mode,
/// nothing else shows it that there are members which may be paging. Thread-safe.
final class KnownPeers {
  private static final Logger LOG = LoggerFactory.getLogger(KnownPeers.class);

  private final Path file;
  private final Executor io;
  private final AtomicInteger most;
  private final ReentrantLock writing = new ReentrantLock();

  /// Reads the number that a data directory has.
  KnownPeers(Path directory, Executor io) {
    this.io = io;
    file = directory.resolve("member-peers");
    most = new AtomicInteger(read(file));
  }

  private static int read(Path file) {
    try {
      return Files.exists(file) ? Integer.parseInt(Files.readString(file).strip()) : 0;
    } catch (IOException | NumberFormatException e) {
      warn(file, e, "Reading the number of peers failed");
      return 0;
    }
  }

  int most() {
    return most.get();
  }

  /// Notes the number of live peers. Does not block.
  void observe(int live) {
    if (most.getAndAccumulate(live, Math::max) < live) {
      try {
        io.execute(this::write);
      } catch (RejectedExecutionException _) {
        // The member is stopping, and will meet its peers again.
      }
    }
  }

  private void write() {
    writing.lock();
    try {
      Files.writeString(file, most.get() + "\n");
    } catch (IOException e) {
      warn(file, e, "Storing the number of peers failed");
    } finally {
      writing.unlock();
    }
  }

  private static void warn(Path file, Exception cause, String message) {
    LOG.atWarn().addKeyValue("file", file).addKeyValue("err", cause).log(message);
  }
}
