package tocsin.server.cli.kubernetes;

import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import tocsin.server.cli.command.ApiServer;
import tocsin.server.cli.command.CommandException;

/// Notices that objects have changed, so that a change need not wait for the next interval. It
/// reads only the type of each notification, so a lost one only delays a change.
final class ChangeWatch implements AutoCloseable {
  /// Each new watch starts with all objects, and so causes one listing.
  private static final Duration WATCH_TIME = Duration.ofMinutes(10);

  private static final Duration RETRY = Duration.ofSeconds(5);
  private static final Duration RETRY_AFTER_FAILURE = Duration.ofSeconds(30);

  /// Each watch holds a connection, and the listings need some too.
  private static final int MAX_WATCHES = 200;

  private final AtomicBoolean changed = new AtomicBoolean();
  private final List<Thread> threads = new ArrayList<>();
  private final ApiServer server;
  private final PrintStream log;

  ChangeWatch(ApiServer server, PrintStream log) {
    this.server = server;
    this.log = log;
  }

  /// Starts to watch the objects at a path.
  void add(String path, String query) {
    if (threads.size() == MAX_WATCHES) {
      log.println("Too many namespaces to watch, so changes wait for the interval: " + path);
      return;
    }
    String request = path + "?watch=true&timeoutSeconds=" + WATCH_TIME.toSeconds() + "&" + query;
    threads.add(Thread.ofVirtual().name("watch").start(() -> follow(request)));
  }

  /// Whether anything has changed since the last call.
  boolean takeChange() {
    return changed.getAndSet(false);
  }

  private void follow(String request) {
    String lastFailure = "";
    try {
      while (true) {
        String failure = watch(request);
        if (!failure.isEmpty()
            && lastFailure.isEmpty()
            && !Thread.currentThread().isInterrupted()) {
          log.println("Watching failed, so changes wait for the interval: " + failure);
        }
        lastFailure = failure;
        Thread.sleep(failure.isEmpty() ? RETRY : RETRY_AFTER_FAILURE);
      }
    } catch (InterruptedException _) {
      // The command has ended.
    }
  }

  private String watch(String request) {
    var sink = new WatchEvents(() -> changed.set(true));
    try {
      int status = server.follow(request, WATCH_TIME, sink).status();
      if (sink.hasFailed()) {
        return "the API ended it with an error for " + request;
      }
      return status == 200 ? "" : "status " + status + " for " + request;
    } catch (CommandException e) {
      return String.valueOf(e.getMessage());
    }
  }

  @Override
  public void close() {
    threads.forEach(Thread::interrupt);
  }
}
